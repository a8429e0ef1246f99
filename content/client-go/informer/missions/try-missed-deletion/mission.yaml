kind: try-it
title:
  en: Delete a pod while its kubelet isn't watching
  zh: 趁 kubelet 断开时删除 Pod
minutes: 3
cluster: { nodes: 1 }
setup:
  - kubectl run web --image=web:1
settle: 4s

goals:
  - text:
      en: See a container whose pod no longer exists
      zh: 看到 Pod 已不存在、容器却还在运行
    ran: crictl ps
    output: web
    check: '!found("pod", "web")'
  - text:
      en: See the kubelet notice the deletion
      zh: 看到 kubelet 发现这次删除
    ran: crictl ps
    output: '^NODE.*POD\s*(?![^])'
