title: { en: The pod that vanishes, zh: 凭空消失的 Pod }
summary:
  en: kubectl says that the pod was created. A moment later it is gone.
  zh: kubectl 提示 Pod 已创建，转眼它却不见了。
minutes: 8
difficulty: medium
cluster: { nodes: 1 }

parameters:
  app: [orders, invoices, search, ratings, payouts]
  ticket: { from: 1100, to: 9900 }
manifests: |
  apiVersion: apps/v1
  kind: ReplicaSet
  metadata: { name: ((app)) }
  spec:
    replicas: 2
    selector: { matchLabels: { app: ((app)) } }
    template:
      metadata: { labels: { app: ((app)) } }
      spec:
        containers: [{ name: ((app)), image: "((app)):2.1" }]
settle: 4s

why:
  ask:
    - kubectl apply -f debug.yaml
    - sleep 5
    - why pod/debug-((ticket))
causes:
  - id: adopted
    why:
      reaches: pod/debug-((ticket)) .metadata.labels
    files:
      debug.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: debug-((ticket))
          labels:
            app: ((app))
            purpose: debugging
        spec:
          containers:
          - name: ((app))
            image: ((app)):2.1-debug
            env:
            - { name: TRACE_TICKET, value: "((ticket))" }
    solution:
      - kubectl apply -f debug.yaml
      - sleep 3
      - kubectl describe replicaset ((app))
      - "cat debug.yaml | grep -v 'app: ((app))' | kubectl apply -f -"
    wrongFixes:
      - name: make room in the ReplicaSet
        run: [kubectl scale replicaset ((app)) --replicas=3, kubectl apply -f debug.yaml]
    rightFixes:
      - name: with another variable in front
        run:
          - sed -e '/app. ((app))$/d' -e 's/env:/env:\n    - {"name":"DEBUG","value":"1"}/' debug.yaml | kubectl apply -f -
  - id: missing-owner
    why:
      reaches: pod/debug-((ticket)) .metadata.ownerReferences
    files:
      debug.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: debug-((ticket))
          labels:
            purpose: debugging
          ownerReferences:
          - { apiVersion: apps/v1, kind: ReplicaSet, name: ((app)), uid: 6f1c2a9e-41d7-4b53-9c0a-7e52d8b3((ticket)) }
        spec:
          containers:
          - name: ((app))
            image: ((app)):2.1-debug
            env:
            - { name: TRACE_TICKET, value: "((ticket))" }
    solution:
      - kubectl apply -f debug.yaml
      - sleep 3
      - kubectl get pods
      - kubectl get replicaset ((app)) -o jsonpath='{.metadata.uid}'
      - cat debug.yaml | grep -v ownerReferences | grep -v uid | kubectl apply -f -

goals:
  - text:
      en: The pod from `debug.yaml` stays ready for 10 seconds
      zh: "`debug.yaml` 中的 Pod 持续就绪 10 秒"
    check: >-
      readyPods("").exists(p, p.metadata.name == "debug-((ticket))"
      && image(p) == "((app)):2.1-debug" && env(p).TRACE_TICKET == "((ticket))")
    for: 10s
rules:
  - text:
      en: The production app `((app))` is not changed
      zh: 不能改动生产应用 `((app))`
    check: get("rs", "((app))").spec == initial("rs", "((app))").spec
    repairable: true

review:
  edition: 3
  checks:
    - problem:
        en: The ReplicaSet counts the debug pod as one of its own, so it has displaced a production pod.
        zh: ReplicaSet 把调试 Pod 算作了自己的副本，一个生产 Pod 因此被挤掉了。
      check: size(pods("app=((app))")) == 2 && pods("app=((app))").all(p, image(p) == "((app)):2.1")
    - problem:
        en: The debug pod names a ReplicaSet as its owner, so it will be deleted together with that ReplicaSet.
        zh: 调试 Pod 把一个 ReplicaSet 写成了属主，那个 ReplicaSet 被删除时，它也会被一起删掉。
      check: get("pod", "debug-((ticket))").metadata.?ownerReferences.orValue([]).all(o, o.kind != "ReplicaSet")
  replacePods: false
