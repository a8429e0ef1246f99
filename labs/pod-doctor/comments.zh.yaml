# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: Stage 5. Returns the pod's root cause. `events` are the pod's own, oldest first. `logs` is keyed by container name.
  zh: 阶段 5：给出 Pod 的根因。`events` 是这个 Pod 的事件，从旧到新；`logs` 以容器名为键。
- en: A root cause. `none` means healthy; `unknown` means that something is wrong and no rule explains it.
  zh: 根因。`none` 表示健康；`unknown` 表示确有异常，但现有规则解释不了。
- en: The container at fault, if there is one.
  zh: 出问题的容器，没有则不填。
- en: "The thing to fix: an image, Secret, PersistentVolumeClaim, taint, command or volume."
  zh: 需要修复的对象：镜像、Secret、PVC、污点、命令或卷。
- en: The text that supports the diagnosis, in the cluster's own words.
  zh: 诊断依据，引用集群给出的原文。
- en: Everything known about one container.
  zh: 一个容器的全部线索。
- en: The image that the pod's spec asks for.
  zh: Pod 的 spec 中指定的镜像。
- en: Events about this container or the whole pod, oldest first.
  zh: 关于这个容器或整个 Pod 的事件，从旧到新排列。
- en: The log of the container's most recent terminated run, or an empty string.
  zh: 最近一次已结束的运行留下的日志，没有则为空字符串。
- en: True for a server or a sidecar, false for a container that is meant to finish.
  zh: 常驻服务和 sidecar 为 true，执行完就该退出的容器为 false。
- en: A pod, or a controller that can't create pods.
  zh: 一个 Pod，或者一个创建不出 Pod 的控制器。
- en: "`shop/web-1` for a pod, `shop/ReplicaSet/web` for a controller."
  zh: Pod 写作 `shop/web-1`，控制器写作 `shop/ReplicaSet/web`。
- en: One problem, and everything it affects.
  zh: 一个问题，以及受它影响的所有对象。
- en: Set if two or more pods are affected and all of them are on this node.
  zh: 受影响的 Pod 至少有两个且都在同一节点上时，填该节点的名称。
- en: When the event last occurred, in milliseconds. Components record this in different fields.
  zh: 事件最近一次发生的时间，单位为毫秒。不同组件把它记在不同的字段里。
- en: The messages of the events with this reason. Takes events oldest first and returns messages newest first.
  zh: 取出指定 reason 的事件消息。传入的事件从旧到新，返回的消息从新到旧。
- en: The container named in the event's `fieldPath`, or undefined for an event about the whole pod.
  zh: 事件的 `fieldPath` 所指的容器；事件针对整个 Pod 时返回 undefined。
- en: "Formats a state, condition or event as `reason: message`, leaving out a missing part."
  zh: "把状态、condition 或事件写成 `reason: message`，缺少的部分省略。"
- en: Stage 2. Explains why a container that was started has exited or isn't ready. Returns undefined if there is no sign of a problem.
  zh: 阶段 2：分析启动过的容器为什么退出，或者为什么没有就绪。没有异常迹象时返回 undefined。
- en: Stage 6. Returns the cluster's problems, the most widespread first. `events` covers all kinds of objects, in any order.
  zh: 阶段 6：列出集群中的问题，影响面最大的排在最前。`events` 包含各类对象的事件，顺序不定。
- en: Known messages, most specific first. A capture group holds the name of the object to fix.
  zh: 已知的消息格式，越具体的越靠前。捕获组用于提取待修复对象的名称。
- en: Returns a diagnosis for the first message that matches a pattern, with that message as the evidence.
  zh: 找出第一条能匹配的消息并给出诊断，这条消息就是证据。
- en: Why an image couldn't be pulled.
  zh: 镜像拉取失败的原因。
- en: Why a container couldn't be created or started.
  zh: 容器创建或启动失败的原因。
- en: Errors in the last line of output that mean the program couldn't be executed.
  zh: 程序无法执行时，最后一行输出中的报错。
- en: Errors that a shell prints before it exits with 126 or 127.
  zh: shell 以 126 或 127 退出之前打印的内容。
- en: Why the scheduler rejected a node, in the order in which its filters run.
  zh: 调度器排除节点的原因，按过滤插件的执行顺序排列。
- en: Returns the position of the filter that reports this cause. A higher rank means that the node passed more filters.
  zh: 返回报告该原因的过滤插件的序号。数值越大，说明节点通过的过滤插件越多。
- en: Why a pod's volumes or network couldn't be set up.
  zh: Pod 的卷或网络准备失败的原因。
- en: Why a whole pod was stopped or rejected. Matches `quote(pod.status)`.
  zh: 整个 Pod 被终止或拒绝的原因，用来匹配 `quote(pod.status)`。
- en: Why a controller couldn't create a pod.
  zh: 控制器创建 Pod 失败的原因。
- en: Stage 3. Explains why the pod has no node. Returns undefined unless its `PodScheduled` condition is false.
  zh: 阶段 3：分析 Pod 为什么没有分配到节点。`PodScheduled` 不为 False 时返回 undefined。
- en: Stage 4. Explains why a pending pod's volumes or network aren't ready. `events` are oldest first. Returns undefined if no warning still applies.
  zh: 阶段 4：根据事件（从旧到新）判断 Pending 的 Pod 在准备卷或网络时卡在了哪里。没有仍然有效的警告时返回 undefined。
- en: Stage 1. Explains why the container can't start. Returns undefined if it isn't waiting, or if its waiting reason is only a symptom.
  zh: 阶段 1：判断容器为什么启动不了。容器不在等待，或者等待原因只是症状时，返回 undefined。
- en: An event from before this run explains an earlier exit.
  zh: 这次运行之前的事件，解释的是更早的某次退出。
- en: A program can print "not found" too, so only trust it along with a shell's exit code.
  zh: 程序自己也可能输出 "not found"，所以只有同时出现 shell 的退出码时才采信。
- en: Matches the control plane's taint. Newer schedulers only say `taint(s)` without naming the taint, so that matches too.
  zh: 匹配控制平面的污点。较新的调度器只说 `taint(s)`，不写出污点的名字，所以这种写法也算匹配。
- en: The kubelet only pulls images once the volumes and the sandbox are ready.
  zh: 存储卷和沙箱都就绪之后，kubelet 才会拉取镜像。
- en: Explains why the whole pod was stopped. This check comes first, because the containers' exit codes are then only a consequence.
  zh: 解释整个 Pod 为什么被停止。这项检查放在最前面，因为这时容器的退出码只是结果，不是原因。
- en: The kubelet stops the sidecars of a pod that has failed.
  zh: Pod 失败后，kubelet 会停止它的 sidecar。
- en: The kubelet reports a static pod's events under its own UID, not the mirror pod's.
  zh: kubelet 上报静态 Pod 的事件时，用的是它自己的 UID，而不是镜像 Pod 的。
