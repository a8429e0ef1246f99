# Quotas, limits, ServiceAccounts, built-in roles, Pod Security and volume binding.

- name: A quota counts resources and objects
  files:
    quota.yaml: |
      apiVersion: v1
      kind: ResourceQuota
      metadata: {name: team}
      spec: {hard: {requests.cpu: "1", limits.memory: 1Gi, configmaps: "1", count/deployments.apps: "0", requests.storage: 1Gi}}
      ---
      apiVersion: v1
      kind: ResourceQuota
      metadata: {name: idle}
      spec: {hard: {pods: "0"}, scopes: [Terminating]}
    use.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: vague}
      spec: {containers: [{name: app, image: "app:1"}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: fits}
      spec: {containers: [{name: app, image: "app:1", resources: {requests: {cpu: 600m}, limits: {memory: 512Mi}}}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: big}
      spec: {containers: [{name: app, image: "app:1", resources: {limits: {cpu: 500m, memory: 1Gi}}}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: brief}
      spec: {containers: [{name: app, image: "app:1", resources: {limits: {cpu: 1m, memory: 1Mi}}}], activeDeadlineSeconds: 9}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: more}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: app, image: "app:1"}]}}}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}, storageClassName: $NS}
  steps:
    - kubectl: apply -f quota.yaml
      output: |
        resourcequota/team created
        resourcequota/idle created
    - kubectl: get quota -o jsonpath='{.items[*].status.used}'
      until: "pods.*\"configmaps\":\"1\""
      output: |
        {"pods":"0"} {"configmaps":"1","count/deployments.apps":"0","limits.memory":"0","requests.cpu":"0","requests.storage":"0"}
    - kubectl: create -f use.yaml
      fails: true
      output: |
        pod/fits created
        Error from server (Forbidden): error when creating "use.yaml": pods "vague" is forbidden: failed quota: team: must specify limits.memory for: app; requests.cpu for: app
        Error from server (Forbidden): error when creating "use.yaml": pods "big" is forbidden: exceeded quota: team, requested: limits.memory=1Gi,requests.cpu=500m, used: limits.memory=512Mi,requests.cpu=600m, limited: limits.memory=1Gi,requests.cpu=1
        Error from server (Forbidden): error when creating "use.yaml": pods "brief" is forbidden: exceeded quota: idle, requested: pods=1, used: pods=0, limited: pods=0
        Error from server (Forbidden): error when creating "use.yaml": configmaps "more" is forbidden: exceeded quota: team, requested: configmaps=1, used: configmaps=1, limited: configmaps=1
        Error from server (Forbidden): error when creating "use.yaml": deployments.apps "web" is forbidden: exceeded quota: team, requested: count/deployments.apps=1, used: count/deployments.apps=0, limited: count/deployments.apps=0
        Error from server (Forbidden): error when creating "use.yaml": persistentvolumeclaims "data" is forbidden: exceeded quota: team, requested: requests.storage=2Gi, used: requests.storage=0, limited: requests.storage=1Gi
    - kubectl: get quota
      output: |
        NAME   REQUEST   LIMIT   AGE
        idle   pods: 0/0   <age>
        team   configmaps: 1/1, count/deployments.apps: 0/0, requests.cpu: 600m/1, requests.storage: 0/1Gi   limits.memory: 512Mi/1Gi   <age>

- name: A LimitRange sets defaults and bounds
  files:
    range.yaml: |
      apiVersion: v1
      kind: LimitRange
      metadata: {name: sizes}
      spec: {limits: [{type: Container, min: {cpu: 100m}, max: {cpu: "1"}, default: {memory: 64Mi}, maxLimitRequestRatio: {cpu: "4"}}, {type: Pod, max: {memory: 1Gi}}, {type: PersistentVolumeClaim, max: {storage: 1Gi}}]}
    use.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: plain}
      spec: {containers: [{name: app, image: "app:1"}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: small}
      spec: {containers: [{name: app, image: "app:1", resources: {requests: {cpu: 50m}}}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: large}
      spec: {containers: [{name: app, image: "app:1", resources: {limits: {memory: 2Gi}}}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: greedy}
      spec: {containers: [{name: app, image: "app:1", resources: {requests: {cpu: "2"}}}]}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}, storageClassName: $NS}
  steps:
    - kubectl: apply -f range.yaml
      output: |
        limitrange/sizes created
    - kubectl: get limits sizes -o jsonpath='{.spec.limits[0]}'
      output: |
        {"default":{"cpu":"1","memory":"64Mi"},"defaultRequest":{"cpu":"1","memory":"64Mi"},"max":{"cpu":"1"},"maxLimitRequestRatio":{"cpu":"4"},"min":{"cpu":"100m"},"type":"Container"}
    - kubectl: create -f use.yaml
      fails: true
      output: |
        pod/plain created
        Error from server (Forbidden): error when creating "use.yaml": pods "small" is forbidden: [minimum cpu usage per Container is 100m, but request is 50m, cpu max limit to request ratio per Container is 4, but provided ratio is 20.000000]
        Error from server (Forbidden): error when creating "use.yaml": pods "large" is forbidden: maximum memory usage per Pod is 1Gi, but limit is 2Gi
        Error from server (Invalid): error when creating "use.yaml": Pod "greedy" is invalid: spec.containers[0].resources.requests: Invalid value: "2": must be less than or equal to cpu limit of 1
        Error from server (Forbidden): error when creating "use.yaml": persistentvolumeclaims "data" is forbidden: maximum storage usage per PersistentVolumeClaim is 1Gi, but request is 2Gi
    - kubectl: get pod plain -o jsonpath='{.metadata.annotations} {.spec.containers[0].resources}'
      output: |
        {"kubernetes.io/limit-ranger":"LimitRanger plugin set: cpu, memory request for container app; cpu, memory limit for container app"} {"limits":{"cpu":"1","memory":"64Mi"},"requests":{"cpu":"1","memory":"64Mi"}}
    - kubectl: get limits
      output: |
        NAME   CREATED AT
        sizes   <time>

- name: Invalid quotas and limits are refused
  files:
    bad.yaml: |
      apiVersion: v1
      kind: ResourceQuota
      metadata: {name: name}
      spec: {hard: {gpus: "1"}}
      ---
      apiVersion: v1
      kind: ResourceQuota
      metadata: {name: amount}
      spec: {hard: {pods: 1500m}}
      ---
      apiVersion: v1
      kind: ResourceQuota
      metadata: {name: scope}
      spec: {hard: {cpu: "1"}, scopes: [BestEffort]}
      ---
      apiVersion: v1
      kind: ResourceQuota
      metadata: {name: both}
      spec: {hard: {pods: "1"}, scopes: [Terminating, NotTerminating]}
      ---
      apiVersion: v1
      kind: LimitRange
      metadata: {name: order}
      spec: {limits: [{type: Container, min: {cpu: "2"}, max: {cpu: "1"}}]}
      ---
      apiVersion: v1
      kind: LimitRange
      metadata: {name: default}
      spec: {limits: [{type: Container, default: {cpu: "1"}, defaultRequest: {cpu: "2"}}]}
      ---
      apiVersion: v1
      kind: LimitRange
      metadata: {name: pod}
      spec: {limits: [{type: Pod, default: {cpu: "1"}}]}
      ---
      apiVersion: v1
      kind: LimitRange
      metadata: {name: claim}
      spec: {limits: [{type: PersistentVolumeClaim}]}
      ---
      apiVersion: v1
      kind: LimitRange
      metadata: {name: type}
      spec: {limits: [{type: Node}]}
  steps:
    - kubectl: create -f bad.yaml
      fails: true
      output: |
        Error from server (Invalid): error when creating "bad.yaml": ResourceQuota "name" is invalid: [spec.hard[gpus]: Invalid value: "gpus": must be a standard resource type or fully qualified, spec.hard[gpus]: Invalid value: "gpus": must be a standard resource for quota]
        Error from server (Invalid): error when creating "bad.yaml": ResourceQuota "amount" is invalid: spec.hard[pods]: Invalid value: "1500m": must be an integer
        Error from server (Invalid): error when creating "bad.yaml": ResourceQuota "scope" is invalid: spec.scopes: Invalid value: ["BestEffort"]: unsupported scope applied to resource
        Error from server (Invalid): error when creating "bad.yaml": ResourceQuota "both" is invalid: spec.scopes: Invalid value: ["Terminating","NotTerminating"]: conflicting scopes
        Error from server (Invalid): error when creating "bad.yaml": LimitRange "order" is invalid: [spec.limits[0].min[cpu]: Invalid value: "2": min value 2 is greater than max value 1, spec.limits[0].defaultRequest[cpu]: Invalid value: "1": min value 2 is greater than default request value 1, spec.limits[0].default[cpu]: Invalid value: "2": min value 2 is greater than default value 1]
        Error from server (Invalid): error when creating "bad.yaml": LimitRange "default" is invalid: spec.limits[0].defaultRequest[cpu]: Invalid value: "2": default request value 2 is greater than default limit value 1
        Error from server (Invalid): error when creating "bad.yaml": LimitRange "pod" is invalid: spec.limits[0].default: Forbidden: may not be specified when `type` is 'Pod'
        Error from server (Invalid): error when creating "bad.yaml": LimitRange "claim" is invalid: spec.limits[0].limits: Required value: either minimum or maximum storage value is required, but neither was provided
        Error from server (Invalid): error when creating "bad.yaml": LimitRange "type" is invalid: spec.limits[0].type: Invalid value: "Node": must be a standard limit type or fully qualified

- name: A pod gets its ServiceAccount's token and pull secrets
  files:
    a.yaml: |
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: quiet}
      automountServiceAccountToken: false
      imagePullSecrets: [{name: registry}]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: plain}
      spec: {containers: [{name: app, image: "app:1"}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: quiet}
      spec: {containers: [{name: app, image: "app:1"}], serviceAccountName: quiet}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: lost}
      spec: {containers: [{name: app, image: "app:1"}], serviceAccountName: nobody}
  steps:
    - kubectl: create -f a.yaml
      fails: true
      output: |
        serviceaccount/quiet created
        pod/plain created
        pod/quiet created
        Error from server (Forbidden): error when creating "a.yaml": pods "lost" is forbidden: error looking up service account $NS/nobody: serviceaccount "nobody" not found
    - kubectl: get pod plain -o jsonpath='{.spec.serviceAccount} {.spec.volumes} {.spec.containers[0].volumeMounts}'
      output: |
        default [{"name":"kube-api-access-<random>","projected":{"defaultMode":420,"sources":[{"serviceAccountToken":{"expirationSeconds":3607,"path":"token"}},{"configMap":{"items":[{"key":"ca.crt","path":"ca.crt"}],"name":"kube-root-ca.crt"}},{"downwardAPI":{"items":[{"fieldRef":{"apiVersion":"v1","fieldPath":"metadata.namespace"},"path":"namespace"}]}}]}}] [{"mountPath":"/var/run/secrets/kubernetes.io/serviceaccount","name":"kube-api-access-<random>","readOnly":true}]
    - request: GET /api/v1/namespaces/$NS/pods/quiet
      jsonpath: "{.spec.volumes} {.spec.imagePullSecrets}"
      status: 200
      output: |
        [{"name":"registry"}]
    - kubectl: get serviceaccounts,configmaps
      output: |
        NAME   SECRETS   AGE
        serviceaccount/default   0   <age>
        serviceaccount/quiet   0   <age>

        NAME   DATA   AGE
        configmap/kube-root-ca.crt   1   <age>
    - request: POST /api/v1/namespaces/$NS/serviceaccounts/quiet/token
      body: {spec: {}}
      jsonpath: "{.kind} {.spec.audiences} {.spec.expirationSeconds}"
      status: 201
      output: |
        TokenRequest ["https://kubernetes.default.svc"] 3600
    - request: POST /api/v1/namespaces/$NS/serviceaccounts/quiet/token
      body: {spec: {expirationSeconds: 60}}
      jsonpath: "{.status}"
      keep: "(?<=\\nmessage: ).*"
      status: 422
      output: |
        'TokenRequest.authentication.k8s.io "" is invalid: spec.expirationSeconds: Invalid value: 60: may not specify a duration less than 10 minutes'
    - request: POST /api/v1/namespaces/$NS/serviceaccounts/nobody/token
      body: {spec: {}}
      jsonpath: "{.status}"
      keep: "(?<=\\nmessage: ).*"
      status: 404
      output: |
        serviceaccounts "nobody" not found
    - request: POST /apis/authentication.k8s.io/v1/tokenreviews
      body: {spec: {token: guess}}
      jsonpath: "{.status.error}"
      status: 201
      output: |
        invalid bearer token

- name: The built-in roles aggregate, and nobody grants more than they have
  files:
    a.yaml: |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: viewer}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
      subjects: [{kind: User, name: vera}]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: owner}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: admin}
      subjects: [{kind: User, name: omar}]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: $NS, labels: {rbac.authorization.k8s.io/aggregate-to-view: "true"}}
      rules: [{apiGroups: [$NS.example.com], resources: [kites], verbs: [get]}]
    grants.yaml: |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: editor}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
      subjects: [{kind: User, name: eve}]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: root}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: User, name: eve}]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: typo}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: missing}
      subjects: [{kind: User, name: eve}]
  steps:
    - kubectl: apply -f a.yaml
      output: |
        rolebinding.rbac.authorization.k8s.io/viewer created
        rolebinding.rbac.authorization.k8s.io/owner created
        clusterrole.rbac.authorization.k8s.io/$NS created
    - request: POST /apis/authorization.k8s.io/v1/subjectaccessreviews
      body: {spec: {user: omar, resourceAttributes: {namespace: $NS, verb: get, group: $NS.example.com, resource: kites}}}
      jsonpath: "{.status.allowed} {.status.reason}"
      until: "true"
      status: 201
      output: |
        true RBAC: allowed by RoleBinding "owner/$NS" of ClusterRole "admin" to User "omar"
    - kubectl: auth can-i list deployments.apps --as vera
      output: |
        yes
    - kubectl: auth can-i get secrets --as vera
      fails: true
      output: |
        no
    - kubectl: create -f grants.yaml --as omar
      keep: ".*created|.*not currently held|.*not found"
      fails: true
      output: |
        rolebinding.rbac.authorization.k8s.io/editor created
        Error from server (Forbidden): error when creating "grants.yaml": rolebindings.rbac.authorization.k8s.io "root" is forbidden: user "omar" (groups=["system:authenticated"]) is attempting to grant RBAC permissions not currently held
        Error from server (NotFound): error when creating "grants.yaml": rolebindings.rbac.authorization.k8s.io "missing" not found
    - kubectl: auth can-i --list --as nobody
      output: |
        Resources   Non-Resource URLs   Resource Names   Verbs
        selfsubjectreviews.authentication.k8s.io   []   []   [create]
        selfsubjectaccessreviews.authorization.k8s.io   []   []   [create]
        selfsubjectrulesreviews.authorization.k8s.io   []   []   [create]
                                                        [/api/*]   []   [get]
                                                        [/api]   []   [get]
                                                        [/apis/*]   []   [get]
                                                        [/apis]   []   [get]
                                                        [/healthz]   []   [get]
                                                        [/healthz]   []   [get]
                                                        [/livez]   []   [get]
                                                        [/livez]   []   [get]
                                                        [/openapi/*]   []   [get]
                                                        [/openapi]   []   [get]
                                                        [/readyz]   []   [get]
                                                        [/readyz]   []   [get]
                                                        [/version/]   []   [get]
                                                        [/version/]   []   [get]
                                                        [/version]   []   [get]
                                                        [/version]   []   [get]

- name: Pod Security enforces and warns
  files:
    old.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: old}
      spec: {containers: [{name: app, image: "app:1"}], hostPID: true}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: older}
      spec: {containers: [{name: app, image: "app:1"}], hostPID: true}
    host.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: host}
      spec: {containers: [{name: app, image: "app:1", ports: [{containerPort: 80, hostPort: 80}], livenessProbe: {tcpSocket: {host: db, port: 1}}, securityContext: {privileged: true, capabilities: {add: [NET_ADMIN, CHOWN]}, appArmorProfile: {type: Unconfined}}}], hostNetwork: true, volumes: [{name: root, hostPath: {path: /}}], securityContext: {runAsUser: 0, runAsNonRoot: false, seccompProfile: {type: Unconfined}, seLinuxOptions: {type: spc_t, user: u, role: r}, sysctls: [{name: kernel.msgmax, value: "1"}]}}
    rest.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: plain}
      spec: {containers: [{name: app, image: "app:1"}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: app, image: "app:1"}]}}, replicas: 0}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: strict}
      spec: {containers: [{name: app, image: "app:1", securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}], securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}}
  steps:
    - kubectl: create -f old.yaml
      output: |
        pod/old created
        pod/older created
    - kubectl: label namespace $NS pod-security.kubernetes.io/enforce=strict pod-security.kubernetes.io/warn-version=1.30
      fails: true
      output: |
        The Namespace "$NS" is invalid:
        * metadata.labels[pod-security.kubernetes.io/enforce]: Invalid value: "strict": must be one of privileged, baseline, restricted
        * metadata.labels[pod-security.kubernetes.io/warn-version]: Invalid value: "1.30": must be "latest" or "v1.x"
    - kubectl: label namespace $NS pod-security.kubernetes.io/enforce=baseline
      output: |
        Warning: existing pods in namespace "$NS" violate the new PodSecurity enforce level "baseline:latest"
        Warning: old (and 1 other pod): host namespaces
        namespace/$NS labeled
    - kubectl: create -f host.yaml
      fails: true
      output: |
        Error from server (Forbidden): error when creating "host.yaml": pods "host" is forbidden: violates PodSecurity "baseline:latest": forbidden AppArmor profile (container "app" must not set AppArmor profile type to "Unconfined"), non-default capabilities (container "app" must not include "NET_ADMIN" in securityContext.capabilities.add), host namespaces (hostNetwork=true), hostPath volumes (volume "root"), hostPort (container "app" uses hostPort 80), probe or lifecycle host (container "app" uses probe or lifecycle host "db"), privileged (container "app" must not set securityContext.privileged=true), seLinuxOptions (pod set forbidden securityContext.seLinuxOptions: type "spc_t"; user may not be set; role may not be set), seccompProfile (pod must not set securityContext.seccompProfile.type to "Unconfined"), forbidden sysctls (kernel.msgmax)
    - kubectl: label namespace $NS --overwrite pod-security.kubernetes.io/enforce=restricted pod-security.kubernetes.io/enforce-version=v1.30
      output: |
        Warning: existing pods in namespace "$NS" violate the new PodSecurity enforce level "restricted:v1.30"
        Warning: old (and 1 other pod): host namespaces, allowPrivilegeEscalation != false, unrestricted capabilities, runAsNonRoot != true, seccompProfile
        namespace/$NS labeled
    - kubectl: create -f host.yaml
      fails: true
      output: |
        Error from server (Forbidden): error when creating "host.yaml": pods "host" is forbidden: violates PodSecurity "restricted:v1.30": forbidden AppArmor profile (container "app" must not set AppArmor profile type to "Unconfined"), host namespaces (hostNetwork=true), hostPort (container "app" uses hostPort 80), privileged (container "app" must not set securityContext.privileged=true), seLinuxOptions (pod set forbidden securityContext.seLinuxOptions: type "spc_t"; user may not be set; role may not be set), forbidden sysctls (kernel.msgmax), allowPrivilegeEscalation != false (container "app" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "app" must set securityContext.capabilities.drop=["ALL"]; container "app" must not include "CHOWN", "NET_ADMIN" in securityContext.capabilities.add), restricted volume types (volume "root" uses restricted volume type "hostPath"), runAsNonRoot != true (pod must not set securityContext.runAsNonRoot=false), runAsUser=0 (pod must not set runAsUser=0), seccompProfile (pod must not set securityContext.seccompProfile.type to "Unconfined")
    - kubectl: create -f rest.yaml
      fails: true
      output: |
        Warning: would violate PodSecurity "restricted:v1.30": allowPrivilegeEscalation != false (container "app" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "app" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or container "app" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container "app" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")
        deployment.apps/web created
        pod/strict created
        Error from server (Forbidden): error when creating "rest.yaml": pods "plain" is forbidden: violates PodSecurity "restricted:v1.30": allowPrivilegeEscalation != false (container "app" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "app" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or container "app" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container "app" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")

- name: The older annotation names the class of a claim or a volume
  files:
    older.yaml: |
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: $NS, annotations: {volume.beta.kubernetes.io/storage-class: $NS}}
      spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], storageClassName: other, hostPath: {path: /data}}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: older, annotations: {volume.beta.kubernetes.io/storage-class: $NS}}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  steps:
    - kubectl: create -f older.yaml
      output: |
        Warning: metadata.annotations[volume.beta.kubernetes.io/storage-class]: deprecated since v1.8; use "storageClassName" attribute instead
        persistentvolume/$NS created
        persistentvolumeclaim/older created
    - kubectl: get pvc older
      until: Bound
      output: |
        NAME   STATUS   VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS   VOLUMEATTRIBUTESCLASS   AGE
        older   Bound   $NS   1Gi   RWO   $NS   <unset>   <age>
    - kubectl: get pv $NS
      output: |
        NAME   CAPACITY   ACCESS MODES   RECLAIM POLICY   STATUS   CLAIM   STORAGECLASS   VOLUMEATTRIBUTESCLASS   REASON   AGE
        $NS   1Gi   RWO   Retain   Bound   $NS/older   $NS   <unset>   <age>
    - kubectl: annotate pvc older volume.beta.kubernetes.io/storage-class=other --overwrite
      fails: true
      output: |
        The PersistentVolumeClaim "older" is invalid: metadata.annotations.volume.beta.kubernetes.io/storage-class: Invalid value: "other": field is immutable
    - kubectl: >-
        patch pvc older -p '{"spec":{"storageClassName":"$NS"}}'
      output: |
        Warning: metadata.annotations[volume.beta.kubernetes.io/storage-class]: deprecated since v1.8; use "storageClassName" attribute instead
        persistentvolumeclaim/older patched
    - kubectl: label pv $NS checked=yes
      output: |
        Warning: metadata.annotations[volume.beta.kubernetes.io/storage-class]: deprecated since v1.8; use "storageClassName" attribute instead
        persistentvolume/$NS labeled

- name: A claim binds to the smallest volume that fits, and releases it
  files:
    volumes.yaml: |
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: $NS-a}
      spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], storageClassName: $NS, hostPath: {path: /data}}
      ---
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: $NS-b}
      spec: {capacity: {storage: 9Gi}, accessModes: [ReadWriteOnce], storageClassName: $NS, hostPath: {path: /data}}
      ---
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: $NS-c}
      spec: {capacity: {storage: 3Gi}, accessModes: [ReadWriteOnce], storageClassName: $NS, hostPath: {path: /data}}
      ---
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: $NS-d}
      spec: {capacity: {storage: 2Gi}, accessModes: [ReadOnlyMany], storageClassName: $NS, hostPath: {path: /data}}
      ---
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: $NS-e}
      spec: {capacity: {storage: 2Gi}, accessModes: [ReadWriteOnce], storageClassName: $NS, hostPath: {path: /data}, claimRef: {namespace: $NS, name: reserved}}
    claims.yaml: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: best}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}, storageClassName: $NS}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: named}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: $NS, volumeName: $NS-b}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: picky}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: $NS, selector: {matchLabels: {tier: gold}}}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: reserved}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: $NS}
  steps:
    - kubectl: create -f volumes.yaml
      output: |
        persistentvolume/$NS-a created
        persistentvolume/$NS-b created
        persistentvolume/$NS-c created
        persistentvolume/$NS-d created
        persistentvolume/$NS-e created
    - request: GET /api/v1/persistentvolumes/$NS-e
      jsonpath: "{.status.phase} {.metadata.finalizers}"
      until: Available
      status: 200
      output: |
        Available ["kubernetes.io/pv-protection"]
    - kubectl: create -f claims.yaml
      output: |
        persistentvolumeclaim/best created
        persistentvolumeclaim/named created
        persistentvolumeclaim/picky created
        persistentvolumeclaim/reserved created
    - kubectl: get pvc
      until: "Bound[^]*Bound[^]*Bound"
      output: |
        NAME   STATUS   VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS   VOLUMEATTRIBUTESCLASS   AGE
        best   Bound   $NS-c   3Gi   RWO   $NS   <unset>   <age>
        named   Bound   $NS-b   9Gi   RWO   $NS   <unset>   <age>
        picky   Pending   $NS   <unset>   <age>
        reserved   Bound   $NS-e   2Gi   RWO   $NS   <unset>   <age>
    - kubectl: get pvc best -o jsonpath='{.metadata.annotations} {.status}'
      output: |
        {"pv.kubernetes.io/bind-completed":"yes","pv.kubernetes.io/bound-by-controller":"yes"} {"accessModes":["ReadWriteOnce"],"capacity":{"storage":"3Gi"},"phase":"Bound"}
    - kubectl: delete pvc best
      output: |
        persistentvolumeclaim "best" deleted from $NS namespace
    - request: GET /api/v1/persistentvolumes/$NS-c
      jsonpath: "{.status.phase} {.spec.claimRef.name}"
      until: Released
      status: 200
      output: |
        Released best
    - request: PATCH /api/v1/persistentvolumes/$NS-c
      headers: {content-type: "application/merge-patch+json"}
      body: {spec: {claimRef: null}}
      jsonpath: "{.metadata.name}"
      status: 200
      output: |
        $NS-c
    - request: GET /api/v1/persistentvolumes/$NS-c
      jsonpath: "{.status.phase}"
      until: Available
      status: 200
      output: |
        Available
