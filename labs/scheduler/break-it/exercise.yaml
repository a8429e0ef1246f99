component: { en: the scheduler's filters, zh: 调度器的过滤插件 }
files: [taint_toleration.ts, fit.ts]
setup:
  en: Your test gets one empty node without taints. It has 4 `cpu` and 8 `memory`, and room for 3 pods. Amounts are whole numbers.
  zh: 测试从一个没有污点的空节点开始。它有 4 个单位的 `cpu` 和 8 个单位的 `memory`，最多运行 3 个 Pod。所有数量都是整数。
steps:
  - en: "`taint(key, effect)` adds a taint to the node."
    zh: "`taint(key, effect)` 给节点加一个污点。"
  - en: '`allocate(resource, amount)` sets how much the node has of `cpu`, `memory` or `"nvidia.com/gpu"`.'
    zh: '`allocate(resource, amount)` 设置节点拥有多少 `cpu`、`memory` 或 `"nvidia.com/gpu"`。'
  - en: "`run(requests)` puts a pod on the node without asking the scheduler, as `spec.nodeName` does."
    zh: "`run(requests)` 不经过调度器，直接把一个 Pod 放到节点上，效果和设置 `spec.nodeName` 一样。"
  - en: '`filter(pod)` asks `TaintToleration`, and then `Fit`, about a new pod. It returns `["Success"]`, or the first rejection''s code and reasons, such as `["Unschedulable", "Too many pods"]`. The pod has `requests`, and the keys of the taints that it `tolerates`.'
    zh: '`filter(pod)` 依次用 `TaintToleration` 和 `Fit` 检查一个新 Pod。它返回 `["Success"]`，或者第一个拒绝的状态码和原因，如 `["Unschedulable", "Too many pods"]`。Pod 的 `requests` 是它请求的资源，`tolerates` 是它容忍的污点的键。'
maxSteps: 6
example: |
  t.run({ cpu: 3 });
  t.filter({ requests: { cpu: 2 } }).expect(["Unschedulable", "Insufficient cpu"]);
