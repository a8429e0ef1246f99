questions:
  - id: request
    section: requests
    prompt:
      en: "A pod has two containers that request 1 CPU each. Its *first* init container is a sidecar that requests 0.5, and the second init container requests 2. There is no overhead. How much unrequested CPU does a node need for the pod to fit?"
      zh: "一个 Pod 有两个容器，各请求 1 个 CPU。init 容器中*排在第一*的是请求 0.5 的 sidecar，第二个请求 2。没有 overhead。节点至少要剩余多少 CPU？"
    options:
      - id: two
        text: { en: "2 CPUs", zh: "2 个" }
        explanation:
          en: "The containers run at the same time, so their requests are added. The sidecar runs alongside them and counts too."
          zh: "容器同时运行，请求要相加；sidecar 与它们一起运行，也要计入。"
      - id: two-half
        correct: true
        text: { en: "2.5 CPUs", zh: "2.5 个" }
        explanation:
          en: "Running: 1 + 1 + 0.5 = 2.5. Starting: the init container and the sidecar that was started before it, 2 + 0.5 = 2.5. The larger of the two is 2.5."
          zh: "运行阶段：1 + 1 + 0.5 = 2.5。启动阶段：init 容器加上在它之前启动的 sidecar，2 + 0.5 = 2.5。取较大者，是 2.5。"
      - id: four-half
        text: { en: "4.5 CPUs", zh: "4.5 个" }
        explanation:
          en: "The init container has finished before the containers start, so they never need their CPUs at the same time."
          zh: "init 容器结束之后，容器才启动，两者不会同时需要 CPU。"

  - id: usage
    section: requests
    prompt:
      en: "A node's 8 CPUs are 90% busy, but its pods request only 1 CPU. Now a pod that requests 4 CPUs has to be scheduled. What does NodeResourcesFit decide?"
      zh: "一个节点有 8 个 CPU，使用率 90%，但上面的 Pod 只请求了 1 个。现在要调度一个请求 4 个 CPU 的 Pod，NodeResourcesFit 怎样判断？"
    options:
      - id: refuses
        text: { en: "It refuses the node: 90% plus 50% is more than 100%", zh: "拒绝：90% 加 50% 超过 100%" }
        explanation:
          en: "The scheduler does not know the actual usage. It only adds up requests."
          zh: "调度器不知道实际使用率，只计算请求。"
      - id: passes
        correct: true
        text: { en: "The pod fits, because 1 + 4 is not more than the 8 CPUs", zh: "放得下：请求之和 1 + 4 没有超过 8" }
        explanation:
          en: "Only requests are compared with the allocatable amount. That is why requests should be realistic."
          zh: "与可分配量比较的只有请求，所以请求应该符合实际。"
      - id: scores
        text: { en: "The pod fits, but the node gets a low score because it is busy", zh: "放得下，但因为使用率高而得分低" }
        explanation:
          en: "Scores use requests as well. For LeastAllocated this node is almost empty."
          zh: "打分用的也是请求。对 LeastAllocated 来说，这个节点几乎是空的。"

  - id: unresolvable
    section: message
    kind: multiple
    prompt:
      en: "Which of these reasons mean that preempting pods *on that node* cannot help?"
      zh: "以下哪些原因说明，在*那个节点上*抢占 Pod 没有用？"
    options:
      - id: taint
        correct: true
        text: { en: "`node(s) had untolerated taint(s)`", zh: "`node(s) had untolerated taint(s)`" }
        explanation:
          en: "The taint belongs to the node. It stays no matter which pods are removed."
          zh: "污点属于节点，无论移走哪个 Pod，污点都还在。"
      - id: ports
        text: { en: "`node(s) didn't have free ports for the requested pod ports`", zh: "`node(s) didn't have free ports for the requested pod ports`" }
        explanation:
          en: "Another pod uses the port. When it is gone, the port is free."
          zh: "端口被另一个 Pod 占用，移走它就空出来了。"
      - id: bigger
        correct: true
        text: { en: "`Insufficient cpu`, if the pod requests 16 CPUs and the node has 8", zh: "`Insufficient cpu`，Pod 请求 16 个 CPU，而节点总共只有 8 个" }
        explanation:
          en: "The node would be too small even if it were empty. Since 1.34 the status is UnschedulableAndUnresolvable."
          zh: "节点就算空着也放不下。从 1.34 起，状态是 UnschedulableAndUnresolvable。"
      - id: near
        correct: true
        text: { en: "`node(s) didn't match pod affinity rules`", zh: "`node(s) didn't match pod affinity rules`" }
        explanation:
          en: "The pod that the new one must run near is not there, and removing other pods will not change that."
          zh: "附近缺少 Pod 需要的同伴，移走其他 Pod 不会让它出现。"
      - id: away
        text: { en: "`node(s) didn't match pod anti-affinity rules`", zh: "`node(s) didn't match pod anti-affinity rules`" }
        explanation:
          en: "There are pods that the new one must stay away from. Preemption may be able to remove them."
          zh: "原因是附近有这个 Pod 必须避开的 Pod，而抢占可以把它们移走。"

  - id: spread-tainted-zone
    section: tainted-zones
    repeats: tainted-zone
    prompt:
      en: "There are three zones. All nodes in zone c have a taint that the web pods do not tolerate. The pods are spread by zone with `maxSkew: 1` and `DoNotSchedule`, and everything else is left at its default. You want ten replicas. How many are scheduled?"
      zh: "有三个可用区，c 区的所有节点都带有 web Pod 不能容忍的污点。web Pod 按可用区分布，设置了 `maxSkew: 1` 和 `DoNotSchedule`，其他为默认值。需要 10 个副本，能调度几个？"
    options:
      - id: ten
        text: { en: "Ten, five each in zones a and b", zh: "10 个，a 区和 b 区各 5 个" }
        explanation:
          en: "That would be true with `nodeTaintsPolicy: Honor`. By default nodes with taints count too."
          zh: "设置了 `nodeTaintsPolicy: Honor` 才会这样。默认情况下，带污点的节点也参与统计。"
      - id: two
        correct: true
        text: { en: "Two, one in zone a and one in zone b", zh: "2 个，a 区和 b 区各一个" }
        explanation:
          en: "Zone c counts with 0 pods, so the minimum stays 0. A second pod in zone a would have a skew of 2."
          zh: "c 区按 0 个 Pod 计算，所以最小值一直是 0。a 区再放一个，skew 就是 2。"
      - id: none
        text: { en: "None, because the constraint cannot be met", zh: "一个也不能，因为约束无法满足" }
        explanation:
          en: "The first pod in zone a has a skew of 1, and maxSkew 1 allows that."
          zh: "a 区的第一个 Pod，skew 是 1，maxSkew 为 1 时允许。"

  - id: symmetry
    section: affinity
    prompt:
      en: "A pod without any affinity rules is refused with `node(s) didn't satisfy existing pods anti-affinity rules`. Why?"
      zh: "一个没有设置任何亲和规则的 Pod 被拒绝，原因是 `node(s) didn't satisfy existing pods anti-affinity rules`。为什么？"
    options:
      - id: existing
        correct: true
        text: { en: "Pods that already run there have anti-affinity rules that match it", zh: "那里已有的 Pod 声明了匹配它的反亲和规则" }
        explanation:
          en: "Anti-affinity works both ways. Look at the manifests of the other pods."
          zh: "反亲和是双向的，应该检查其他 Pod 的 YAML。"
      - id: default
        text: { en: "The cluster's default spread constraints keep it off those nodes", zh: "集群的默认分布约束不允许它放在那些节点上" }
        explanation:
          en: "The default constraints only influence the score. They never refuse a node."
          zh: "默认约束只影响打分，不会拒绝节点。"
      - id: service
        text: { en: "It belongs to the same Service as the pods on those nodes", zh: "它与那些节点上已有的 Pod 属于同一个 Service" }
        explanation:
          en: "Pods of the same Service are spread by the score only, not by a filter."
          zh: "同一个 Service 的 Pod 只通过打分来分散，不会因此被过滤。"

  - id: message-sum
    section: message
    prompt:
      en: "`0/3 nodes are available: 2 Insufficient memory, 3 Insufficient cpu.` What does this tell you?"
      zh: "`0/3 nodes are available: 2 Insufficient memory, 3 Insufficient cpu.` 这条消息说明什么？"
    options:
      - id: five
        text: { en: "The counts are wrong: they add up to five, and there are three nodes", zh: "计数有误：加起来是五个，而节点只有三个" }
        explanation:
          en: "It counts reasons, not nodes. NodeResourcesFit reports everything that a node lacks."
          zh: "它统计的是原因，不是节点。NodeResourcesFit 会报告节点缺少的所有资源。"
      - id: both
        correct: true
        text: { en: "All three nodes lack CPU, and two of them lack memory as well", zh: "三个节点都缺 CPU，其中两个还缺内存" }
        explanation:
          en: "You also know that taints are not the problem: they are checked earlier, and a node refused for a taint would be listed with that reason."
          zh: "还可以知道问题不在污点：污点检查得更早，因污点被拒绝的节点会显示那个原因。"
      - id: first
        text: { en: "The scheduler checks each node's memory before its CPU", zh: "调度器对每个节点先检查内存，再检查 CPU" }
        explanation:
          en: "The reasons are sorted as strings, so `2 …` comes before `3 …`."
          zh: "各条原因按字符串排序，所以 `2 …` 在 `3 …` 前面。"

  - id: sampling
    section: total
    prompt:
      en: "A cluster has 5,000 nodes, and a pod fits on exactly 20 of them. How many nodes does the scheduler check?"
      zh: "集群有 5000 个节点，某个 Pod 恰好只能放在其中 20 个上。调度器会检查多少个节点？"
    options:
      - id: five-hundred
        text: { en: "500, which is 10% of them", zh: "只检查 500 个，即总数的 10%" }
        explanation:
          en: "500 *feasible* nodes would be enough, but the scheduler never finds that many."
          zh: "找到 500 个*可行*节点才算足够，而这里永远找不到这么多。"
      - id: all
        correct: true
        text: { en: "All 5,000, and then it scores 20", zh: "全部 5000 个，然后给 20 个打分" }
        explanation:
          en: "The search stops early only if enough nodes pass. So pods that fit on very few nodes are expensive to schedule."
          zh: "只有通过的节点足够多，才会提前停止。所以，要求越特殊的 Pod，调度开销越大。"
      - id: twenty
        text: { en: "As many as it takes to find the first of the 20", zh: "找到这 20 个中的第一个就停止" }
        explanation:
          en: "The first one may not be the best, so the scheduler collects enough nodes to choose from."
          zh: "第一个不一定最合适，调度器要找到足够多的节点来比较。"

  - id: ties
    section: total
    prompt:
      en: "Four empty nodes of the same size have the same total score. Why does the scheduler choose one at random instead of taking the first?"
      zh: "四个大小相同的空节点总分相同。调度器为什么要随机选择，而不是选第一个？"
    options:
      - id: fair
        correct: true
        text: { en: "So that over time the nodes get similar numbers of pods", zh: "让各个节点长期分到的 Pod 大致一样多" }
        explanation:
          en: "Otherwise the node at the top of the list would win every tie and fill up first."
          zh: "否则每次同分都是列表里靠前的节点胜出，它会最先被填满。"
      - id: faster
        text: { en: "Because a random choice is faster than comparing the nodes", zh: "因为随机选择比逐个比较这些节点更快" }
        explanation:
          en: "The scores have already been compared. The random choice is extra work."
          zh: "分数已经比较过了，随机选择是额外的步骤。"
      - id: secret
        text: { en: "So that no user can predict which node a pod will run on", zh: "让用户无法预测 Pod 会落到哪个节点上" }
        explanation:
          en: "That is only a side effect. In tests it is a nuisance, so the lab uses a seed that makes it repeatable."
          zh: "那只是副作用，在测试中反而麻烦，所以实验使用固定的种子，让结果可以重现。"
