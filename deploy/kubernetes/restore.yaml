# A backup is restored while web and grader are stopped, so it needs a pod of its own. See docs/scaling.md.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: restore
spec:
  replicas: 0
  selector:
    matchLabels: { app.kubernetes.io/name: reconcile, app.kubernetes.io/component: restore }
  template:
    metadata:
      labels: { app.kubernetes.io/name: reconcile, app.kubernetes.io/component: restore }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      # As process 1, sleep ignores SIGTERM.
      terminationGracePeriodSeconds: 1
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: restore
          image: reconcile
          command: [sleep, infinity]
          envFrom:
            - configMapRef: { name: settings }
            - secretRef: { name: secrets }
          resources:
            requests: { cpu: 100m, memory: 256Mi }
            limits: { memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          # The backup's secrets are written here.
          volumeMounts:
            - { name: data, mountPath: /data }
      volumes:
        - { name: data, emptyDir: { medium: Memory, sizeLimit: 1Mi } }
