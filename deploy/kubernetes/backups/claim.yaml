apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: backups
spec:
  # Any web pod may make or serve a backup. Add a storageClassName if your default class can't be shared between nodes.
  accessModes: [ReadWriteMany]
  resources:
    requests: { storage: 10Gi }
