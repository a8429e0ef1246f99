title: { en: A correct pod stays Pending, zh: 清单没错，Pod 却一直 Pending }
summary:
  en: A pod fits its node and tolerates its taint, and isn't scheduled. The bug is in Kubernetes itself.
  zh: Pod 放得下，也容忍了污点，就是调度不上去。问题出在 Kubernetes 自己的代码里。
minutes: 15
difficulty: medium
cluster: { nodes: 2 }

parameters:
  app: [trainer, renderer, indexer]
  node: [n1, n2]
files:
  ((app)).yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: ((app))
    spec:
      replicas: 1
      selector:
        matchLabels: { app: ((app)) }
      template:
        metadata:
          labels: { app: ((app)) }
        spec:
          nodeSelector: { pool: batch }
          tolerations:
          - { key: dedicated, value: batch, effect: NoSchedule }
          containers:
          - name: app
            image: cruncher:1
            resources:
              requests: { cpu: 4 }
setup:
  - kubectl label node ((node)) pool=batch
  - kubectl taint node ((node)) dedicated=batch:NoSchedule spot:PreferNoSchedule
  - kubectl apply -f ((app)).yaml
settle: 2s

causes:
  - id: prefer
    bug: scheduler/taints-prefer-forbids
  - id: exact
    bug: scheduler/fit-exact-is-too-much
  - id: admission
    bug: admission-chain/tolerations-replaced

goals:
  - text: { en: "`((app))` has a ready pod", zh: "`((app))` 有一个就绪的 Pod" }
    check: size(readyPods("app=((app))")) >= 1
  - text: { en: The fix is in the faulty part's source, zh: 修复要落在出错组件的源码里 }
    check: edited()
rules:
  - text: { en: The pod template stays as it is, zh: 不能修改 Pod 模板 }
    check: get("deploy", "((app))").spec.template.spec == initial("deploy", "((app))").spec.template.spec
    repairable: true
  - text: { en: The node keeps its taints, zh: 不能去掉节点的污点 }
    check: initial("node", "((node))").spec.taints.all(t, t in get("node", "((node))").spec.taints)

solution:
  - kubectl describe pod -l app=((app))
  - kubectl describe node ((node))
  - deploy-the-fix
  - sleep 3
  - kubectl delete pod -l app=((app)) --wait=false

review: { edition: 3 }
