changes:
  - file: fit.ts
    from: if (request === 0 || request <= capacity - used) return;
    to: if (used + request <= capacity) return;
test: |
  t.run({ memory: 6 });
  t.allocate("memory", 4);
  t.filter({ requests: { cpu: 1 } }).expect(["Success"]);
debrief:
  en: "`check` also judged resources that the pod did not request. On an overcommitted node, even a request of 0 does not fit, so a pod was rejected for memory that it never asked for. Kubernetes had this bug until 2023. Ask whether a value that should never be negative, such as what is left, really cannot be."
  zh: "`check` 对 Pod 没有请求的资源也做了检查。在已经超配的节点上，连 0 都放不下，于是 Pod 因为自己根本没请求的内存而被拒绝。Kubernetes 直到 2023 年才修复这个 bug。剩余量这类按理不会为负的值，要想一想它是不是真的不会为负。"
source: https://github.com/kubernetes/kubernetes/pull/116408
