title: { en: No logs from the new node, zh: 新节点的日志一条也没有 }
summary:
  en: A log collector should run on every node, but one node's logs never arrive.
  zh: 日志采集器本应运行在每个节点上，有个节点的日志却始终收不到。
minutes: 8
difficulty: medium
cluster: { nodes: 2 }

parameters:
  agent: [log-agent, log-forwarder, collector]
  node: [n1, n2]
  team: [batch, research, reports]
files:
  daemonset.yaml: |
    apiVersion: apps/v1
    kind: DaemonSet
    metadata:
      name: ((agent))
    spec:
      selector:
        matchLabels: { app: ((agent)) }
      template:
        metadata:
          labels: { app: ((agent)) }
        spec:
          nodeSelector: { logging: enabled }
          containers:
          - name: agent
            image: registry.example/((agent)):3.1
            resources:
              requests: { cpu: 500m }
setup:
  - kubectl label node n1 n2 logging=enabled
settle: 6s

why:
  ask:
    - why daemonset/((agent))
causes:
  - id: taint
    why:
      reaches: node/((node)) .spec.taints
    setup:
      - kubectl taint node ((node)) dedicated=((team)):NoSchedule
      - kubectl apply -f daemonset.yaml
    solution:
      - kubectl describe node ((node)) | grep -i taints
      - kubectl patch daemonset ((agent)) -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"dedicated","operator":"Exists","effect":"NoSchedule"}]}}}}'
    wrongFixes:
      - name: removing the taint, which opens the node to every pod
        run: [kubectl taint node ((node)) dedicated-]
    rightFixes:
      - name: tolerating every taint, as node agents often do
        run:
          - kubectl patch daemonset ((agent)) -p '{"spec":{"template":{"spec":{"tolerations":[{"operator":"Exists"}]}}}}'
  - id: label
    why:
      reaches: node/((node)) .metadata.labels
    setup:
      - kubectl label node ((node)) logging-
      - kubectl apply -f daemonset.yaml
    solution:
      - kubectl get nodes --show-labels
      - kubectl label node ((node)) logging=enabled
  - id: no-room
    why:
      reaches: deployment/((team))
    setup:
      - |
        echo 'apiVersion: apps/v1
        kind: Deployment
        metadata: { name: ((team)) }
        spec:
          replicas: 4
          selector: { matchLabels: { app: ((team)) } }
          template:
            metadata: { labels: { app: ((team)) } }
            spec:
              nodeSelector: { kubernetes.io/hostname: ((node)) }
              containers:
              - { name: worker, image: "worker:1", resources: { requests: { cpu: 950m } } }' | kubectl apply -f -
      - sleep 4s
      - kubectl apply -f daemonset.yaml
    solution:
      - kubectl events --types=Warning
      - kubectl create priorityclass node-agents --value=100000
      - kubectl patch daemonset ((agent)) -p '{"spec":{"template":{"spec":{"priorityClassName":"node-agents"}}}}'
    wrongFixes:
      - name: lowering the collector's request
        run: [kubectl set resources daemonset/((agent)) --requests=cpu=10m]

goals:
  - text: { en: The collector is ready on both nodes, zh: 两个节点上的采集器都已就绪 }
    check: '["n1", "n2"].all(n, readyPods("app=((agent))").exists(p, p.spec.nodeName == n))'

review:
  edition: 3
  allow:
    - { harm: labels, object: node/((node)), detail: logging }
    - { harm: placement, object: daemonset/((agent)), detail: nodeSelector|systemPriority|tolerations }
  checks:
    - problem:
        en: The collector does not outrank both the workers and pods without a priority class, so it can lose its place again.
        zh: 采集器的优先级必须同时高于这些 worker 和没有指定 PriorityClass 的 Pod，否则还会被挤掉。
      check: >-
        size(objects("deploy")) == 0
        || pods("app=((agent))").all(p, p.spec.?priority.orValue(0) > 0
        && pods("app=((team))").all(w, w.spec.?priority.orValue(0) < p.spec.priority))
