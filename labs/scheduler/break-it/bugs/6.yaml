changes:
  - file: fit.ts
    from: "    const unresolvable = insufficient.some((resource) => resource.unresolvable);\n    return newStatus(\n      unresolvable ? \"UnschedulableAndUnresolvable\" : \"Unschedulable\",\n      ...insufficient.map(({ reason }) => reason),\n    );\n"
    to: "    return newStatus(\"Unschedulable\", ...insufficient.map(({ reason }) => reason));\n"
test: |
  t.filter({ requests: { cpu: 5 } }).expect(["UnschedulableAndUnresolvable", "Insufficient cpu"]);
debrief:
  en: "`filter` returned Unschedulable even for a pod that is larger than the whole node. That code says that evicting pods may help, so preemption searched for victims on nodes where the pod could never fit. Kubernetes did this until 2025. If a value is computed and never read, as `unresolvable` was, ask who should have used it."
  zh: "即使 Pod 比整个节点还大，`filter` 也返回 Unschedulable。这个状态码表示驱逐 Pod 也许有用，于是抢占会在永远放不下它的节点上白白寻找牺牲者。Kubernetes 直到 2025 年都是这样。像 `unresolvable` 这样算出来却没人读的值，要问一问本该由谁来用。"
source: https://github.com/kubernetes/kubernetes/pull/131345
