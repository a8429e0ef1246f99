kind: try-it
title:
  en: Run Mei's minimal reproduction
  zh: 运行小梅的最小复现
minutes: 3
cluster: { nodes: 2 }
setup:
  - kubectl cordon n2
  - kubectl create deployment web --image=web:1
  - kubectl create poddisruptionbudget web --selector=app=web --min-available=1
  - kubectl rollout status deployment web
  - kubectl uncordon n2
settle: 2s
expectedErrors: [timed out waiting]

goals:
  - text:
      en: Reproduce the failure
      zh: 复现故障
    ran: drain
    output: Cannot evict pod
  - text:
      en: Drain the node
      zh: 排空节点
    ran: drain
    output: drained
