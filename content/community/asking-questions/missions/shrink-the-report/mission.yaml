title: { en: Shrink the bug report, zh: 精简一份 Bug 报告 }
summary:
  en: A report says that Services are broken, and attaches a pile of manifests. Find the one that matters.
  zh: 有人报告 Service 坏了，还附上一大堆清单。找出真正相关的那一个。
minutes: 10
difficulty: medium
cluster: { nodes: 1 }

parameters:
  issue: { from: 4100, to: 4999 }
files:
  report.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata: { name: timeouts, labels: { report: "((issue))", part: a } }
    data: { connect: "2s" }
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: audit, labels: { report: "((issue))", part: a } }
    spec:
      podSelector: { matchLabels: { tier: gold } }
      policyTypes: [Ingress]
      ingress: [{ from: [{ podSelector: { matchLabels: { role: gateway } } }] }]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: baseline, labels: { report: "((issue))", part: a } }
    spec:
      podSelector: { matchLabels: { owner: green } }
      policyTypes: [Egress]
      egress: [{ to: [{ podSelector: { matchLabels: { role: proxy } } }] }]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: compliance, labels: { report: "((issue))", part: b } }
    spec:
      podSelector: { matchLabels: { owner: blue } }
      policyTypes: [Egress]
      egress: [{ to: [{ podSelector: { matchLabels: { role: proxy } } }] }]
    ---
    apiVersion: v1
    kind: ConfigMap
    metadata: { name: features, labels: { report: "((issue))", part: b } }
    data: { cache: "on" }
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: hardening, labels: { report: "((issue))", part: b } }
    spec:
      podSelector: { matchLabels: { tier: silver } }
      policyTypes: [Ingress]
      ingress: [{ from: [{ podSelector: { matchLabels: { role: gateway } } }] }]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: legacy, labels: { report: "((issue))", part: c } }
    spec:
      podSelector: { matchLabels: { tier: bronze } }
      policyTypes: [Ingress]
      ingress: [{ from: [{ podSelector: { matchLabels: { role: gateway } } }] }]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: migration, labels: { report: "((issue))", part: c } }
    spec:
      podSelector: { matchLabels: { owner: red } }
      policyTypes: [Egress]
      egress: [{ to: [{ podSelector: { matchLabels: { role: proxy } } }] }]
    ---
    apiVersion: v1
    kind: ConfigMap
    metadata: { name: resolver, labels: { report: "((issue))", part: c } }
    data: { ndots: "2" }
    ---
    apiVersion: v1
    kind: ConfigMap
    metadata: { name: proxy, labels: { report: "((issue))", part: d } }
    data: { port: "3128" }
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: partners, labels: { report: "((issue))", part: d } }
    spec:
      podSelector: { matchLabels: { owner: yellow } }
      policyTypes: [Egress]
      egress: [{ to: [{ podSelector: { matchLabels: { role: proxy } } }] }]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: rollout, labels: { report: "((issue))", part: d } }
    spec:
      podSelector: { matchLabels: { tier: iron } }
      policyTypes: [Ingress]
      ingress: [{ from: [{ podSelector: { matchLabels: { role: gateway } } }] }]
setup:
  - kubectl run server --image=web:1.0 --labels=app=server,tier=((tier))
  - kubectl expose pod server --port=80
  - kubectl run client --image=web:1.0 --labels=app=client,owner=((owner))
  - kubectl apply -f report.yaml
settle: 4s

why:
  ask:
    - sleep 5
    - why request server
causes:
  - id: ingress
    why:
      reaches: kubectl apply -f report.yaml
    parameters: { tier: [gold, silver, bronze, iron], owner: purple }
    solution:
      - kubectl get networkpolicies | grep tier=((tier))
      - kubectl label networkpolicy $(kubectl get networkpolicies -o jsonpath='{.items[?(@.spec.podSelector.matchLabels.tier=="((tier))")].metadata.name}') keep=yes
  - id: egress
    why:
      reaches: kubectl apply -f report.yaml
    parameters: { tier: copper, owner: [green, blue, red, yellow] }
    solution:
      - kubectl get networkpolicies | grep owner=((owner))
      - kubectl label networkpolicy $(kubectl get networkpolicies -o jsonpath='{.items[?(@.spec.podSelector.matchLabels.owner=="((owner))")].metadata.name}') keep=yes
solution:
  - kubectl delete networkpolicies,configmaps -l 'report=((issue)),!keep'
  - kubectl exec client -- curl -m 2 server
expectedErrors: [timed out|resolve|exit code]

traffic:
  client: { url: server, from: app=client }
goals:
  - text:
      en: Exactly one object from `report.yaml` is left, unchanged
      zh: "`report.yaml` 中的对象只剩一个，且未被修改"
    check: >-
      size(objects("networkpolicies")) + size(objects("configmaps").filter(c, c.metadata.name != "kube-root-ca.crt")) == 1
      && objects("networkpolicies").all(n, n.spec == initial("networkpolicy", n.metadata.name).spec)
  - text:
      en: With only that object, the request still fails for 10 seconds
      zh: 只保留这个对象时，请求仍然持续失败 10 秒
    check: traffic.client.failed > 0
    for: 10s
rules:
  - text:
      en: The two pods and the Service stay as they are
      zh: 不能改动两个 Pod 和 Service
    check: >-
      ["client", "server"].all(name, size(readyPods("app=" + name)) == 1
      && get("pod", name).metadata.labels == initial("pod", name).metadata.labels)
      && get("service", "server").spec == initial("service", "server").spec
    repairable: true

wrongFixes:
  - name: keep an object that doesn't matter
    run:
      - kubectl delete networkpolicies --all
      - kubectl delete configmap timeouts features proxy

review:
  edition: 3
  allow:
    - { harm: deleted, object: (networkpolicy|configmap)/.* }
    - { harm: network }
  checks:
    - problem:
        en: The object that is left is not the cause. The request now fails for another reason.
        zh: 留下的对象并不是原因，请求现在是因为别的缘故失败的。
      check: >-
        objects("networkpolicies").exists(n, ["client", "server"].exists(name, n.spec.podSelector.matchLabels.all(key,
        get("pod", name).metadata.labels[?key].orValue("") == n.spec.podSelector.matchLabels[key])))
  replacePods: false
