changes:
  - file: default_toleration_seconds.ts
    from: if (added.length > 0) spec.tolerations = [...own, ...added];
    to: "const widest = own.find(({ key, effect }) => !key && !effect);\n    spec.tolerations = widest ? [widest] : [...own, ...added];"
test: |
  t.addDefaults("pods", [{}, { key: "gpu" }]).expect(["", "gpu"]);
debrief:
  en: "If a pod tolerated everything, the plugin removed its other tolerations as redundant. But an update may only add tolerations, so validation would then reject updates of such a pod. Kubernetes' PodTolerationRestriction was reported for merging tolerations in this way. A plugin that adds defaults must leave the user's values alone."
  zh: "如果 Pod 容忍一切污点，插件就把它的其他容忍度当作多余的删掉了。可更新 Pod 时只允许增加容忍度，所以这种 Pod 的更新会被校验拒绝。Kubernetes 的 PodTolerationRestriction 就曾因这样合并容忍度而被报告过问题。补默认值的插件不应改动用户自己写的值。"
source: https://github.com/kubernetes/kubernetes/pull/97850
