kind: try-it
title:
  en: Delete the pods, and watch them come back
  zh: 删掉 Pod，看它们自己回来
minutes: 2
cluster: { nodes: 1 }
setup:
  - kubectl create deployment web --image=web:1 --replicas=3
settle: 4s

goals:
  - text:
      en: Delete the pods
      zh: 删除 Pod
    ran: delete pod
    output: deleted
  - text:
      en: See three new pods
      zh: 看到三个新的 Pod
    ran: get po
    output: '(web-[^]*){3}'
  - text:
      en: Find out who created them
      zh: 找出是谁创建了它们
    ran: event
    output: SuccessfulCreate
