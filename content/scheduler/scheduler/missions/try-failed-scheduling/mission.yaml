kind: try-it
title:
  en: Read a FailedScheduling message
  zh: 读懂一条 FailedScheduling 消息
minutes: 3
cluster: { nodes: 3 }
manifests: |
  apiVersion: v1
  kind: Pod
  metadata: { name: busy-1 }
  spec:
    nodeName: n1
    containers: [{ name: app, image: "app:1", resources: { requests: { cpu: 3 } } }]
  ---
  apiVersion: v1
  kind: Pod
  metadata: { name: busy-2 }
  spec:
    nodeName: n2
    containers: [{ name: app, image: "app:1", resources: { requests: { cpu: 3 } } }]
files:
  web.yaml: |
    apiVersion: v1
    kind: Pod
    metadata: { name: web }
    spec:
      containers: [{ name: web, image: "web:1", resources: { requests: { cpu: 2 } } }]
setup:
  - kubectl taint node n1 team=data:NoSchedule
  - kubectl cordon n3
settle: 2s

goals:
  - text:
      en: See three different reasons
      zh: 看到三个不同的原因
    ran: events
    output: untolerated taint
  - text:
      en: See the reason that the taint was hiding
      zh: 看到被污点掩盖的原因
    ran: events
    output: 2 Insufficient cpu
  - text:
      en: Get the pod scheduled
      zh: 让 Pod 调度成功
    check: 'condition(get("pod", "web"), "PodScheduled")'
