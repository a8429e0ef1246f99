changes:
  - file: default_toleration_seconds.ts
    from: "{ resource, subresource, object }"
    to: "{ resource, object }"
  - file: default_toleration_seconds.ts
    from: ' || subresource !== "") return;'
    to: ") return;"
test: |
  t.addDefaults("pods/status", []).expect([]);
debrief:
  en: "The plugin checked the resource, but not the subresource, so it also acted on every status update from a kubelet. Kubernetes' LimitRanger and ResourceQuota did the same until 2015, because admission could not tell `pods` from `pods/status`. Check a plugin against the requests that it should leave alone."
  zh: "插件只检查了资源，没有检查子资源，于是 kubelet 每次更新状态都会触发它。2015 年之前，准入分不清 `pods` 和 `pods/status`，Kubernetes 的 LimitRanger 和 ResourceQuota 也有同样的问题。测试插件时，别忘了那些它不该碰的请求。"
source: https://github.com/kubernetes/kubernetes/pull/10052
