# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: The annotation that tells the agent how to parse a pod's logs.
  zh: 告诉 agent 怎样解析 Pod 日志的注解。
- en: Everything that the log agent and its informer read from a cached pod.
  zh: 日志 agent 及其 Informer 会从缓存的 Pod 中读取的全部字段。
- en: Returns the agent's current status, as a new object each time. This sends no request.
  zh: 返回 agent 的当前状态，每次都是新对象。不会发送请求。
- en: Sends one request to the API server. Returns whether it succeeded.
  zh: 向 API Server 发一个请求，返回是否成功。
- en: The next request, and how many ms to wait before sending it.
  zh: 下一个请求，以及发送前要等多少 ms。
- en: How a request ended. `closed` is a watch that reached its timeout.
  zh: 请求的结果。`closed` 表示 watch 到了超时时间，正常关闭。
- en: How many ms to wait after a failure. `now` is in ms too.
  zh: 失败之后要等多少 ms。`now` 的单位也是 ms。
- en: Exponential backoff with jitter, using the same parameters as client-go's reflector.
  zh: 带抖动的指数退避，参数取自 client-go 的 Reflector。
- en: Counts the pods that match the selector in each namespace, one page at a time.
  zh: 逐页统计各命名空间中匹配选择器的 Pod 数。
- en: Decides which request an agent sends next, and when.
  zh: 决定 agent 接下来发什么请求、什么时候发。
- en: Returns the first request after the agent starts.
  zh: agent 启动后的第一个请求。
- en: Called when the watch delivers a change or a bookmark with this version.
  zh: watch 收到带有这个版本号的变更或 bookmark 时调用。
- en: Called when a request has ended. Returns the next one.
  zh: 上一个请求结束时调用，返回下一个请求。
- en: Selects the pods whose logs the agent on this node collects.
  zh: 选出本节点的 agent 要采集日志的 Pod。
- en: Keeps the agent's status in the API server up to date, as the kubelet does for its node.
  zh: 把 agent 的状态同步到 API Server，做法与 kubelet 上报节点状态相同。
- en: Returns the `Accept` header for a list request. It must work for any resource.
  zh: list 任意资源时使用的 `Accept` 请求头。
- en: The informer's transform function. Returns the trimmed pod that the cache stores.
  zh: Informer 的 transform 函数：返回裁剪后存入缓存的 Pod。
