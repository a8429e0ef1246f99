changes:
  - file: fit.ts
    from: if (insufficient.length === 0) return undefined;
    to: "const [shortage] = insufficient;\n    if (shortage === undefined) return undefined;"
  - file: fit.ts
    from: ...insufficient.map(({ reason }) => reason),
    to: shortage.reason,
test: |
  t.run({ cpu: 4, memory: 8 });
  t.filter({ requests: { cpu: 1, memory: 1 } }).expect([
    "Unschedulable",
    "Insufficient cpu",
    "Insufficient memory",
  ]);
debrief:
  en: "`filter` found every shortage, and reported only the first. A user lowers the CPU request, deploys again, and only then learns that memory is short too. This regression got into Kubernetes 1.17. The verdict was still right, so only a test with two failures at once can see it."
  zh: "`filter` 找出了所有不足的资源，却只报告第一项。用户调低 CPU 请求、重新部署之后，才发现内存也不够。Kubernetes 1.17 就引入过这个回归问题。过滤的结论仍然正确，所以只有让两项同时不足的测试才能发现它。"
source: https://github.com/kubernetes/kubernetes/pull/86022
