apiVersion: apps/v1
kind: Deployment
metadata:
  name: grader
spec:
  selector:
    matchLabels: { app.kubernetes.io/name: reconcile, app.kubernetes.io/component: grader }
  strategy:
    # A grader that stops hands its jobs back, so an update needs no room for an extra pod.
    rollingUpdate: { maxUnavailable: 1, maxSurge: 0 }
  template:
    metadata:
      labels: { app.kubernetes.io/name: reconcile, app.kubernetes.io/component: grader }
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
            matchLabels: { app.kubernetes.io/name: reconcile, app.kubernetes.io/component: grader }
      containers:
        - name: grader
          image: reconcile
          envFrom:
            - configMapRef: { name: settings }
            - secretRef: { name: secrets }
          env:
            - { name: ROLE, value: grader }
            - { name: GRADER_SIZE, value: "2" }
          ports:
            - { name: http, containerPort: 3000 }
          resources:
            # This fits a small node. CPU has no limit, so a busy grader also uses the node's idle cores.
            requests: { cpu: 250m, memory: 768Mi }
            # With less than 2500Mi, two cores do not get two more graders for missions.
            limits: { memory: 2560Mi }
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
          readinessProbe:
            httpGet: { path: /api/readyz, port: http }
            timeoutSeconds: 5
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
      volumes:
        - { name: tmp, emptyDir: { sizeLimit: 100Mi } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: grader
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: reconcile, app.kubernetes.io/component: grader }
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: grader
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: grader }
  minReplicas: 2
  maxReplicas: 10
  metrics:
    # On a full node, a grader gets little more than its request, so the target must stay below that.
    - type: Resource
      resource:
        name: cpu
        target: { type: Utilization, averageUtilization: 70 }
