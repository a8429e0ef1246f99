kind: try-it
title:
  en: Cause a 409 Conflict
  zh: 制造一次 409 Conflict
minutes: 3
cluster: { nodes: 1 }
setup:
  - kubectl create configmap settings --from-literal=color=red
expectedErrors: [Conflict]

goals:
  - text:
      en: Change the ConfigMap after saving a copy
      zh: 保存副本之后修改 ConfigMap
    ran: patch
    output: patched
  - text:
      en: Have the stale copy refused
      zh: 看到过期的副本被拒绝
    ran: replace
    output: Conflict
