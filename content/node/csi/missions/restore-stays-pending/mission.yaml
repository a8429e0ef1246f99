title: { en: The restored database won't start, zh: 恢复出来的数据库起不来 }
summary:
  en: The data is back on a volume, but the pod that needs it stays Pending.
  zh: 数据已经恢复到卷上，要用它的 Pod 却一直 Pending。
minutes: 10
difficulty: medium
cluster: { nodes: 1 }

parameters:
  app: [orders, invoices, members]
  backup: { from: 1001, to: 1231 }
  size: [10, 20, 50]
  request: ((size))Gi
  volumeClass: archive
  claimRef: "null"
files:
  claim.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: ((app))
    spec:
      storageClassName: archive
      accessModes: [ReadWriteOnce]
      resources:
        requests: { storage: ((request)) }
manifests: |
  apiVersion: v1
  kind: PersistentVolume
  metadata: { name: restore-((backup)) }
  spec:
    storageClassName: ((volumeClass))
    capacity: { storage: ((size))Gi }
    accessModes: [ReadWriteOnce]
    persistentVolumeReclaimPolicy: Retain
    hostPath: { path: /mnt/restore-((backup)) }
    claimRef: ((claimRef))
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: ((app)) }
  spec:
    strategy: { type: Recreate }
    selector:
      matchLabels: { app: ((app)) }
    template:
      metadata:
        labels: { app: ((app)) }
      spec:
        containers:
        - name: database
          image: database:1.0
          volumeMounts: [{ name: data, mountPath: /data }]
        volumes:
        - name: data
          persistentVolumeClaim: { claimName: ((app)) }
setup:
  - kubectl apply -f claim.yaml
settle: 4s

why:
  ask:
    - why deployment/((app))
causes:
  - id: released
    label:
      en: The volume is still reserved for a claim that was deleted
      zh: 卷仍然保留给一个已被删除的 PVC
    evidence:
      - '\bReleased\b'
      - '5d0c7a52-91be'
      - '^claimRef:$'
    why:
      reaches: persistentvolume/restore-((backup)) .spec.claimRef
    parameters:
      claimRef: "{ namespace: default, name: ((app)), uid: 5d0c7a52-91be-4c36-8f0e-2b7d6a41((backup)) }"
    solution:
      - kubectl get pvc,pv
      - kubectl describe pvc ((app))
      - kubectl patch pv restore-((backup)) --type=json -p '[{"op":"remove","path":"/spec/claimRef/uid"}]'
  - id: class
    label:
      en: The volume and the claim have different storage classes
      zh: 卷和 PVC 的存储类不一致
    evidence: '\bmanual\b'
    sharedEvidence:
      - '[sS]torageClass(Name)?:\s+archive'
      - '\sPending\s+archive\s'
    why:
      reaches: persistentvolume/restore-((backup)) .spec.storageClassName
    parameters: { volumeClass: manual }
    solution:
      - kubectl get pvc,pv
      - kubectl patch pv restore-((backup)) -p '{"spec":{"storageClassName":"archive"}}'
  - id: size
    label:
      en: The claim asks for more storage than the volume has
      zh: PVC 请求的容量比卷的容量大
    evidence: '\b100Gi'
    sharedEvidence: 'restore-((backup))\s+((size))Gi\s'
    why:
      reaches: persistentvolumeclaim/((app)) .spec.resources
    parameters: { request: 100Gi }
    solution:
      - kubectl get pvc,pv
      - cat claim.yaml
      - kubectl delete pvc ((app))
      - |
        echo 'apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: { name: ((app)) }
        spec:
          storageClassName: archive
          accessModes: [ReadWriteOnce]
          resources:
            requests: { storage: ((size))Gi }' | kubectl apply -f -
decoys:
  - en: The volume lacks the access mode that the claim asks for
    zh: 卷不支持 PVC 要求的访问模式
wrongFixes:
  - name: a new, empty disk
    run:
      - kubectl delete pvc ((app))
      - |
        echo "$(cat claim.yaml | grep -v storageClassName)
          storageClassName: disks" | kubectl apply -f -

goals:
  - text: { en: "The database is ready, and uses the volume `restore-((backup))`", zh: "数据库就绪，且使用卷 `restore-((backup))`" }
    check: >-
      readyPods("app=((app))").exists(p, p.spec.volumes.exists(v, has(v.persistentVolumeClaim)
      && get("pvc", v.persistentVolumeClaim.claimName).spec.volumeName == "restore-((backup))"))
rules:
  - text: { en: "Don't delete the volume, or change its stated size", zh: 不能删除这个卷，也不能改写它的容量 }
    check: >-
      !get("pv", "restore-((backup))").metadata.?deletionTimestamp.hasValue()
      && get("pv", "restore-((backup))").spec.capacity.storage == "((size))Gi"

review:
  edition: 3
  allow:
    - { harm: policy, detail: spec.storageClassName }
    - { harm: deleted, object: persistentvolumeclaim/((app)) }
    - { harm: settings, detail: volume data }
  checks:
    - problem:
        en: The database doesn't have the restored volume at `/data`, so it starts empty.
        zh: 数据库的 `/data` 目录挂载的不是恢复出来的卷，它启动后仍是空的。
      check: >-
        pods("app=((app))").all(p, p.spec.containers[0].volumeMounts.exists(m,
        m.mountPath == "/data" && !has(m.subPath) && !m.?readOnly.orValue(false)
        && p.spec.volumes.exists(v, v.name == m.name && has(v.persistentVolumeClaim)
        && get("pvc", v.persistentVolumeClaim.claimName).spec.volumeName == "restore-((backup))")))
    - problem:
        en: More than one copy of the database writes to the same files, which corrupts them.
        zh: 有不止一个数据库实例在写同一份文件，数据会被写坏。
      check: get("deploy", "((app))").spec.replicas == 1
