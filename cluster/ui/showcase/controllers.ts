import { mistakes } from "../../live/mistakes";
import type { Showcases } from "./showcase";

/** The labs about controllers and the client libraries that they use. */
export const controllers: Showcases = {
  "reconcile-loop": {
    role: {
      en: "The cluster's ReplicaSet controller calls your `reconcile` for every ReplicaSet, and creates or deletes as many pods as your plan says. Your `controller.ts` manages only `web`, so the cluster doesn't run that file.",
      zh: "集群的 ReplicaSet 控制器为每个 ReplicaSet 调用你的 `reconcile`，你的计划说增删几个 Pod，它就增删几个。你的 `controller.ts` 只管理 `web`，所以集群不运行这个文件。",
    },
    demonstrations: [
      {
        file: "reconcile.ts",
        commands: [
          "kubectl apply -f guestbook.yaml",
          "sleep 5",
          "kubectl delete $(kubectl get pods -o name | head -1)",
          "sleep 5",
          "kubectl get pods",
          "kubectl scale deployment guestbook --replicas=1",
          "sleep 5",
          "kubectl get pods",
        ],
        outcome: {
          en: "One of three pods is deleted, and your function asks for another, which is the youngest in the list. When only one pod is wanted, it finds two too many.",
          zh: "三个 Pod 被删掉了一个，你的函数要求补上一个，也就是列表里 AGE 最小的那个。副本数改成 1 之后，它又算出多了两个。",
        },
      },
    ],
  },
  "rest-client": {
    role: {
      en: "The controllers, the scheduler and the kubelets all talk to the API server through your client. It builds each URL, limits the rate, retries, and decodes the watches.",
      zh: "控制器、调度器和 kubelet 都通过你的客户端访问 API Server。拼 URL、限流、重试和解码 watch 都是它的工作。",
    },
    demonstrations: [
      {
        file: "resource_client.ts",
        commands: mistakes["rest-client"]!.demo,
        outcome: {
          en: "Your client carried the requests that created these pods, bound them to nodes, and updated the Deployment's status to 3/3.",
          zh: "创建这些 Pod、把它们绑定到节点、把 Deployment 的状态更新成 3/3，这些请求都是你的客户端发出的。",
        },
      },
    ],
  },
  resync: {
    role: {
      en: "The controllers of one process share your informer for each resource, so they need only one watch and one cache. Your code passes each change to all of their handlers, including those that are added later.",
      zh: "同一个进程里的控制器共用你的 Informer，每种资源只需要一个 watch 和一份缓存。你的代码把每个变化分发给所有 handler，包括后来才注册的。",
    },
    demonstrations: [
      {
        file: "shared_processor.ts",
        commands: mistakes.resync!.demo,
        outcome: {
          en: "The garbage collector adds its handlers to informers that are already running. Your code tells it about the deletion, so it removes the Deployment's pods.",
          zh: "垃圾回收器是在 Informer 运行之后才注册 handler 的。你的代码把删除事件告诉了它，它随即清理了这个 Deployment 的 Pod。",
        },
      },
    ],
  },
  "leader-lease": {
    role: {
      en: "The scheduler and the controller manager each run twice. Your elector decides which copy works, and when the standby takes over.",
      zh: "调度器和 controller manager 各有两个副本。哪个副本干活、备用副本何时接手，都由你的选主代码决定。",
    },
    demonstrations: [
      {
        file: "leader_elector.ts",
        commands: [
          "fault skew scheduler-2 60",
          "sleep 10",
          "kubectl get lease kube-scheduler -n kube-system",
          "fault cut scheduler",
          "sleep 25",
          "kubectl get lease kube-scheduler -n kube-system",
        ],
        outcome: {
          en: "The standby's clock is a minute ahead, but it leaves the Lease alone. Then the leader is cut off, and keeps running. It steps down by itself before `scheduler-2` takes over, so there are never two leaders.",
          zh: "备用副本的时钟快了一分钟，但它没有去抢 Lease。随后 Leader 断了网，但进程还在运行。它赶在 `scheduler-2` 接手之前主动退位，所以始终没有出现两个 Leader。",
        },
      },
    ],
  },
  ownership: {
    role: {
      en: "Your code is the cluster's garbage collector. The workload controllers also adopt pods through your `claim`, and wait for their caches with your expectations.",
      zh: "集群里的垃圾回收器就是你的代码。各个工作负载控制器也通过你的 `claim` 收养 Pod，靠你的 expectations 等待缓存跟上。",
    },
    demonstrations: [
      {
        file: "graph.ts",
        commands: [
          "kubectl apply -f guestbook.yaml",
          "sleep 5",
          "kubectl get replicasets,pods",
          "kubectl delete deployment guestbook",
          "sleep 8",
          "kubectl get replicasets,pods",
        ],
        outcome: {
          en: "Only the Deployment is deleted. Your graph tells the garbage collector that it owned a ReplicaSet, which owned three pods, so they are deleted too.",
          zh: "被删除的只有 Deployment。你的属主图告诉垃圾回收器：它拥有一个 ReplicaSet，后者又拥有三个 Pod。于是这些对象也被删掉了。",
        },
      },
      {
        file: "finalizers.ts",
        commands: [
          ...mistakes.ownership!.demo,
          "kubectl apply -f guestbook.yaml",
          "sleep 2",
          "kubectl delete deployment guestbook --cascade=foreground",
          "kubectl get replicasets,pods",
        ],
        outcome: {
          en: "Your code detaches the ReplicaSet, so the pods outlive their Deployment. A new Deployment adopts it. The foreground deletion then returns only after the last pod is gone.",
          zh: "你的代码解除了 ReplicaSet 的属主关系，所以 Deployment 删除后 Pod 还在。新的 Deployment 收养了这个 ReplicaSet。最后的前台删除一直等到所有 Pod 消失才返回。",
        },
      },
      {
        file: "expectations.ts",
        commands: [
          "kubectl create quota room --hard=pods=2",
          "sleep 3",
          "kubectl create deployment web --image=nginx --replicas=5",
          "sleep 1",
          "kubectl get replicasets",
          "kubectl delete quota room",
          "sleep 10",
          "kubectl get replicasets",
        ],
        outcome: {
          en: "A quota allows only two of five pods. Your code expects no event for the refused ones, so the controller keeps trying instead of waiting for five minutes. Without the quota, it has exactly five pods within seconds.",
          zh: "配额只允许创建五个 Pod 中的两个。你的代码不等被拒绝的 Pod 的事件，所以控制器会继续重试，而不是空等五分钟。配额删除之后，几秒钟内副本数就正好达到五个。",
        },
      },
    ],
  },
  "server-side-apply": {
    role: {
      en: "Your code decides who owns each field in the API server. Your `sync` is the cluster's GitOps controller, whose repositories are ConfigMaps.",
      zh: "API Server 里每个字段归谁，由你的代码决定。集群的 GitOps 控制器运行的也是你的 `sync`，它的仓库是 ConfigMap。",
    },
    demonstrations: [
      {
        file: "owners.ts",
        commands: [
          "kubectl create configmap theme --from-literal=color=red --from-literal=font=serif",
          'kubectl patch configmap theme -p \'{"data":{"color":"blue"}}\'',
          "kubectl get configmap theme --show-managed-fields -o json | jq -c '.metadata.managedFields[] | [.manager, .fieldsV1]'",
        ],
        outcome: {
          en: "The patch changes `color`, so your code moves that field from `kubectl-create` to `kubectl-patch`. `font` keeps its owner.",
          zh: "补丁修改了 `color`，你的代码就把这个字段从 `kubectl-create` 转给了 `kubectl-patch`。`font` 的所有者没有变。",
        },
      },
      {
        file: "apply.ts",
        commands: mistakes["server-side-apply"]!.demo,
        outcome: {
          en: "The last apply leaves out `replicas`. Your code keeps all three, because a second manager owns that field.",
          zh: "最后一次 apply 没有写 `replicas`。你的代码保住了三个副本，因为还有第二个管理者拥有这个字段。",
        },
      },
      {
        file: "sync.ts",
        commands: [
          "kubectl apply -f repository.yaml",
          "sleep 3",
          "kubectl get services",
          "kubectl scale deployment hello --replicas=5",
          `kubectl patch configmap repository -p '{"data":{"service.yaml":null}}'`,
          "sleep 3",
          "kubectl get deployments,services",
        ],
        outcome: {
          en: "Your sync creates the Service `hello`, and prunes it when its file leaves the repository. It also undoes the manual scaling, so the Deployment is back at two replicas.",
          zh: "你的 sync 创建了 Service `hello`，又在它的文件离开仓库后将其清理。手动扩容也被它改了回去，Deployment 仍是两个副本。",
        },
      },
    ],
  },
  "rolling-update": {
    role: {
      en: "Your code is the cluster's Deployment controller. For each rollout, it decides how many new pods to start and when an old one may stop. Your server runs in the image `report-server`.",
      zh: "集群里的 Deployment 控制器就是你的代码。每次发布启动多少个新 Pod、旧 Pod 什么时候可以停，都由它决定。镜像 `report-server` 里运行的则是你的服务端。",
    },
    demonstrations: [
      {
        file: "limits.ts",
        commands: [
          "kubectl apply -f guestbook.yaml",
          "kubectl scale deployment guestbook --replicas=10",
          "sleep 10",
          "kubectl set image deployment/guestbook guestbook=guestbook:2.0",
          "sleep 10",
          "kubectl get replicasets",
        ],
        outcome: {
          en: "Both limits are 25% of ten pods. Your code allows three extra pods and two unavailable ones, so the broken release stops at five new pods, and eight old ones keep serving.",
          zh: "两个上限都是十个 Pod 的 25%。你的代码允许多出三个、不可用两个，所以这次有问题的发布停在了五个新 Pod，八个旧 Pod 继续提供服务。",
        },
      },
      {
        file: "rolling.ts",
        commands: [
          "kubectl apply -f guestbook.yaml",
          "sleep 10",
          "kubectl set image deployment/guestbook guestbook=guestbook:2.0",
          "sleep 10",
          "kubectl get replicasets",
        ],
        outcome: {
          en: "Version 2.0 crashes. Your code tries one new pod, and keeps all three old ones serving.",
          zh: "2.0 版本一启动就崩溃。你的代码只试了一个新 Pod，三个旧 Pod 全部保留，继续提供服务。",
        },
      },
      {
        file: "server.ts",
        commands: [
          "kubectl create deployment reports --image=report-server:1.0",
          "kubectl expose deployment reports --port=8080",
          "sleep 8",
          "kubectl run user --image=busybox --restart=Never -- wget -qO- reports:8080",
          "sleep 3",
          "kubectl rollout restart deployment reports",
          "sleep 3",
          "kubectl get pods",
          "sleep 5",
          "kubectl logs user",
        ],
        outcome: {
          en: "A user asks for a report that takes 8 seconds, and a rollout replaces the pod in the meantime. Your server closes its port on SIGTERM, but exits only after the user has the report.",
          zh: "用户请求了一份要 8 秒才能生成的报表，其间一次发布替换了这个 Pod。你的服务端收到 SIGTERM 就关闭端口，但等用户拿到报表之后才退出。",
        },
      },
    ],
  },
  statefulsets: {
    role: {
      en: "Your code is the cluster's StatefulSet controller and its pod garbage collector. It names each pod, gives it its claims, and decides when it may be replaced.",
      zh: "集群里的 StatefulSet 控制器和 Pod 垃圾回收器就是你的代码。Pod 叫什么名字、使用哪些 PVC、何时可以替换，都由它决定。",
    },
    demonstrations: [
      {
        file: "collector.ts",
        commands: mistakes.statefulsets!.demo,
        outcome: {
          en: "The node is cut off, and ledger-0 stays Terminating. Your code starts no replacement, and `crictl ps` shows why: the old container is still running.",
          zh: "节点被隔离，ledger-0 一直停在 Terminating。你的代码没有启动替代者，`crictl ps` 给出了理由：旧容器仍在运行。",
        },
      },
    ],
  },
  hpa: {
    role: {
      en: "Every 15 seconds, your code decides the replica count for each HorizontalPodAutoscaler in the cluster.",
      zh: "每隔 15 秒，你的代码就为集群里的每个 HorizontalPodAutoscaler 计算一次副本数。",
    },
    demonstrations: [
      {
        file: "autoscaler.ts",
        commands: mistakes.hpa!.demo,
        outcome: {
          en: "The three pods have no load. Your code waits out the stabilization window of 20 seconds, then scales the Deployment down to one.",
          zh: "三个 Pod 都没有负载。你的代码等过了 20 秒的稳定窗口，然后把 Deployment 缩到一个副本。",
        },
      },
    ],
  },
  jobs: {
    role: {
      en: "Your code counts the pods of every Job in the cluster, decides when to retry, and starts the runs of every CronJob.",
      zh: "集群里每个 Job 的 Pod 都由你的代码计数，何时重试由它决定，CronJob 的每次运行也由它启动。",
    },
    demonstrations: [
      {
        file: "counting.ts",
        commands: mistakes.jobs!.demo,
        outcome: {
          en: "The Job's first pod is deleted while it runs. Your code counts it as failed before it disappears, and later counts the replacement's success.",
          zh: "Job 的第一个 Pod 在运行途中被删除。你的代码在它消失之前把它计为失败，随后又把替补 Pod 计为成功。",
        },
      },
    ],
  },
  "gateway-api": {
    role: {
      en: "Your code is the cluster's Gateway API controller. It compiles every HTTPRoute into the proxy's table, and writes the routes' status.",
      zh: "集群里的 Gateway API 控制器就是你的代码。它把每条 HTTPRoute 编译进代理的路由表，并写入路由的 status。",
    },
    demonstrations: [
      {
        file: "backends.ts",
        commands: mistakes["gateway-api"]!.demo,
        outcome: {
          en: "Your code accepts the first request's backend, so it reaches a pod. The second gets 500, because the namespace `billing` has not agreed to be a backend.",
          zh: "你的代码接受了第一个请求的后端，所以它到达了 Pod。第二个得到 500，因为命名空间 `billing` 没有同意充当后端。",
        },
      },
    ],
  },
  "cluster-autoscaler": {
    role: {
      en: "Your code sizes the cluster's `burst` node pool. It adds a node for pods that fit nowhere, and finds the nodes that are no longer needed.",
      zh: "集群里 `burst` 节点池的大小由你的代码决定。有 Pod 放不下时它就加节点，也由它找出不再需要的节点。",
    },
    demonstrations: [
      {
        file: "scale_up.ts",
        commands: [
          "kubectl apply -f burst.yaml",
          "sleep 70",
          "kubectl get nodes -l pool=burst",
          "kubectl get pods",
        ],
        outcome: {
          en: "The pod needs a node from the empty pool. Your code orders exactly one, although it runs several more rounds while that node boots.",
          zh: "这个 Pod 只能运行在 `burst` 节点池里，而池里还没有节点。节点启动期间你的代码又运行了好几轮，但只申请了一个节点。",
        },
      },
    ],
  },
};
