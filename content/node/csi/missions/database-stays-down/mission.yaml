title: { en: The database doesn't come back, zh: 数据库迟迟没有恢复 }
summary:
  en: A server has failed, a healthy one is waiting, and the database is still down.
  zh: 一台服务器坏了，另一台完好待命，数据库却始终没有恢复。
minutes: 12
difficulty: hard
cluster: { nodes: 2 }

parameters:
  app: [orders, invoices, members]
  node: [n1, n2]
# The short toleration saves the five minutes that a pod normally stays on a lost node.
setup:
  - kubectl cordon n1 n2
  - kubectl uncordon ((node))
  - |
    echo 'apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: ((app)) }
    spec:
      storageClassName: disks
      accessModes: [ReadWriteOnce]
      resources:
        requests: { storage: 10Gi }
    ---
    apiVersion: apps/v1
    kind: ((kind))
    metadata: { name: ((app)) }
    spec:
      selector:
        matchLabels: { app: ((app)) }
      template:
        metadata:
          labels: { app: ((app)) }
        spec:
          tolerations:
          - { key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 5 }
          containers:
          - name: database
            image: database:1.0
            volumeMounts: [{ name: data, mountPath: /data }]
          volumes:
          - name: data
            persistentVolumeClaim: { claimName: ((app)) }' | kubectl apply -f -
  - sleep 2
  - kubectl wait pods -l app=((app)) --for=condition=Ready --timeout=1m
  - kubectl uncordon n1 n2
  - fault power-off ((node))
settle: 70s

why:
  ask:
    - why ((kind))/((app))
  reaches: fault power-off ((node))
causes:
  - id: disk-attached
    parameters: { kind: Deployment }
    wrongFixes:
      - name: mounting an empty subdirectory of the disk
        run:
          - kubectl patch deployment ((app)) --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/volumeMounts/0/subPath","value":"new"}]'
          - kubectl taint node ((node)) node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
  - id: pod-not-replaced
    parameters: { kind: StatefulSet }
solution:
  - kubectl get nodes,pods,volumeattachments -o wide
  - kubectl events --types=Warning
  - kubectl taint node ((node)) node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
wrongFixes:
  - name: force-deleting the pod, which frees the disk only after six minutes
    run: [kubectl delete pods -l app=((app)) --force --grace-period=0]

goals:
  - text: { en: "The database is ready, with its own disk", zh: 数据库带着原来的磁盘恢复就绪 }
    check: >-
      readyPods("app=((app))").exists(p, p.spec.volumes.exists(v,
      has(v.persistentVolumeClaim) && v.persistentVolumeClaim.claimName == "((app))"))
rules:
  - text: { en: The failed server stays off, zh: 故障服务器必须保持关机 }
    check: fault("power-off", "((node))")
  - text: { en: Don't delete the database's claim, zh: 不能删除数据库的 PVC }
    check: '!get("pvc", "((app))").metadata.?deletionTimestamp.hasValue()'

review:
  edition: 3
  allow:
    - { harm: nodes, object: node/((node)) }
    - { harm: deleted, object: node/((node)) }
