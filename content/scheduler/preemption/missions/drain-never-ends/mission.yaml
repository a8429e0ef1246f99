title: { en: The drain never ends, zh: 节点怎么也排不空 }
summary:
  en: The maintenance window is closing, and the node still has pods on it.
  zh: 维护窗口快结束了，节点上却还有 Pod。
minutes: 10
difficulty: medium
cluster: { nodes: 2 }

parameters:
  app: [shop, billing, catalog, tickets, search]
  ticket: { from: 1200, to: 1900 }
  replicas: 3
setup:
  - kubectl cordon n2
  - |
    echo 'apiVersion: apps/v1
    kind: Deployment
    metadata: { name: ((app)) }
    spec:
      replicas: ((replicas))
      selector:
        matchLabels: { app: ((app)) }
      template:
        metadata:
          labels: { app: ((app)), tier: web }
        spec:
          containers:
          - name: server
            image: guestbook:1.0
            readinessProbe:
              httpGet: { port: 8080 }
              periodSeconds: 2' | kubectl apply -f -
  - kubectl create pdb ((app)) --selector=app=((app)) --min-available=2
  - sleep 8
  - kubectl uncordon n2
  - kubectl cordon n1

why:
  ask:
    - kubectl drain n1 --timeout=6s
    - why request drain
causes:
  - id: no-spare
    label:
      en: The Deployment asks for no more replicas than its budget requires
      zh: Deployment 设定的副本数没有超过中断预算的下限
    evidence:
      - '((app))\s+2/2\s'
      - 'Replicas:\s+2 desired'
      - '^(replicas|expectedPods): 2$'
    sharedEvidence:
      - '((app))\s+2\s+N/A\s+0\s'
      - '^(minAvailable: 2|disruptionsAllowed: 0)$'
      - 'would violate the pod.s disruption budget'
    why:
      reaches: deployment/((app)) .spec.replicas
    parameters: { replicas: 2 }
    solution:
      - kubectl drain n1 --timeout=6s
      - kubectl get pdb,deployments
      - kubectl scale deployment ((app)) --replicas=3
    wrongFixes:
      - name: deleting the pods
        run: [kubectl delete pods -l app=((app))]
      - name: lowering the budget
        run:
          - kubectl patch pdb ((app)) -p '{"spec":{"minAvailable":1}}'
          - kubectl drain n1 --timeout=30s
  - id: two-budgets
    label:
      en: Two disruption budgets select the same pods
      zh: 两个中断预算选中了同一批 Pod
    evidence:
      - 'more than one PodDisruptionBudget'
      - 'web-tier-((ticket))'
    why:
      reaches: poddisruptionbudget/web-tier-((ticket))
    setup:
      - kubectl create pdb web-tier-((ticket)) --selector=tier=web --max-unavailable=1
      - sleep 1
    solution:
      - kubectl drain n1 --timeout=6s
      - kubectl get pdb
      - kubectl delete pdb web-tier-((ticket))
  - id: nowhere-to-go
    label:
      en: An evicted pod's replacement can't be scheduled
      zh: Pod 被驱逐后，新建的 Pod 无法调度
    evidence:
      - 'untolerated taint'
      - 'finished-((ticket))'
      - '0/1\s+Pending'
      - 'PodScheduled\s+False'
      - '^reason: Unschedulable'
    why:
      reaches: node/n2 .spec.taints
    setup:
      - kubectl taint node n2 maintenance=finished-((ticket)):NoSchedule
      - kubectl drain n1 --timeout=4s || echo
    solution:
      - kubectl drain n1 --timeout=6s
      - kubectl get pdb,pods
      - kubectl events --types=Warning
      - kubectl taint node n2 maintenance-
decoys:
  - en: A finalizer keeps an evicted pod from being deleted
    zh: 被驱逐的 Pod 带有 Finalizer，一直删不掉
solution:
  - kubectl drain n1 --timeout=2m
expectedErrors: [disruption budget, PodDisruptionBudget, timed out]

goals:
  - text: { en: "`n1` is cordoned, and has no pods of `((app))`", zh: "`n1` 已封锁，上面没有 `((app))` 的 Pod" }
    check: >-
      get("node", "n1").spec.unschedulable
      && pods("app=((app))").all(p, p.spec.?nodeName.orValue("") != "n1")
  - text: { en: The next drain could evict a pod too, zh: 下一次排空也能顺利驱逐 Pod }
    check: >-
      get("pdb", "((app))").status.disruptionsAllowed >= 1
      && size(objects("pdb").filter(b, b.status.expectedPods > 0)) == 1
rules:
  - text: { en: At least two pods are always ready, zh: 任何时候都至少有两个 Pod 就绪 }
    check: size(readyPods("app=((app))")) >= 2
  - text: { en: "The budget `((app))` stays as it is", zh: "预算 `((app))` 必须保持原样" }
    check: get("pdb", "((app))").spec == initial("pdb", "((app))").spec
    repairable: true

review:
  edition: 3
  allow:
    - { harm: deleted, object: poddisruptionbudget/web-tier-.* }
    - { harm: policy, object: poddisruptionbudget/web-tier-.* }
    - { harm: nodes, object: node/n2, detail: removed .* }
  checks:
    - problem:
        en: "`n2` is still tainted from yesterday's maintenance, so other apps' pods have nowhere to go."
        zh: "`n2` 上还留着昨天维护时加的污点，其他应用的 Pod 仍然无处可去。"
      check: get("node", "n2").spec.?taints.orValue([]).all(t, t.key != "maintenance")
