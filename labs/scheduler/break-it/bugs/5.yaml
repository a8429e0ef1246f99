changes:
  - file: fit.ts
    from: "    check(\n      missing,\n      name,\n      request,\n      requested.scalarResources.get(name) ?? 0,\n      allocatable.scalarResources.get(name) ?? 0,\n    );\n"
    to: "    const capacity = allocatable.scalarResources.get(name);\n    if (capacity === undefined) continue;\n    check(missing, name, request, requested.scalarResources.get(name) ?? 0, capacity);\n"
test: |
  t.filter({ requests: { "nvidia.com/gpu": 1 } }).expect([
    "UnschedulableAndUnresolvable",
    "Insufficient nvidia.com/gpu",
  ]);
debrief:
  en: "`fitsRequest` skipped a resource that the node did not list. A node with 0 GPUs was rejected, but one that had never heard of GPUs was accepted. Before 1.8, Kubernetes also accepted requests for vendors' resources that a node did not advertise. A missing entry and an entry of 0 are two cases, and each needs a test."
  zh: "节点没有列出某种资源时，`fitsRequest` 直接跳过了它。GPU 数量为 0 的节点会被拒绝，完全没有 GPU 这一项的节点反而能通过。1.8 之前的 Kubernetes 也会放过节点没有上报的厂商资源。“没有这一项”和“这一项为 0”是两种情况，都需要测试。"
source: https://github.com/kubernetes/kubernetes/issues/53616
