kind: try-it
title:
  en: Edit a ConfigMap with a colleague
  zh: 和同事修改同一个 ConfigMap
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
      en: Send your copy back
      zh: 把你的副本写回去
    ran: replace
    output: Conflict
