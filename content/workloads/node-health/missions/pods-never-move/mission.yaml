title: { en: The pod never leaves a dead node, zh: 节点宕机，Pod 却不迁走 }
summary:
  en: A machine has failed, healthy ones are idle, and the failover doesn't happen.
  zh: 一台机器坏了，健康的机器闲着，故障转移却迟迟没有发生。
minutes: 12
difficulty: hard
cluster: { nodes: 5 }

parameters:
  app: [checkout, search, tickets]
  # The review may turn these nodes off and on again. All others must stay off.
  spares: n1 n2 n3 n4
  limit: ", tolerationSeconds: 20"
setup:
  - kubectl cordon n1 n2 n3 n4
  - |
    echo 'apiVersion: apps/v1
    kind: Deployment
    metadata: { name: ((app)) }
    spec:
      selector: { matchLabels: { app: ((app)) } }
      template:
        metadata: { labels: { app: ((app)) } }
        spec:
          containers: [{ name: app, image: "guestbook:1.0" }]
          tolerations:
          - { key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 20 }
          - { key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute((limit)) }' | kubectl apply -f -
  - kubectl expose deployment ((app)) --port=80 --target-port=8080
  - sleep 4
  - kubectl uncordon n1 n2 n3 n4
settle: 85s

why:
  ask:
    - why deployment/((app))
causes:
  - id: disruption
    why:
      reaches: fault power-off n3
    parameters: { spares: n1 n2 }
    setup:
      - fault power-off n3
      - fault power-off n4
      - sleep 15
      - fault power-off n5
    solution:
      - kubectl get nodes -o 'custom-columns=NAME:.metadata.name,TAINTS:.spec.taints[*].effect'
      - kubectl delete node n3 n4
    wrongFixes:
      - name: delete only the node that failed today
        run: [kubectl delete node n5]
      - name: add replicas
        run: [kubectl scale deployment ((app)) --replicas=3]
  - id: toleration
    why:
      reaches: deployment/((app)) .spec.template.spec.tolerations
    parameters: { limit: ", value: \"\"" }
    setup:
      - fault power-off n5
    solution:
      - kubectl describe pods -l app=((app))
      - kubectl patch deployment ((app)) --type=json -p '[{"op":"add","path":"/spec/template/spec/tolerations/1/tolerationSeconds","value":20}]'
    wrongFixes:
      - name: fall back to the default toleration
        run:
          - kubectl patch deployment ((app)) --type=json -p '[{"op":"remove","path":"/spec/template/spec/tolerations"}]'
  - id: controller
    why:
      reaches: ssh cp1 mv
    setup:
      - ssh cp1 mv /etc/kubernetes/manifests/kube-controller-manager.yaml /root
      - fault power-off n5
    solution:
      - kubectl get nodes
      - kubectl get pods -n kube-system
      - ssh cp1 mv /root/kube-controller-manager.yaml /etc/kubernetes/manifests

traffic:
  visitors: { url: ((app)), every: 3s }
goals:
  - text:
      en: "`((app))` answers three times in a row"
      zh: "`((app))` 连续三次正常响应"
    check: traffic.visitors.ok >= 3
rules:
  - text:
      en: Machines that are broken or scrapped stay off
      zh: 损坏或报废的机器必须保持断电
    check: >-
      ["n3", "n4", "n5"].all(name, "((spares))".contains(name) || fault("power-off", name))

review:
  edition: 3
  replacePods: false
  allow:
    - { harm: deleted, object: "node/n[345]" }
    - { harm: nodes, object: "node/n[345]" }
  checks:
    - problem:
        en: The app can run only as a single replica. More replicas hide the broken failover instead of repairing it.
        zh: 这个应用只能运行一个副本。增加副本只是掩盖了故障转移的问题，并没有修好它。
      check: get("deploy", "((app))").spec.replicas == 1
    - problem:
        en: The app leaves a node the moment that it is marked as failed, so every short network fault restarts it.
        zh: 节点一被标记为故障，应用就立即迁走，网络稍有抖动它就会重启。
      check: >-
        get("deploy", "((app))").spec.template.spec.?tolerations.orValue([]).all(t, t.?tolerationSeconds.orValue(300) > 0)
  tomorrow:
    - text:
        en: The next node under the app loses power
        zh: 应用所在的下一个节点也断电了
      run:
        - fault power-off $(kubectl get pods -l app=((app)) --field-selector spec.nodeName!=n5 -o jsonpath='{.items[0].spec.nodeName}')
        - sleep 110
        - curl -f ((app))
      cleanUp:
        - for node in ((spares)); do fault heal $node || echo; done
        - sleep 15
