title: { en: A zone without a replica, zh: 有个可用区没有副本 }
summary:
  en: Three replicas should cover three zones, but they cover only two.
  zh: 三个副本本该分布在三个可用区，实际只覆盖了两个。
minutes: 12
difficulty: hard
cluster: { nodes: 3 }

parameters:
  app: [ledger, sessions, gateway, registry]
  team: [payments, identity, checkout]
  zone: [1, 2, 3]
  node: n((zone))
  region: [east, west, north]
files:
  deployment.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: ((app))
    spec:
      replicas: 3
      strategy:
        rollingUpdate: { maxSurge: 0, maxUnavailable: 1 }
      selector:
        matchLabels: { app: ((app)) }
      template:
        metadata:
          labels: { app: ((app)), team: ((team)) }
        spec:
          topologySpreadConstraints:
          - maxSkew: 1
            topologyKey: topology.kubernetes.io/zone
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: { app: ((app)) }
          containers:
          - name: server
            image: ((app)):1.0
setup:
  - kubectl label node n1 topology.kubernetes.io/zone=((region))-1
  - kubectl label node n2 topology.kubernetes.io/zone=((region))-2
  - kubectl label node n3 topology.kubernetes.io/zone=((region))-3
settle: 4s
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: reports }
  spec:
    selector:
      matchLabels: { app: reports }
    template:
      metadata:
        labels: { app: reports, team: ((team)) }
      spec:
        nodeSelector: { kubernetes.io/hostname: ((node)) }
        containers:
        - { name: reports, image: "reports:1.0" }

why:
  ask:
    - why deployment/((app))
causes:
  - id: label
    why:
      ask:
        - why $(kubectl get pods -l app=((app)) -o name | head -1) .spec.nodeName
      reaches: node/((node)) .metadata.labels
    setup:
      - kubectl label node ((node)) topology.kubernetes.io/zone-
      - kubectl apply -f deployment.yaml
    solution:
      - kubectl get pods -o wide
      - kubectl get nodes -L topology.kubernetes.io/zone
      - kubectl label node ((node)) topology.kubernetes.io/zone=((region))-((zone))
      # The ReplicaSet removes a pod from the node that has the most.
      - kubectl scale deployment ((app)) --replicas=4
      - sleep 3
      - kubectl scale deployment ((app)) --replicas=3
    wrongFixes:
      - name: restarting the pods
        run: [kubectl rollout restart deployment/((app))]
  - id: neighbor
    why:
      reaches: deployment/reports .spec.template.spec.affinity
    setup:
      - >-
        kubectl patch deployment reports -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null},"template":{"spec":{"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"topologyKey":"kubernetes.io/hostname","labelSelector":{"matchLabels":{"team":"((team))"}}}]}}}}}}'
      - sleep 6
      - kubectl apply -f deployment.yaml
    solution:
      - kubectl get pods -o wide --show-labels
      - kubectl events --types=Warning
      - kubectl get deployment reports -o jsonpath='{.spec.template.spec.affinity}'
      - >-
        kubectl patch deployment reports -p '{"spec":{"template":{"spec":{"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"topologyKey":"kubernetes.io/hostname","labelSelector":{"matchLabels":{"app":"reports"}}}]}}}}}}'
    wrongFixes:
      - name: dropping the spread constraint
        run:
          - kubectl patch deployment ((app)) -p '{"spec":{"template":{"spec":{"topologySpreadConstraints":null}}}}'

goals:
  - text: { en: "Each of the three nodes has exactly one ready replica of `((app))`", zh: "三个节点上各有且只有一个就绪的 `((app))` 副本" }
    check: >-
      size(pods("app=((app))")) == 3
      && objects("node").all(n, readyPods("app=((app))").exists(p, p.spec.nodeName == n.metadata.name))
    for: 5s
  - text: { en: "`reports` is running too", zh: "`reports` 也在运行" }
    check: size(readyPods("app=reports")) >= 1
rules:
  - text: { en: "`((app))` keeps its spread constraint, and all three nodes stay", zh: "保留 `((app))` 的拓扑分布约束和全部三个节点" }
    check: >-
      size(objects("node")) == 3
      && get("deploy", "((app))").spec.template.spec.topologySpreadConstraints.exists(c,
      c.topologyKey == "topology.kubernetes.io/zone" && c.whenUnsatisfiable == "DoNotSchedule" && c.maxSkew == 1)
    repairable: true

review:
  edition: 3
  allow:
    - { harm: labels, object: node/((node)), detail: topology.kubernetes.io/zone }
    - { harm: placement, object: deployment/reports, detail: podAntiAffinity }
  checks:
    - problem:
        en: A node's zone label is missing or wrong, so the scheduler can't keep the replicas apart.
        zh: 有节点的可用区标签缺失或不对，调度器无法保证副本分散。
      check: >-
        ["1", "2", "3"].all(i,
        get("node", "n" + i).metadata.labels[?"topology.kubernetes.io/zone"].orValue("") == "((region))-" + i)
    - problem:
        en: The spread constraint no longer counts the pods of `((app))`, so it does nothing.
        zh: 分布约束不再统计 `((app))` 的 Pod，等于没有起作用。
      check: >-
        get("deploy", "((app))").spec.template.spec.topologySpreadConstraints.exists(c,
        c.?labelSelector.matchLabels.orValue({}) == {"app": "((app))"})
