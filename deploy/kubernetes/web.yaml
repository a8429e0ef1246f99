apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  selector:
    matchLabels: { app.kubernetes.io/name: reconcile, app.kubernetes.io/component: web }
  strategy:
    rollingUpdate: { maxUnavailable: 0, maxSurge: 1 }
  template:
    metadata:
      labels: { app.kubernetes.io/name: reconcile, app.kubernetes.io/component: web }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app.kubernetes.io/name: reconcile, app.kubernetes.io/component: web }
      containers:
        - name: web
          image: reconcile
          envFrom:
            - configMapRef: { name: settings }
            - secretRef: { name: secrets }
          env:
            - { name: ROLE, value: web }
            - { name: WEB_PROCESSES, value: "1" }
          ports:
            - { name: http, containerPort: 3000 }
          resources:
            # An update has to fit a node with two cores, beside the cluster's own pods. CPU has no limit.
            requests: { cpu: 100m, memory: 512Mi }
            limits: { memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          # Ten minutes, so that a long migration is not killed halfway.
          startupProbe:
            httpGet: { path: /api/healthz, port: http }
            periodSeconds: 2
            failureThreshold: 300
          livenessProbe:
            httpGet: { path: /api/healthz, port: http }
            timeoutSeconds: 5
          # Not /api/readyz: that fails on every pod at once while the database is down, and lessons need none.
          readinessProbe:
            httpGet: { path: /api/healthz, port: http }
            timeoutSeconds: 5
          # Keeps serving until the ingress has dropped this pod.
          lifecycle:
            preStop:
              sleep: { seconds: 5 }
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
      volumes:
        - { name: tmp, emptyDir: { sizeLimit: 100Mi } }
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector: { app.kubernetes.io/name: reconcile, app.kubernetes.io/component: web }
  ports:
    - { name: http, port: 80, targetPort: http }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: web
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: reconcile, app.kubernetes.io/component: web }
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: web
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }
  minReplicas: 2
  maxReplicas: 10
  metrics:
    # Not a share of the small request, or a few visitors would fill the node with web pods.
    - type: Resource
      resource:
        name: cpu
        target: { type: AverageValue, averageValue: 250m }
