# Valid manifests that use many fields. samples.ts breaks them.
- apiVersion: v1
  kind: Pod
  metadata:
    name: containers
    labels: { app: shop }
    annotations: { example.com/note: hello }
  spec:
    schedulerName: idle
    automountServiceAccountToken: false
    restartPolicy: OnFailure
    terminationGracePeriodSeconds: 20
    initContainers:
      - { name: migrate, image: "migrate:2" }
      - name: proxy
        image: envoy
        restartPolicy: Always
        startupProbe: { grpc: { port: 9901 }, failureThreshold: 30 }
    containers:
      - name: shop
        image: "shop:1"
        imagePullPolicy: Never
        terminationMessagePolicy: FallbackToLogsOnError
        ports:
          - { name: http, containerPort: 8080, hostPort: 8080, protocol: TCP }
          - { name: metrics, containerPort: 9090 }
        env:
          - { name: MODE, value: test }
          - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
          - { name: CPUS, valueFrom: { resourceFieldRef: { resource: limits.cpu, divisor: 1m } } }
          - { name: COLOR, valueFrom: { configMapKeyRef: { name: settings, key: color } } }
          - { name: WORD, valueFrom: { secretKeyRef: { name: login, key: word } } }
        envFrom:
          - { prefix: SHOP_, configMapRef: { name: settings } }
          - { secretRef: { name: login } }
        resources:
          requests: { cpu: "0.25", memory: 1024Mi }
          limits: { cpu: "1", memory: 2Gi, example.com/gpu: "1" }
        resizePolicy: [{ resourceName: cpu, restartPolicy: NotRequired }]
        livenessProbe:
          httpGet: { path: /healthz, port: http, scheme: HTTPS, httpHeaders: [{ name: X-Probe, value: live }] }
          initialDelaySeconds: 5
          successThreshold: 1
          terminationGracePeriodSeconds: 5
        readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 2, timeoutSeconds: 1 }
        lifecycle:
          postStart: { exec: { command: [warm] } }
          preStop: { sleep: { seconds: 5 } }
        securityContext:
          runAsUser: 1000
          runAsGroup: 1000
          privileged: false
          allowPrivilegeEscalation: false
          procMount: Default
          seccompProfile: { type: Localhost, localhostProfile: shop.json }
          appArmorProfile: { type: RuntimeDefault }
- apiVersion: v1
  kind: Pod
  metadata: { name: volumes }
  spec:
    schedulerName: idle
    automountServiceAccountToken: false
    containers:
      - name: shop
        image: "shop:1"
        volumeMounts:
          - { name: cache, mountPath: /cache, subPath: shop, mountPropagation: None }
          - { name: settings, mountPath: /etc/shop, readOnly: true, recursiveReadOnly: Enabled }
        volumeDevices: [{ name: disk, devicePath: /dev/disk }]
    volumes:
      - { name: cache, emptyDir: { sizeLimit: 1024Mi } }
      - name: settings
        configMap: { name: settings, defaultMode: 256, items: [{ key: color, path: color, mode: 256 }] }
      - { name: login, secret: { secretName: login } }
      - { name: logs, hostPath: { path: /var/log, type: Directory } }
      - { name: disk, persistentVolumeClaim: { claimName: disk } }
      - { name: share, nfs: { server: files, path: /share } }
      - { name: keys, csi: { driver: keys.example.com } }
      - name: about
        downwardAPI: { items: [{ path: labels, fieldRef: { fieldPath: metadata.labels } }] }
      - name: all
        projected:
          sources:
            - secret: { name: login, items: [{ key: word, path: word }] }
            - serviceAccountToken: { path: token, expirationSeconds: 600 }
      - name: scratch
        ephemeral:
          volumeClaimTemplate:
            spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
- apiVersion: v1
  kind: Pod
  metadata: { name: placement }
  spec:
    schedulerName: idle
    automountServiceAccountToken: false
    containers: [{ name: shop, image: "shop:1", ports: [{ containerPort: 80, hostPort: 80 }] }]
    hostNetwork: true
    hostname: shop
    subdomain: shops
    activeDeadlineSeconds: 3600
    os: { name: linux }
    dnsPolicy: None
    dnsConfig: { nameservers: [192.0.2.1], searches: [example.com], options: [{ name: ndots }] }
    hostAliases: [{ ip: 192.0.2.2, hostnames: [db] }]
    readinessGates: [{ conditionType: example.com/ready }]
    nodeSelector: { disk: ssd }
    securityContext:
      runAsUser: 1000
      fsGroup: 2000
      fsGroupChangePolicy: Always
      supplementalGroups: [3000]
      sysctls: [{ name: kernel.shm_rmid_forced, value: "1" }]
    tolerations:
      - { key: dedicated, operator: Equal, value: shop, effect: NoSchedule }
      - { key: flaky, operator: Exists, effect: NoExecute, tolerationSeconds: 60 }
    topologySpreadConstraints:
      - maxSkew: 1
        minDomains: 2
        topologyKey: zone
        whenUnsatisfiable: DoNotSchedule
        nodeTaintsPolicy: Honor
        labelSelector: { matchLabels: { app: shop } }
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
            - matchExpressions: [{ key: zone, operator: In, values: [a] }]
              matchFields: [{ key: metadata.name, operator: NotIn, values: [n1] }]
        preferredDuringSchedulingIgnoredDuringExecution:
          - { weight: 10, preference: { matchExpressions: [{ key: cores, operator: Gt, values: ["4"] }] } }
      podAntiAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 50
            podAffinityTerm:
              topologyKey: zone
              namespaces: [default]
              labelSelector: { matchExpressions: [{ key: app, operator: Exists }] }
- apiVersion: apps/v1
  kind: Deployment
  metadata: { name: shop }
  spec:
    replicas: 0
    paused: true
    minReadySeconds: 5
    progressDeadlineSeconds: 60
    revisionHistoryLimit: 2
    strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: 0, maxUnavailable: 50% } }
    selector: { matchLabels: { app: shop } }
    template:
      metadata: { labels: { app: shop }, annotations: { note: hello } }
      spec: { restartPolicy: Always, containers: [{ name: shop, image: "shop:1" }] }
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata: { name: cart }
  spec:
    replicas: 0
    selector: { matchExpressions: [{ key: app, operator: In, values: [cart] }] }
    template:
      metadata: { labels: { app: cart } }
      spec: { containers: [{ name: cart, image: cart }] }
- apiVersion: batch/v1
  kind: Job
  metadata: { name: report }
  spec:
    suspend: true
    parallelism: 2
    completions: 4
    completionMode: Indexed
    backoffLimit: 2
    activeDeadlineSeconds: 3600
    ttlSecondsAfterFinished: 60
    template:
      spec: { restartPolicy: Never, containers: [{ name: report, image: "report:1" }] }
- apiVersion: v1
  kind: Service
  metadata: { name: shop }
  spec:
    type: ClusterIP
    selector: { app: shop }
    sessionAffinity: ClientIP
    ports:
      - { name: http, port: 80, targetPort: http, protocol: TCP }
      - { name: metrics, port: 9090, targetPort: 9090 }
- apiVersion: v1
  kind: ConfigMap
  metadata:
    name: settings
    finalizers: [example.com/keep]
    ownerReferences: [{ apiVersion: example.com/v1, kind: Shop, name: shop, uid: "1", controller: true }]
  immutable: true
  data: { color: blue }
  binaryData: { logo: AAEC }
- apiVersion: v1
  kind: Secret
  metadata: { name: login }
  type: kubernetes.io/tls
  data: { tls.crt: Y2VydA== }
  stringData: { tls.key: 密钥 }
- apiVersion: v1
  kind: Namespace
  metadata: { name: generated-shop }
  spec: { finalizers: [example.com/keep] }
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: { name: disk }
  spec:
    accessModes: [ReadWriteOnce, ReadOnlyMany]
    storageClassName: generated-none
    volumeMode: Block
    selector: { matchLabels: { disk: ssd } }
    resources: { requests: { storage: 1024Mi } }
- apiVersion: v1
  kind: PersistentVolume
  metadata: { name: generated-disk }
  spec:
    accessModes: [ReadWriteOncePod]
    capacity: { storage: 1Gi }
    storageClassName: generated-local
    persistentVolumeReclaimPolicy: Retain
    volumeMode: Filesystem
    local: { path: /mnt/disk }
    nodeAffinity:
      required: { nodeSelectorTerms: [{ matchExpressions: [{ key: zone, operator: Exists }] }] }
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: { name: generated-fast }
  provisioner: example.com/fast
  parameters: { tier: gold }
  reclaimPolicy: Retain
  volumeBindingMode: WaitForFirstConsumer
- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: { name: "shop:reader" }
  rules: [{ apiGroups: [""], resources: [pods], verbs: [get] }]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: { name: "generated:readers" }
  roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "generated:reader" }
  subjects:
    - { kind: User, name: ada, apiGroup: rbac.authorization.k8s.io }
    - { kind: ServiceAccount, name: shop, namespace: shop }
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata: { name: shop }
  spec: { minAvailable: 50%, unhealthyPodEvictionPolicy: AlwaysAllow, selector: { matchLabels: { app: none } } }
- apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata: { name: shop }
  spec:
    scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: shop }
    minReplicas: 2
    maxReplicas: 5
    metrics:
      - { type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 60 } } }
      - { type: Pods, pods: { metric: { name: requests }, target: { type: AverageValue, averageValue: "1000" } } }
    behavior:
      scaleDown:
        stabilizationWindowSeconds: 60
        selectPolicy: Min
        policies: [{ type: Pods, value: 1, periodSeconds: 60 }]
- apiVersion: scheduling.k8s.io/v1
  kind: PriorityClass
  metadata: { name: generated-high }
  value: 1000
  preemptionPolicy: Never
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: { name: lock }
  spec: { holderIdentity: ada, leaseDurationSeconds: 15, leaseTransitions: 1 }
- apiVersion: admissionregistration.k8s.io/v1
  kind: MutatingWebhookConfiguration
  metadata: { name: generated-gadgets }
  webhooks:
    - name: gadgets.example.com
      sideEffects: None
      failurePolicy: Ignore
      reinvocationPolicy: IfNeeded
      timeoutSeconds: 5
      admissionReviewVersions: [v1]
      clientConfig: { service: { namespace: generated, name: hook, path: /mutate, port: 443 } }
      rules: [{ operations: [CREATE], apiGroups: [generated.example.com], apiVersions: [v1], resources: [gadgets] }]
