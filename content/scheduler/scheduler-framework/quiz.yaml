questions:
  - id: unresolvable
    section: codes
    prompt:
      en: "A Filter plugin finds that a node lacks the label `gpu=true`. What should it return?"
      zh: "Filter 插件发现节点缺少标签 `gpu=true`，应该返回什么？"
    options:
      - id: unschedulable
        text: { en: "`Unschedulable`, as for a full node", zh: "`Unschedulable`，和节点已满时一样" }
        explanation:
          en: "The scheduler would then look for pods to preempt on this node, although removing pods does not add a label."
          zh: "那样调度器会在这个节点上查找可以抢占的 Pod，可是移走 Pod 并不会增加标签。"
      - id: unresolvable
        correct: true
        text: { en: "`UnschedulableAndUnresolvable`", zh: "`UnschedulableAndUnresolvable`" }
        explanation:
          en: "The node is refused, and the scheduler knows that preemption would not change anything."
          zh: "拒绝这个节点，并让调度器知道抢占没有用。"
      - id: error
        text: { en: "`Error`, with the missing label's name", zh: "`Error`，并注明缺少的是哪一个标签" }
        explanation:
          en: "This ends the whole cycle, so one node without the label would keep the pod off all the other nodes too."
          zh: "这会结束整个周期。只因为一个节点没有标签，Pod 就哪里都去不了。"
      - id: skip
        text: { en: "`Skip`, to move on to the next node", zh: "`Skip`，让调度器接着检查下一个节点" }
        explanation:
          en: "A Filter must not return Skip. The framework treats it as an Error."
          zh: "Filter 不能返回 Skip，框架会按 Error 处理。"

  - id: skip
    section: state
    prompt:
      en: "A plugin's PreFilter returns `Skip`. What happens?"
      zh: "某个插件的 PreFilter 返回 `Skip`，接下来会怎样？"
    options:
      - id: pod
        text: { en: "The pod is skipped in this cycle", zh: "这个周期跳过该 Pod" }
        explanation:
          en: "Skip refers to the plugin, not to the pod."
          zh: "Skip 针对的是插件，不是 Pod。"
      - id: filter
        correct: true
        text: { en: "The plugin's Filter is not called in this cycle", zh: "这个周期不调用该插件的 Filter" }
        explanation:
          en: "The plugin has nothing to check for this pod. That saves one call for each node."
          zh: "对于这个 Pod，插件没有什么要检查，每个节点可以省去一次调用。"
      - id: all
        text: { en: "The remaining PreFilter plugins are not called", zh: "不再调用其余的 PreFilter 插件" }
        explanation:
          en: "The other plugins check other things, so they are still called."
          zh: "其他插件检查的是别的内容，仍然会调用。"
      - id: score
        text: { en: "The plugin's Score is not called either", zh: "也不调用该插件的 Score" }
        explanation:
          en: "That depends on what PreScore returns."
          zh: "那取决于 PreScore 的返回值。"

  - id: unreserve
    section: points
    repeats: unreserve-calls
    prompt:
      en: "There are three Reserve plugins, called in the order A, B, C. B's Reserve fails. For which plugins is Unreserve called, and in which order?"
      zh: "有三个 Reserve 插件，依次为 A、B、C，其中 B 的 Reserve 失败。会对哪些插件、按什么顺序调用 Unreserve？"
    options:
      - id: a
        text: { en: "Only for A, because only A has reserved anything", zh: "只对 A，因为只有 A 预留成功" }
        explanation:
          en: "B may have done half of its work before it failed. The framework cannot know that, so it calls all of them."
          zh: "B 失败之前可能已经完成了一半。框架无法判断，所以全部调用。"
      - id: abc
        text: { en: "For all three: A, then B, then C", zh: "三个都调用，顺序是 A、B、C" }
        explanation:
          en: "All three are called, but in reverse order: what was reserved last is released first."
          zh: "三个都会调用，但顺序相反：最后预留的最先归还。"
      - id: cba
        correct: true
        text: { en: "For all three: C, then B, then A", zh: "三个都调用，顺序是 C、B、A" }
        explanation:
          en: "All plugins are called in reverse order. C is called although it never reserved anything, so Unreserve must be idempotent."
          zh: "按相反的顺序调用所有插件。C 虽然没有预留过，也会被调用，所以 Unreserve 必须幂等。"
      - id: none
        text: { en: "None. The scheduler forgets the pod, and that is enough", zh: "都不调用。调度器 forget 这个 Pod 就够了" }
        explanation:
          en: "The scheduler's cache knows nothing about GPUs or volumes that plugins have reserved."
          zh: "调度器的缓存并不知道插件预留了哪些 GPU 和卷。"

  - id: gang
    section: permit
    prompt:
      en: "Eight pods must start together or not at all. Where does this policy belong?"
      zh: "八个 Pod 必须同时启动，否则都不启动。这条策略应该写在哪里？"
    options:
      - id: filter
        text: { en: "In Filter: refuse the pods until all eight are there", zh: "Filter：八个到齐之前都拒绝" }
        explanation:
          en: "Then none of the pods is ever assigned a node, and you cannot find out whether there is room for all eight."
          zh: "那样没有一个 Pod 能得到位置，也就无法知道是否放得下八个。"
      - id: permit
        correct: true
        text: { en: "In Permit: keep the pods waiting until the eighth arrives", zh: "Permit：让 Pod 等待，直到第八个到达" }
        explanation:
          en: "Other pods are scheduled in the meantime, and a timeout frees all the places."
          zh: "期间其他 Pod 照常调度，超时则释放所有位置。"
      - id: prebind
        text: { en: "In PreBind: block each binding until all eight get there", zh: "PreBind：阻塞每个绑定，直到八个都到齐" }
        explanation:
          en: "This may work, but other plugins can neither see nor reject the pods that wait there."
          zh: "也许能用，但其他插件看不到在那里等待的 Pod，也无法拒绝它们。"
      - id: extender
        text: { en: "In an extender: have its filter hold back the first seven pods", zh: "Extender：在 filter 里拦住前七个 Pod" }
        explanation:
          en: "An extender cannot make a pod wait, and it is not told when a later step fails."
          zh: "Extender 不能让 Pod 等待，后面的步骤失败时也得不到通知。"

  - id: extender-cost
    section: extender
    prompt:
      en: "An extender takes 10 ms to filter the nodes for a pod. Everything else takes 1 ms per pod. How many pods per second can the scheduler handle?"
      zh: "Extender 为一个 Pod 过滤节点需要 10 ms，其他步骤每个 Pod 需要 1 ms。调度器每秒能调度多少个 Pod？"
    options:
      - id: thousand
        text: { en: "About 1,000, because the requests overlap", zh: "约 1000 个，因为请求可以并发" }
        explanation:
          en: "Scheduling cycles run one after another, so the requests do not overlap."
          zh: "调度周期依次进行，请求也就不会并发。"
      - id: ninety
        correct: true
        text: { en: "About 90, because the two times add up", zh: "约 90 个，因为两段时间要相加" }
        explanation:
          en: "Each cycle takes 11 ms, and they run one after another."
          zh: "每个周期 11 ms，依次进行。"
      - id: nodes
        text: { en: "It depends on the number of nodes, because each node takes 10 ms", zh: "取决于节点数，因为每个节点需要 10 ms" }
        explanation:
          en: "All nodes are sent in a single request."
          zh: "所有节点放在同一个请求里发送。"
      - id: binding
        text: { en: "As many as without the extender, because extenders run in the binding cycle", zh: "与没有 Extender 时一样多，因为它在绑定周期运行" }
        explanation:
          en: "Filter and prioritize are part of the scheduling cycle."
          zh: "filter 和 prioritize 属于调度周期。"

  - id: nominated
    section: state
    prompt:
      en: "Another pod is nominated for a node. Why does the scheduler run the filters twice on this node?"
      zh: "某个节点上有其他被提名的 Pod。为什么调度器要在这个节点上过滤两次？"
    options:
      - id: safety
        text: { en: "In case a plugin gives a different result when it is asked again", zh: "以防同一个插件在两次调用时给出不同的结果" }
        explanation:
          en: "The two runs answer different questions."
          zh: "两次过滤回答的是不同的问题。"
      - id: both
        correct: true
        text: { en: "The new pod has to fit both with the nominated pod and without it", zh: "被提名的 Pod 无论在不在，新 Pod 都要满足条件" }
        explanation:
          en: "With it, there must be enough resources and no conflict. Without it, the new pod must not depend on a pod that has not arrived yet."
          zh: "它在的时候，资源要足够，也不能有冲突；它不在的时候，新 Pod 不能依赖一个尚未到达的 Pod。"
      - id: priority
        text: { en: "Once with the new pod's priority, and once with the nominated pod's", zh: "一次按新 Pod 的优先级，一次按被提名 Pod 的优先级" }
        explanation:
          en: "Nominated pods with a lower priority are not considered at all."
          zh: "被提名的 Pod 如果优先级更低，调度器根本不会考虑它。"
      - id: cycles
        text: { en: "Once in the scheduling cycle and once in the binding cycle", zh: "调度周期里过滤一次，绑定周期里再确认一次" }
        explanation:
          en: "Nothing is filtered in the binding cycle."
          zh: "绑定周期里没有过滤。"
