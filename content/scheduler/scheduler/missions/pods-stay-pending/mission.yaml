title: { en: The team's node stays empty, zh: 专用节点一直空着 }
summary:
  en: A team has a node of its own, but its pods aren't scheduled there.
  zh: 团队有自己的专用节点，Pod 却调度不上去。
minutes: 6
difficulty: easy
cluster: { nodes: 2 }

parameters:
  app: [trainer, encoder, indexer, renderer]
  team: [research, media, search, maps]
  node: [n1, n2]
  size: [128, 256, 512]
  memory: ((size))Mi
  pool: ((team))
  effect: NoSchedule
setup:
  - kubectl label node ((node)) pool=((team))
  - kubectl taint node ((node)) dedicated=((team)):NoSchedule
  - |
    echo 'apiVersion: apps/v1
    kind: Deployment
    metadata: { name: ((app)) }
    spec:
      replicas: 2
      selector:
        matchLabels: { app: ((app)) }
      template:
        metadata:
          labels: { app: ((app)) }
        spec:
          nodeSelector: { pool: ((pool)) }
          tolerations:
          - { key: dedicated, value: ((team)), effect: ((effect)) }
          containers:
          - name: worker
            image: ((app)):1.0
            resources:
              requests: { cpu: 500m, memory: ((memory)) }' | kubectl apply -f -
settle: 3s

why:
  ask:
    - why deployment/((app))
causes:
  - id: request
    label:
      en: The pods request more of a resource than the node has
      zh: Pod 请求的资源超过了节点的容量
    evidence:
      - 'Insufficient memory'
      - '((size))Gi'
    why:
      reaches: deployment/((app)) .spec.template.spec.containers
    parameters: { memory: ((size))Gi }
    solution:
      - kubectl events --types=Warning
      - kubectl describe deployment ((app))
      - kubectl set resources deployment ((app)) --requests=memory=((size))Mi
    wrongFixes:
      - name: ten times the memory that a pod needs
        run:
          - kubectl set resources deployment ((app)) --requests=memory=((size))0Mi
    rightFixes:
      - name: a round request with some headroom
        run:
          - kubectl set resources deployment ((app)) --requests=memory=512Mi --limits=memory=1Gi
  - id: toleration
    label:
      en: The pods don't tolerate the node's taint
      zh: Pod 没有容忍节点上的污点
    evidence:
      - 'untolerated taint'
      - 'dedicated=((team)):NoExecute'
    sharedEvidence:
      - 'dedicated=((team)):NoSchedule'
      - 'effect: NoExecute$'
      - '^effect: NoSchedule$'
    why:
      reaches: deployment/((app)) .spec.template.spec.tolerations
    parameters: { effect: NoExecute }
    solution:
      - kubectl events --types=Warning
      - kubectl describe node ((node))
      - kubectl patch deployment ((app)) -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"dedicated","value":"((team))","effect":"NoSchedule"}]}}}}'
    wrongFixes:
      - name: removing the taint
        run: [kubectl taint node ((node)) dedicated-]
  - id: selector
    label:
      en: The pods' node selector matches no node
      zh: Pod 的节点选择器没有匹配到任何节点
    evidence:
      - '2 node\(s\) didn.t match'
      - '((team))-pool'
    sharedEvidence: 'pool=((team))(,|$)'
    why:
      reaches: deployment/((app)) .spec.template.spec.nodeSelector
    parameters: { pool: ((team))-pool }
    solution:
      - kubectl events --types=Warning
      - kubectl get nodes --show-labels
      - kubectl patch deployment ((app)) -p '{"spec":{"template":{"spec":{"nodeSelector":{"pool":"((team))"}}}}}'
decoys:
  - en: The node is cordoned, so it accepts no new pods
    zh: 节点被标记为不可调度，不再接收新的 Pod

goals:
  - text: { en: "Two pods are ready on `((node))`, each with a request of at least ((size))Mi", zh: "两个 Pod 在 `((node))` 上就绪，各自至少请求 ((size))Mi 内存" }
    check: >-
      size(readyPods("app=((app))").filter(p, p.spec.nodeName == "((node))"
      && quantity(p.spec.containers[0].resources.requests.memory) >= quantity("((size))Mi"))) >= 2
rules:
  - text: { en: "Don't change the node: it belongs to the platform team", zh: 不要修改节点：它归平台团队管理 }
    check: >-
      get("node", "((node))").metadata.labels.pool == "((team))"
      && get("node", "((node))").spec.taints.exists(t, t.key == "dedicated" && t.effect == "NoSchedule")
  - text: { en: The scheduler places the pods, zh: Pod 必须由调度器来安排 }
    check: objects("deploy").all(d, !has(d.spec.template.spec.nodeName))
    repairable: true

review:
  edition: 3
  needs:
    deployment/((app)): { cpu: 500m, memory: ((size))Mi }
  allow:
    - { harm: resources, detail: lowered requests.memory }
  checks:
    - problem:
        en: The pods don't select their team's pool by its label. So they are either tied to one node, or free to use nodes outside the pool.
        zh: 这些 Pod 没有按标签选择本团队的节点池，所以要么被绑死在一个节点上，要么可能跑到节点池之外。
      check: >-
        [get("deploy", "((app))").spec.template.spec].all(pod, pod.?nodeSelector.pool.orValue("") == "((team))"
        || pod.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms.all(term,
        term.matchExpressions.exists(e, e.key == "pool" && e.operator == "In" && "((team))" in e.values)))
