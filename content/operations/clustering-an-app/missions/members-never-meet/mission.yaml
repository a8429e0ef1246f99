title: { en: The database cluster never forms, zh: 数据库集群组建不起来 }
summary:
  en: A database with three members has been starting for a long time.
  zh: 一个三成员的数据库，启动了很久还没有就绪。
minutes: 15
difficulty: hard
cluster: { nodes: 1 }

parameters:
  app: [store, ledger, vault, index]
  service: ((app))-peers
  publish: "true"
  policyField: "podManagementPolicy: Parallel"
files:
  statefulset.yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: ((app))
    spec:
      replicas: 3
      serviceName: ((app))-peers
      selector:
        matchLabels: { app: ((app)) }
      template:
        metadata:
          labels: { app: ((app)) }
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: member
            image: busybox:1.37
            command:
            - sh
            - -c
            - |
              for i in 0 1 2; do
                peer=((app))-$i.((app))-peers.default.svc.cluster.local
                until nslookup $peer > /tmp/lookup; do echo waiting for $peer; sleep 5; done
              done
              echo found all members
              touch /tmp/ready
              while true; do sleep 600; done
            readinessProbe:
              exec: { command: [test, -f, /tmp/ready] }
              periodSeconds: 3
      ((policyField))
manifests: |
  apiVersion: v1
  kind: Service
  metadata: { name: ((service)) }
  spec:
    clusterIP: None
    publishNotReadyAddresses: ((publish))
    selector: { app: ((app)) }
    ports: [{ name: peer, port: 2380 }]
setup:
  - kubectl apply -f statefulset.yaml
settle: 12s

why:
  inconclusive: true
  ask:
    - why statefulset/((app))
causes:
  - id: one-at-a-time
    why:
      reaches: statefulset/((app)) .spec.podManagementPolicy
    parameters: { policyField: "revisionHistoryLimit: 5" }
    solution:
      - kubectl get statefulsets,pods
      - kubectl logs ((app))-0
      - kubectl delete statefulset ((app)) --cascade=orphan
      - |
        echo "$(cat statefulset.yaml)
          podManagementPolicy: Parallel" | kubectl apply -f -
  - id: not-published
    why:
      reaches: service/((service)) .spec.publishNotReadyAddresses
    parameters: { publish: "false" }
    solution:
      - kubectl logs ((app))-0
      - kubectl describe service ((service))
      - kubectl patch service ((service)) -p '{"spec":{"publishNotReadyAddresses":true}}'
    wrongFixes:
      - name: removing the readiness probe
        run:
          - kubectl patch statefulset ((app)) --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/readinessProbe"}]'
          - kubectl delete pods -l app=((app))
  - id: service-name
    why:
      reaches: statefulset/((app)) .spec.serviceName
    parameters: { service: ((app))-headless }
    solution:
      - kubectl logs ((app))-0
      - kubectl get services
      - |
        echo 'apiVersion: v1
        kind: Service
        metadata: { name: ((app))-peers }
        spec:
          clusterIP: None
          publishNotReadyAddresses: true
          selector: { app: ((app)) }
          ports: [{ name: peer, port: 2380 }]' | kubectl apply -f -

goals:
  - text: { en: All three members have found each other and are ready, zh: 三个成员彼此发现，且全部就绪 }
    check: size(readyPods("app=((app))")) == 3
rules:
  - text: { en: Don't change the members' program or readiness probe, zh: 不能修改成员的程序和就绪探针 }
    check: >-
      pods("app=((app))").all(p,
      p.spec.containers[0].command == initial("sts", "((app))").spec.template.spec.containers[0].command
      && p.spec.containers[0].readinessProbe.exec.command == ["test", "-f", "/tmp/ready"])
    repairable: true

review:
  edition: 3
  allow:
    - { harm: deleted, object: service/((service)), causes: [service-name] }
  tomorrow:
    - text: { en: "All members stop, and start again", zh: 所有成员全部停止，再重新启动 }
      run:
        - kubectl scale statefulset ((app)) --replicas=0
        - sleep 20s
        - kubectl scale statefulset ((app)) --replicas=3
        - kubectl rollout status statefulset/((app)) --timeout=90s
