- op: add
  path: /spec/template/spec/volumes/-
  value: { name: backups, persistentVolumeClaim: { claimName: backups } }
- op: add
  path: /spec/template/spec/containers/0/volumeMounts/-
  value: { name: backups, mountPath: /backups }
# Makes a new volume writable for the site's user.
- op: add
  path: /spec/template/spec/securityContext/fsGroup
  value: 1000
- op: add
  path: /spec/template/spec/securityContext/fsGroupChangePolicy
  value: OnRootMismatch
