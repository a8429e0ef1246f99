changes:
  - file: taint_toleration.ts
    from: if (taints === undefined) return undefined;
    to: |-
      if (taints === undefined || taints.length === 0) return undefined;
          const tolerations = pod.spec?.tolerations ?? [];
          if (tolerations.length === 0) return unresolvable("node(s) had untolerated taint(s)");
  - file: taint_toleration.ts
    from: "      pod.spec?.tolerations ?? [],\n"
    to: "      tolerations,\n"
test: |
  t.taint("old", "PreferNoSchedule");
  t.filter({}).expect(["Success"]);
debrief:
  en: "A shortcut rejected every tainted node for a pod without tolerations, before it looked at the taints' effects. So PreferNoSchedule, which is only a wish, kept ordinary pods off a node. Kubernetes fixed this in 2017. A shortcut must give the same result as the code that it skips."
  zh: "只要 Pod 没有容忍度，这条捷径就拒绝所有带污点的节点，根本不看污点的效果。于是本来只是一种偏好的 PreferNoSchedule，也把普通 Pod 挡在了节点之外。Kubernetes 在 2017 年修复了这个问题。捷径的结果必须和被它跳过的代码一致。"
source: https://github.com/kubernetes/kubernetes/pull/39601
