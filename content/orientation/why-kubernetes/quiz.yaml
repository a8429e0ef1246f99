questions:
  - id: difference
    section: controller
    prompt:
      en: "`kubectl get replicaset web` shows 5 desired and 7 current pods. What does its controller do?"
      zh: "`kubectl get replicaset web` 显示期望 5 个 Pod，现有 7 个。它的控制器会做什么？"
    options:
      - id: recreate
        text: { en: "It deletes all 7 and creates 5 new ones", zh: "删掉全部 7 个，再新建 5 个" }
        explanation:
          en: "That would reach the goal too, but it would stop five pods that were fine. A controller acts on the difference only."
          zh: "这样也能达到目标，却会中断五个正常的 Pod。控制器只处理差异。"
      - id: delete
        correct: true
        text: { en: "It deletes 2, and leaves the other 5 running", zh: "删掉 2 个，留下其余 5 个" }
        explanation:
          en: "There are two pods too many. It does not matter how they got there."
          zh: "差异是多了两个。至于它们是怎么来的，并不重要。"
      - id: accept
        text: { en: "Nothing: more than enough is fine", zh: "什么也不做：多了没关系" }
        explanation:
          en: "The desired state is a number, not a minimum. Too many is a difference as well."
          zh: "期望状态是确切的个数，而不是下限。多了也是差异。"
      - id: raise
        text: { en: "It sets the desired number to 7", zh: "把期望的个数改成 7" }
        explanation:
          en: "The desired state belongs to you. A controller changes what is there, not what you want."
          zh: "期望状态由你决定。控制器改变的是现状，而不是你的要求。"

  - id: missed
    section: level-triggered
    prompt:
      en: "A controller is restarted. While it was away, a pod was deleted and the number of replicas was raised. How does it find out?"
      zh: "某个控制器重启了。在它离线期间，有一个 Pod 被删除，副本数也调高了。它怎样知道这些变化？"
    options:
      - id: replay
        text: { en: "The API server sends the events that it missed", zh: "API Server 补发它错过的事件" }
        explanation:
          en: "The API server does not record which events each controller has missed, and it soon forgets old events altogether."
          zh: "API Server 不会替每个控制器暂存事件，也不知道它错过了哪些。旧事件很快就会清除。"
      - id: log
        text: { en: "It reads its own log from before the restart", zh: "读取自己重启之前写的日志" }
        explanation:
          en: "It was not running, so there is nothing in the log about that time."
          zh: "那段时间它没有运行，日志里自然什么也没有。"
      - id: look
        correct: true
        text: { en: "It does not need to: it compares the two states", zh: "它不必知道，只需对比期望状态与实际状态就够了" }
        explanation:
          en: "That is what level-triggered means. The controller sees how many pods are missing now, and creates them, whatever the reason."
          zh: "这就是水平触发的含义。它看到差了几个 Pod，一次补齐即可。"
      - id: human
        text: { en: "Someone has to delete a pod again, so that there is an event", zh: "得有人再删一个 Pod，触发一次事件" }
        explanation:
          en: "An edge-triggered controller would need that. This is the mistake that the lesson warns about."
          zh: "边沿触发的控制器才需要这样，而这正是本课提醒要避免的错误。"

  - id: twice
    section: level-triggered
    prompt:
      en: "The same event reaches a controller twice, and each time it reconciles. Nothing else changes in between. What should the second reconcile do?"
      zh: "控制器两次收到同一个事件，每次都执行调和，其间没有发生其他变化。第二次调和应当做什么？"
    options:
      - id: same
        text: { en: "Make the same changes as the first one", zh: "把第一次的改动再做一遍" }
        explanation:
          en: "If the first one created a pod and the second did the same, there would be one too many. The code is the same, but what it does depends on what it finds."
          zh: "如果第一次新建了一个 Pod，第二次也照做，就会多出一个。相同的只是代码，做什么取决于看到的状态。"
      - id: nothing
        correct: true
        text: { en: "Look, find no difference, and write nothing", zh: "检查状态，没有差异就不写入" }
        explanation:
          en: "A reconcile is idempotent. That makes repeated events harmless."
          zh: "调和是幂等的，所以重复的事件没有害处。"
      - id: remember
        text: { en: "Notice that the event is a duplicate, and skip it", zh: "识别出这是重复的事件，直接跳过" }
        explanation:
          en: "It would have to remember every event, and it would still fail if one were lost. Looking at the state solves both problems."
          zh: "那就得记住每个事件，而事件一旦丢失，照样出错。查看状态则能同时解决这两个问题。"

  - id: who
    section: controller
    kind: multiple
    prompt:
      en: "You run `kubectl scale deployment web --replicas=4`, and a fourth pod starts. Which of these are true?"
      zh: "执行 `kubectl scale deployment web --replicas=4` 之后，第四个 Pod 启动了。下面哪些说法正确？"
    options:
      - id: kubectl-starts
        text: { en: "kubectl tells a node to start a container", zh: "kubectl 通知某个节点启动容器" }
        explanation:
          en: "kubectl only changes a number in an object, and is done. It never talks to a node."
          zh: "kubectl 只修改对象里的一个数字，然后就结束了，从不与节点通信。"
      - id: controller-creates
        correct: true
        text: { en: "A controller creates the pod, without knowing on which node it will run", zh: "控制器新建这个 Pod，但不知道它会在哪个节点上运行" }
        explanation:
          en: "Its only concern is how many pods there are. The scheduler picks the node."
          zh: "它只关心 Pod 有几个，节点由调度器选择。"
      - id: scheduler-calls
        text: { en: "The scheduler calls the kubelet of the node that it has picked", zh: "调度器选好节点后，调用该节点的 kubelet" }
        explanation:
          en: "It only writes the node's name into the pod, through the API server. The kubelet sees that and gets to work."
          zh: "它只通过 API Server 把节点名写进 Pod。kubelet 看到之后，自行开始工作。"
      - id: through-api
        correct: true
        text: { en: "kubectl, the controller, the scheduler and the kubelet all work through the API server", zh: "kubectl、控制器、调度器和 kubelet 都通过 API Server 读写对象" }
        explanation:
          en: "That is why each can be restarted or replaced without the others noticing."
          zh: "正因如此，重启或替换其中任何一个，其他组件都不会受影响。"

  - id: control-plane-down
    section: controller
    prompt:
      en: "The API server and all controllers are down. A container on a healthy node crashes. What happens?"
      zh: "API Server 和所有控制器都宕机了。这时，某个正常节点上有容器崩溃，结果会怎样？"
    options:
      - id: stays-down
        text: { en: "It stays down until the control plane is back", zh: "在控制平面恢复之前，它一直停着" }
        explanation:
          en: "Restarting a container does not need the control plane. Replacing the pods of a failed node does."
          zh: "重启容器不需要控制平面，在别处重建故障节点上的 Pod 才需要。"
      - id: kubelet
        correct: true
        text: { en: "The kubelet on that node restarts it", zh: "由该节点上的 kubelet 重启" }
        explanation:
          en: "The kubelet has a loop of its own, and already knows which pods should run on its node."
          zh: "kubelet 有自己的循环，而且早已知道本节点该运行哪些 Pod。"
      - id: moves
        text: { en: "The pod is moved to another healthy node", zh: "Pod 被迁移到另一个正常的节点上" }
        explanation:
          en: "Pods never move. A controller could create a new one elsewhere, but it is down."
          zh: "Pod 从不迁移。控制器可以在别处新建一个，但它现在宕机了。"

  - id: order
    section: controller
    prompt:
      en: "Your application B crashes if it starts before database A. Which approach fits Kubernetes best?"
      zh: "应用 B 如果先于数据库 A 启动，就会崩溃。哪种做法最符合 Kubernetes 的思路？"
    options:
      - id: order-field
        text: { en: "Tell Kubernetes in B's Deployment that A comes first", zh: "在 B 的 Deployment 里声明 A 先启动" }
        explanation:
          en: "There is no such field. And it would not help when A is restarted a week later."
          zh: "没有这样的字段。就算有，一周后 A 重启时，它也帮不上忙。"
      - id: sleep
        text: { en: "Create B a minute after A", zh: "晚一分钟再创建 B" }
        explanation:
          en: "One day A will take two minutes to start, and B will crash again. Don't guess how long A takes: check whether it answers."
          zh: "哪天 A 启动花了两分钟，B 照样会崩溃。与其猜 A 要多久，不如检查它有没有响应。"
      - id: retry
        correct: true
        text: { en: "Let B try again until A answers", zh: "让 B 不断重试，直到 A 有响应" }
        explanation:
          en: "B then behaves like a controller: it looks at what is there, whenever it starts, and copes when A goes away later."
          zh: "这样 B 就像控制器一样：无论何时启动，都根据实际状态行动。以后 A 再中断，它也能应付。"

  - id: manifest
    section: states
    kind: multiple
    prompt:
      en: "A Deployment has `replicas: 3` and three running pods. Which of these leave it with only two pods from then on?"
      zh: "一个 Deployment 写着 `replicas: 3`，三个 Pod 都在运行。下面哪些情况之后，它会一直只有两个 Pod？"
    options:
      - id: delete
        text: { en: "You delete one of the pods with kubectl", zh: "用 kubectl 删除其中一个 Pod" }
        explanation:
          en: "That changes only the actual state. The controller still wants three, and creates a replacement."
          zh: "这只改变了实际状态。期望的仍是三个，控制器会补上一个。"
      - id: apply
        correct: true
        text: { en: "You apply the manifest with `replicas: 2`", zh: "把清单改成 `replicas: 2` 再提交" }
        explanation:
          en: "You changed the desired state, so the controller deletes one pod and does not replace it."
          zh: "期望状态变了，控制器会删掉一个 Pod，不再补上。"
      - id: edit
        text: { en: "You save `replicas: 2` in the file on your laptop", zh: "在自己电脑上把文件改成 `replicas: 2` 并保存" }
        explanation:
          en: "Controllers read the object in the API server. They know nothing about your file until you apply it."
          zh: "控制器读取的是 API Server 里的对象。文件不提交，它们就无从知道。"
      - id: missed
        text: { en: "A pod is deleted while the controller is restarting", zh: "控制器重启期间，有一个 Pod 被删除" }
        explanation:
          en: "The controller misses the event, but it counts the pods when it is back, and creates the missing one."
          zh: "控制器虽然错过了事件，恢复之后却会重新清点 Pod，把少的补上。"
