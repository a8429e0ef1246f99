kind: try-it
title:
  en: Follow a volume from creation to deletion
  zh: 跟踪一个卷从创建到删除
minutes: 3
cluster: { nodes: 1 }
files:
  database.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: data }
    spec:
      storageClassName: disks
      accessModes: [ReadWriteOnce]
      resources: { requests: { storage: 10Gi } }
    ---
    apiVersion: v1
    kind: Pod
    metadata: { name: database }
    spec:
      containers:
      - name: database
        image: postgres:18
        volumeMounts: [{ name: data, mountPath: /data }]
      volumes:
      - { name: data, persistentVolumeClaim: { claimName: data } }
  second.yaml: |
    apiVersion: v1
    kind: Pod
    metadata: { name: second }
    spec:
      containers:
      - name: second
        image: postgres:18
        volumeMounts: [{ name: data, mountPath: /data }]
      volumes:
      - { name: data, persistentVolumeClaim: { claimName: data } }

goals:
  - text:
      en: See the disk attached to a node
      zh: 看到磁盘挂接到节点
    ran: get
    output: 'n1 +true'
  - text:
      en: Have the disk detached
      zh: 让磁盘从节点上分离
    check: 'size(objects("volumeattachments")) == 0'
  - text:
      en: Have the disk deleted
      zh: 让磁盘被删除
    check: 'size(objects("pv")) == 0'
