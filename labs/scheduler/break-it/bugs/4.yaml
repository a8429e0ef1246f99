changes:
  - file: taint_toleration.ts
    from: ({ effect }) => effect !== "PreferNoSchedule",
    to: ({ effect }) => effect === "NoSchedule",
test: |
  t.taint("broken", "NoExecute");
  t.filter({}).expect(["UnschedulableAndUnresolvable", "node(s) had untolerated taint(s)"]);
debrief:
  en: "The filter considered only NoSchedule taints. A pod could be placed on a node with a NoExecute taint, which evicts it, and its replacement could land there again. Kubernetes' filter had the same gap until 2017. When code tests for one value of an enumeration, try each of the others."
  zh: "过滤时只考虑了 NoSchedule 污点。Pod 可能被放到带 NoExecute 污点的节点上，随即被驱逐，替代它的 Pod 又可能落到同一个节点。2017 年之前，Kubernetes 的过滤逻辑也有同样的遗漏。代码只判断枚举中的某一个值时，要把其余的值都试一遍。"
source: https://github.com/kubernetes/kubernetes/pull/41068
