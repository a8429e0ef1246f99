kind: try-it
title:
  en: Watch a controller back off
  zh: 观察控制器的退避
minutes: 4
cluster: { nodes: 1 }
setup:
  - kubectl create quota no-pods --hard=pods=0
settle: 2s

goals:
  - text:
      en: See the retries
      zh: 看到一次次重试
    ran: journal
    output: quota
  - text:
      en: See the pod created
      zh: 看到 Pod 被创建
    ran: get po
    output: '^web-'
