kind: try-it
title: { en: Follow one kubectl apply, zh: 跟踪一次 kubectl apply }
minutes: 2
cluster: { nodes: 1 }
standardFiles: true
goals:
  - text: { en: The guestbook's pods are ready, zh: 留言板的 Pod 就绪 }
    check: size(readyPods("app=guestbook")) >= 3
  - text: { en: You have seen the scheduler's event, zh: 看到调度器记录的事件 }
    ran: kubectl get (ev|events)
    output: Scheduled
