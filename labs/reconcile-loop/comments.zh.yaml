# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: The API server clients that the controller can use. kubectl makes the same requests.
  zh: 控制器可以向 API Server 发出的请求，与你使用 kubectl 时一样。
- en: Builds a pod from the ReplicaSet's template. The API server generates the rest of its name.
  zh: 按 ReplicaSet 的模板生成的 Pod，名字由 API Server 补全。
- en: "One pass of the loop: observe, compare, act."
  zh: 循环的一轮：观察、比较、行动。
- en: "Stage 2: carry out the plan."
  zh: 阶段 2：执行 plan。
- en: "Called for each event. It has a flaw: see stage 3."
  zh: 每个事件调用一次。它有什么问题，阶段 3 见分晓。
- en: "how many pods you want: 3"
  zh: 想要几个 Pod：3
- en: 'what you have: ["web-a", "web-b"]'
  zh: 现有的：["web-a", "web-b"]
- en: How many pods are missing?
  zh: 还缺几个 Pod？
- en: Which pods are extra? List their names.
  zh: 哪些 Pod 是多余的？列出它们的名字。
