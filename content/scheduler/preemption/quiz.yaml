questions:
  - id: equal
    section: priority
    prompt:
      en: "All nodes are full of pods with priority 100. A new pod with priority 100 fits nowhere. What happens?"
      zh: "所有节点都被优先级为 100 的 Pod 占满。一个优先级为 100 的新 Pod 哪里都放不下，会怎样？"
    options:
      - id: youngest
        text: { en: "The pod that started last is preempted, since it has the least to lose", zh: "抢占启动最晚的那个 Pod，因为它的损失最小" }
        explanation:
          en: "Only pods with a lower priority can be preempted. The start time is only used to choose among those."
          zh: "只有优先级更低的 Pod 才能被抢占，启动时间只用来在它们之间做选择。"
      - id: waits
        correct: true
        text: { en: "It waits, because no node has a pod that could be a victim", zh: "只能等待，因为哪个节点上都找不到牺牲者" }
        explanation:
          en: "If pods with equal priority could preempt each other, they would do so forever."
          zh: "如果优先级相同的 Pod 可以互相抢占，就会没完没了。"
      - id: random
        text: { en: "One of the pods is preempted at random, since all are equal", zh: "随机抢占其中一个，因为它们的优先级都相同" }
        explanation:
          en: "The node where the search begins is random, but which pods can be victims is not."
          zh: "随机决定的只是从哪个节点开始查找，而不是哪些 Pod 可以成为牺牲者。"

  - id: reprieve
    section: victims
    prompt:
      en: "A node with 4 CPUs runs pod `a` (priority 30, 3 CPUs) and pod `b` (priority 10, 1 CPU). A new pod with priority 50 needs 2 CPUs. Which pods have to go?"
      zh: "一个有 4 个 CPU 的节点运行着 `a`（优先级 30，3 个 CPU）和 `b`（优先级 10，1 个 CPU）。优先级为 50 的新 Pod 需要 2 个 CPU。要移走哪些 Pod？"
    options:
      - id: both
        text: { en: "Both, because both are less important", zh: "两个都移走，因为优先级都更低" }
        explanation:
          en: "Both are removed from the copy of the node first. But then each is put back if the new pod still fits."
          zh: "两个都会先从节点的副本上移走，但随后只要新 Pod 仍放得下，就会逐个放回。"
      - id: only-b
        text: { en: "Only `b`, the less important one", zh: "只移走不太重要的 `b`" }
        explanation:
          en: "That would free only 1 CPU, and the new pod needs 2."
          zh: "那样只能空出 1 个 CPU，而新 Pod 需要 2 个。"
      - id: only-a
        correct: true
        text: { en: "Only `a`, although it is more important", zh: "只移走 `a`，尽管它更重要" }
        explanation:
          en: "The scheduler first tries to put back `a`, which does not fit alongside the new pod (3 + 2 > 4). `b` fits (1 + 2), so it may stay. Removing `b` as well would not help."
          zh: "先尝试放回 `a`：3 + 2 > 4，放不下。再尝试 `b`：1 + 2，放得下，可以留下。把 `b` 也移走没有意义。"

  - id: budget
    section: budgets
    prompt:
      en: "A PodDisruptionBudget allows no disruptions of the web pods. On every possible node, the only pods with a lower priority are web pods. What does preemption do?"
      zh: "PodDisruptionBudget 不允许 web Pod 中断，而每个可以抢占的节点上，优先级更低的都只有 web Pod。抢占会怎么做？"
    options:
      - id: refuses
        text: { en: "It does nothing, because a budget cannot be violated", zh: "什么也不做，因为不能违反预算" }
        explanation:
          en: "That is true for the eviction API and therefore for `kubectl drain`. Preemption deletes pods directly, and only tries to respect budgets."
          zh: "驱逐 API 是这样，所以 `kubectl drain` 也是这样。抢占则直接删除 Pod，只是尽量遵守预算。"
      - id: breaks
        correct: true
        text: { en: "It violates the budget, on the node with the fewest violations", zh: "违反预算，并选择违规次数最少的节点" }
        explanation:
          en: "Protected pods are put back first, and the number of violations is the first criterion for choosing a node. But a budget cannot prevent preemption."
          zh: "受保护的 Pod 最先放回，违规次数也是选择节点的第一个标准，但预算不能阻止抢占。"
      - id: random-node
        text: { en: "It takes a random node, because preemption ignores budgets", zh: "随机选择一个节点，因为抢占不考虑预算" }
        explanation:
          en: "Budgets matter twice: for the order in which pods are put back, and as the first of the five criteria."
          zh: "预算有两处影响：放回的顺序，以及五个标准中的第一个。"

  - id: choice
    section: choice
    repeats: one-or-five
    prompt:
      en: "There are no budgets. On n1 one pod with priority 10 would have to go, on n2 four pods with priority 9. Which node is chosen?"
      zh: "没有设置预算。n1 上要移走一个优先级为 10 的 Pod，n2 上要移走四个优先级为 9 的 Pod。选择哪个节点？"
    options:
      - id: n1
        text: { en: "n1, because one victim does less harm than four victims do", zh: "n1，因为一个牺牲者比四个的损失更小" }
        explanation:
          en: "The number of victims is a later criterion. The priority of the most important victim is compared first, and here that settles it."
          zh: "牺牲者的数量是靠后的标准。先比较的是牺牲者的最高优先级，这一步就已经分出结果了。"
      - id: n2
        correct: true
        text: { en: "n2, because its victims have a lower priority", zh: "n2，因为牺牲者的优先级更低" }
        explanation:
          en: "9 is less than 10, so n2 is chosen, however many victims there are."
          zh: "9 小于 10，所以选择 n2，不管牺牲者有多少。"
      - id: score
        text: { en: "Whichever node the score plugins rank higher for the pod", zh: "打分插件给出的总分更高的那个节点" }
        explanation:
          en: "Preemption does not use scores. It looks for the node where it does the least harm, not for the most suitable one."
          zh: "抢占不打分。它要找的是损失最小的节点，不是最合适的节点。"

  - id: affinity
    section: neighbours
    prompt:
      en: "A pod with priority 100 must run on the same node as a cache pod with priority 10 (required affinity by host name). The rest of that node is full of batch pods with priority 0. What happens?"
      zh: "优先级为 100 的 Pod 必须与优先级为 10 的 cache 在同一个节点（按主机名的硬性亲和）。该节点的其余资源被优先级为 0 的 batch 占满。会怎样？"
    options:
      - id: batch-goes
        text: { en: "Batch pods are preempted, and the cache stays", zh: "抢占 batch，cache 留下" }
        explanation:
          en: "This would work, but the scheduler never considers this option. It first removes all lower-priority pods, including the cache, and then the affinity is not satisfied."
          zh: "这样本来可行，但调度器找不到这个方案：它首先移走所有优先级更低的 Pod，包括 cache，这时亲和规则就不满足了。"
      - id: stuck
        correct: true
        text: { en: "No pod is preempted, and the new pod waits", zh: "不抢占任何 Pod，新 Pod 等待" }
        explanation:
          en: "Without the lower-priority pods, the affinity is not satisfied, so the node is not a candidate. Give the cache a priority of at least 100."
          zh: "移走优先级更低的 Pod 之后，亲和规则不满足，这个节点就不是候选。应该把 cache 的优先级提高到至少 100。"
      - id: cache-goes
        text: { en: "The cache is preempted with the batch pods", zh: "cache 和 batch 一起被抢占" }
        explanation:
          en: "Then the new pod could not run there. The filters check this before any pod is deleted."
          zh: "那样新 Pod 就无法在那里运行。删除任何 Pod 之前，都会先过滤一遍。"

  - id: gate
    section: nomination
    kind: multiple
    prompt:
      en: "The scheduler has chosen the victims for a pod and is deleting them. What is true of the pod now (since 1.33)?"
      zh: "调度器已经为一个 Pod 选定牺牲者，正在删除它们。关于这个 Pod，哪些说法正确（从 1.33 起）？"
    options:
      - id: nominated
        correct: true
        text: { en: "It is nominated, so pods of the same or a lower priority cannot take its space", zh: "它已被提名，优先级不高于它的 Pod 不能占用这个位置" }
        explanation:
          en: "Otherwise another pod could take the space that is being freed."
          zh: "否则，腾出的位置可能被别的 Pod 占用。"
      - id: gated
        correct: true
        text: { en: "PreEnqueue keeps it out of the queue until its victims are shutting down", zh: "在牺牲者开始退出之前，PreEnqueue 让它留在队列之外" }
        explanation:
          en: "If it came back earlier, it would find neither room nor pods that are shutting down, and it would preempt again."
          zh: "如果回来得太早，它既找不到空位，也看不到正在退出的 Pod，就会再次抢占。"
      - id: blocks
        text: { en: "The scheduler waits for its victims' deletion and schedules no other pods", zh: "调度器要等它的牺牲者删除完毕，期间不调度其他 Pod" }
        explanation:
          en: "That was true up to 1.32. Now other pods are scheduled in the meantime."
          zh: "1.32 及以前是这样，现在调度器会一边删除，一边调度其他 Pod。"
      - id: certain
        text: { en: "It is certain to run on that node once the victims have shut down", zh: "等牺牲者退出之后，它一定会在这个节点上运行" }
        explanation:
          en: "A nomination is not a guarantee. A pod with a higher priority may take the space, and the pod itself may find room elsewhere first."
          zh: "提名不是保证。优先级更高的 Pod 可能占用位置，它自己也可能先在别处找到空位。"

  - id: priority-use
    section: priority
    kind: multiple
    prompt:
      en: "You give a pod a higher priority. What does that change?"
      zh: "提高一个 Pod 的优先级，会带来哪些变化？"
    options:
      - id: queue
        correct: true
        text: { en: "It goes ahead of more pods in the scheduling queue", zh: "它在调度队列里排得更靠前" }
        explanation:
          en: "The queue is sorted by priority first, and then by time."
          zh: "队列先按优先级排序，再按时间。"
      - id: victim
        correct: true
        text: { en: "Fewer other pods are able to preempt it", zh: "能抢占它的 Pod 变少了" }
        explanation:
          en: "Only a pod with a still higher priority can make it a victim."
          zh: "只有优先级比它更高的 Pod 才能抢占它。"
      - id: eviction
        correct: true
        text: { en: "When memory runs short, other pods may be evicted first", zh: "内存不足时，可能先驱逐别的 Pod" }
        explanation:
          en: "Among the pods that use more than they requested, those with the lowest priority go first."
          zh: "在用量超过请求的 Pod 中，优先级低的先被驱逐。"
      - id: qos
        text: { en: "It moves up to a better quality of service class", zh: "它的 QoS 等级会随之提高" }
        explanation:
          en: "The QoS class depends only on requests and limits."
          zh: "QoS 等级只取决于请求和限制。"
