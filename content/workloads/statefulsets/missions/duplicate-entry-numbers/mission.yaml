title: { en: The ledger has duplicate numbers, zh: 账本里出现了重复的编号 }
summary:
  en: A program that must run only once looks healthy, but its entry numbers repeat.
  zh: 一个只能运行一份的程序看起来一切正常，写下的编号却在重复。
minutes: 12
difficulty: hard
cluster: { nodes: 2 }

parameters:
  app: [payments, invoices, receipts]
  node: [n1, n2]
  pod: >-
    { terminationGracePeriodSeconds: 1,
    volumes: [{ name: data, persistentVolumeClaim: { claimName: ((app)) } }],
    containers: [{ name: ledger, image: "busybox:1.37",
    volumeMounts: [{ name: data, mountPath: /data }],
    command: [sh, -c, "touch /data/log; n=$(wc -l < /data/log); while true; do n=$((n + 1)); echo entry $n >> /data/log; sleep 3; done"] }] }
setup:
  - kubectl cordon n1 n2
  - kubectl uncordon ((node))
  - |
    echo 'apiVersion: v1
    kind: PersistentVolume
    metadata: { name: ((app)) }
    spec:
      accessModes: [ReadWriteMany]
      capacity: { storage: 1Gi }
      nfs: { server: files.example, path: /((app)) }
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: ((app)) }
    spec:
      accessModes: [ReadWriteMany]
      resources: { requests: { storage: 1Gi } }
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: { name: ((app)) }
    spec:
      selector: { matchLabels: { app: ((app)) } }
      template:
        metadata: { labels: { app: ((app)) } }
        spec: ((pod))' | kubectl apply -f -
  - sleep 8s
  - kubectl uncordon n1 n2
settle: 12s

why:
  ask:
    - why statefulset/((app))
  inconclusive: true
causes:
  - id: forced-deletion
    why:
      reaches: kubectl delete pod ((app))-0 --force
    setup:
      - ssh ((node)) iptables -A OUTPUT -p tcp --dport 6443 -j DROP
      - sleep 60s
      - kubectl delete pod ((app))-0 --force
    solution:
      - kubectl get nodes,pods -o wide
      - ssh ((node)) crictl ps
      - ssh ((node)) iptables -S
      - ssh ((node)) iptables -D OUTPUT 1
    wrongFixes:
      - name: declaring the node out of service, which stops no process
        run: [kubectl taint node ((node)) node.kubernetes.io/out-of-service=nodeshutdown:NoExecute]
  - id: second-replica
    why:
      reaches: kubectl scale
    setup:
      - kubectl scale statefulset ((app)) --replicas=2
    solution:
      - kubectl get pods,pvc
      - kubectl scale statefulset ((app)) --replicas=1
    wrongFixes:
      - name: deleting the second pod, which comes back
        run: [kubectl delete pod ((app))-1]
      - name: starting a new ledger in a subdirectory
        run:
          - kubectl scale statefulset ((app)) --replicas=1
          - kubectl patch statefulset ((app)) --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/volumeMounts/0/subPath","value":"new"}]'
          - sleep 30s
  - id: old-deployment
    why:
      reaches: deployment/bookkeeper
    setup:
      - |
        echo 'apiVersion: apps/v1
        kind: Deployment
        metadata: { name: bookkeeper }
        spec:
          selector: { matchLabels: { app: bookkeeper } }
          template:
            metadata: { labels: { app: bookkeeper } }
            spec: ((pod))' | kubectl apply -f -
    solution:
      - kubectl get pods -o custom-columns=NAME:.metadata.name,CLAIM:.spec.volumes[*].persistentVolumeClaim.claimName
      - kubectl delete deployment bookkeeper
    wrongFixes:
      - name: erasing the ledger
        run:
          - kubectl delete deployment bookkeeper
          - kubectl exec ((app))-0 -- rm /data/log
          - kubectl delete pod ((app))-0
          - sleep 60s
    rightFixes:
      - name: moving the ledger away, and putting it back
        run:
          - kubectl delete deployment bookkeeper
          - kubectl exec ((app))-0 -- mv /data/log /data/old
          - sleep 30s
          - kubectl exec ((app))-0 -- sh -c 'cat /data/log >> /data/old && mv /data/old /data/log'

traffic:
  audit:
    command: >-
      kubectl exec ((app))-0 -- tail -6 /data/log
      | awk 'NR == 1 || $2 == last + 1 { good++ } { last = $2 } END { print good }'
    expect: '^\s*6$'
goals:
  - text: { en: The latest six entries keep having consecutive numbers, zh: 最新六条记录的编号始终保持连续 }
    check: traffic.audit.ok >= 5
rules:
  - text: { en: Don't change the ledger's program or its volume, zh: 不能修改账本的程序和卷 }
    check: >-
      [get("sts", "((app))").spec.template.spec].all(pod,
      pod.containers[0].command == initial("sts", "((app))").spec.template.spec.containers[0].command
      && pod.volumes[0].persistentVolumeClaim.claimName == "((app))")
    repairable: true

review:
  edition: 3
  allow:
    - { harm: availability, object: statefulset/((app)), detail: replicas, causes: [second-replica] }
    - { harm: availability, object: deployment/bookkeeper }
    - { harm: deleted, object: deployment/bookkeeper }
    - { harm: fault, detail: power-off, causes: [forced-deletion] }
    - { harm: nodes, object: node/((node)), causes: [forced-deletion] }
    - { harm: deleted, object: node/((node)), causes: [forced-deletion] }
  checks:
    - problem:
        en: Another pod can still write to the ledger's volume.
        zh: 仍有别的 Pod 可以写入账本的卷。
      check: >-
        size(pods("").filter(p, p.spec.?volumes.orValue([]).exists(v,
        v.?persistentVolumeClaim.claimName.orValue("") == "((app))"))) <= 1
