# Defaults, validation, tables and field selectors. ../generated checks many more rules, without their texts.

- name: A pod gets its defaults and its QoS class
  steps:
    - request: POST /api/v1/namespaces/$NS/pods
      body:
        metadata: {name: till}
        spec:
          schedulerName: idle
          automountServiceAccountToken: false
          containers:
            - name: till
              image: registry.example.com:5000/till
              ports: [{containerPort: 80}]
              resources: {limits: {cpu: "0.1", memory: 2048Mi}}
              readinessProbe: {httpGet: {port: 80}}
      jsonpath: "{.status.qosClass} {.metadata.generation}"
      status: 201
      output: |
        Guaranteed 1
    - kubectl: get pod till -o jsonpath='{.spec}'
      output: |
        {"automountServiceAccountToken":false,"containers":[{"image":"registry.example.com:5000/till","imagePullPolicy":"Always","name":"till","ports":[{"containerPort":80,"protocol":"TCP"}],"readinessProbe":{"failureThreshold":3,"httpGet":{"path":"/","port":80,"scheme":"HTTP"},"periodSeconds":10,"successThreshold":1,"timeoutSeconds":1},"resources":{"limits":{"cpu":"100m","memory":"2Gi"},"requests":{"cpu":"100m","memory":"2Gi"}},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","enableServiceLinks":true,"preemptionPolicy":"PreemptLowerPriority","priority":0,"restartPolicy":"Always","schedulerName":"idle","securityContext":{},"serviceAccount":"default","serviceAccountName":"default","terminationGracePeriodSeconds":30,"tolerations":[{"effect":"NoExecute","key":"node.kubernetes.io/not-ready","operator":"Exists","tolerationSeconds":300},{"effect":"NoExecute","key":"node.kubernetes.io/unreachable","operator":"Exists","tolerationSeconds":300}]}
    - kubectl: get pods -o wide
      output: |
        NAME   READY   STATUS   RESTARTS   AGE   IP   NODE   NOMINATED NODE   READINESS GATES
        till   0/1   Pending   0   <age>   <none>   <none>   <none>   <none>
    - kubectl: get pods -o name --field-selector spec.restartPolicy=Always,spec.schedulerName=idle
      output: |
        pod/till
    - request: GET /api/v1/namespaces/$NS/pods?fieldSelector=spec.priority%3D0
      status: 400
      output: |
        apiVersion: v1
        code: 400
        kind: Status
        message: 'field label not supported: spec.priority'
        metadata: {}
        reason: BadRequest
        status: Failure
    - request: GET /api/v1/namespaces/$NS/configmaps?fieldSelector=data.a%3D0
      status: 400
      output: |
        apiVersion: v1
        code: 400
        kind: Status
        message: '"data.a" is not a known field selector: only "metadata.name", "metadata.namespace"'
        metadata: {}
        reason: BadRequest
        status: Failure

- name: Mistakes in a pod are reported together, in order
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: till}
      spec:
        automountServiceAccountToken: false
        restartPolicy: Sometimes
        containers:
          - name: till
            image: till:1
            imagePullPolicy: always
            ports: [{containerPort: 65536, protocol: udp}]
            env: [{name: A, value: a, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
            volumeMounts: [{name: nowhere, mountPath: /data}]
            resources: {requests: {memory: 2Gi}, limits: {memory: 1Gi}}
            readinessProbe: {exec: {command: [ls]}, tcpSocket: {port: 80}}
  steps:
    - kubectl: create -f pod.yaml
      fails: true
      output: |
        The Pod "till" is invalid:
        * spec.containers[0].ports[0].containerPort: Invalid value: 65536: must be between 1 and 65535, inclusive
        * spec.containers[0].ports[0].protocol: Unsupported value: "udp": supported values: "SCTP", "TCP", "UDP"
        * spec.containers[0].env[0].valueFrom: Invalid value: "": may not be specified when `value` is not empty
        * spec.containers[0].volumeMounts[0].name: Not found: "nowhere"
        * spec.containers[0].imagePullPolicy: Unsupported value: "always": supported values: "Always", "IfNotPresent", "Never"
        * spec.containers[0].resources.requests: Invalid value: "2Gi": must be less than or equal to memory limit of 1Gi
        * spec.containers[0].readinessProbe.tcpSocket: Forbidden: may not specify more than 1 handler type
        * spec.restartPolicy: Unsupported value: "Sometimes": supported values: "Always", "OnFailure", "Never"

- name: A container may have its own restart policy
  steps:
    - request: POST /api/v1/namespaces/$NS/pods?dryRun=All
      body: {metadata: {name: till}, spec: {containers: [{name: till, image: "till:1", restartPolicy: Always}]}}
      jsonpath: "{.metadata.name}"
      status: 201
      output: |
        till
    - request: POST /api/v1/namespaces/$NS/pods?dryRun=All
      body: {metadata: {name: till}, spec: {initContainers: [{name: init, image: "init:1", restartPolicy: Never}], containers: [{name: till, image: "till:1"}]}}
      jsonpath: "{.metadata.name}"
      status: 201
      output: |
        till

- name: Likely mistakes get a warning
  steps:
    - request: POST /api/v1/namespaces/$NS/pods?dryRun=All
      body:
        metadata: {name: till.one}
        spec:
          nodeSelector: {beta.kubernetes.io/os: linux}
          containers: [{name: till, image: "till:1", resources: {requests: {memory: 100m}}, env: [{name: A, value: a}, {name: A, value: b}]}]
      jsonpath: "{.metadata.name}"
      status: 201
      output: |
        Warning: metadata.name: this is used in the Pod's hostname, which can result in surprising behavior; a DNS label is recommended: [must not contain dots]
        Warning: spec.nodeSelector[beta.kubernetes.io/os]: deprecated since v1.14; use "kubernetes.io/os" instead
        Warning: spec.containers[0].resources.requests[memory]: fractional byte value "100m" is invalid, must be an integer
        Warning: spec.containers[0].env[1]: hides previous definition of "A", which may be dropped when using apply
        till.one

- name: Little of a pod can change
  steps:
    - request: POST /api/v1/namespaces/$NS/pods
      body: {metadata: {name: till}, spec: {schedulerName: idle, containers: [{name: till, image: "till:1"}]}}
      jsonpath: "{.metadata.name}"
      status: 201
      output: |
        till
    - kubectl: set image pod/till till=till:2
      output: |
        pod/till image updated
    - kubectl: patch pod till -p '{"spec":{"containers":[{"name":"till","command":["sh"]}]}}'
      keep: ^The Pod.*
      fails: true
      output: |
        The Pod "till" is invalid: spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)
    - kubectl: patch pod till -p '{"spec":{"containers":[{"name":"more","image":"more:1"}]}}'
      fails: true
      output: |
        The Pod "till" is invalid: spec.containers: Forbidden: pod updates may not add or remove containers
    - kubectl: debug till --image=tools:1 --container=tools --profile=general
      notInPage: The page has no debug command.
    - request: PATCH /api/v1/namespaces/$NS/pods/till/ephemeralcontainers
      headers: {content-type: application/strategic-merge-patch+json}
      body: {spec: {ephemeralContainers: [{name: shell, image: "shell:1", targetContainerName: till}]}}
      jsonpath: '{.spec.ephemeralContainers[?(@.name=="shell")].imagePullPolicy}'
      status: 200
      output: |
        IfNotPresent

- name: A pod's priority comes from its class
  steps:
    - request: POST /api/v1/namespaces/$NS/pods?dryRun=All
      body: {metadata: {name: till}, spec: {priorityClassName: system-node-critical, containers: [{name: till, image: "till:1"}]}}
      jsonpath: "{.spec.priority}"
      status: 201
      output: |
        2000001000
    - request: POST /api/v1/namespaces/$NS/pods?dryRun=All
      body: {metadata: {name: till}, spec: {priority: 7, containers: [{name: till, image: "till:1"}]}}
      keep: integer value of priority \(\d+\)
      status: 403
      output: |
        integer value of priority (7)
    - kubectl: get priorityclass system-node-critical
      keep: ^NAME.*|^\S+ +\d+ +false
      output: |
        NAME   VALUE   GLOBAL-DEFAULT   AGE   PREEMPTIONPOLICY
        system-node-critical   2000001000   false

- name: Deployments
  steps:
    - kubectl: create deployment till.one --image=till:1 --replicas=0
      output: |
        Warning: metadata.name: this is used in Pod names and hostnames, which can result in surprising behavior; a DNS label is recommended: [must not contain dots]
        deployment.apps/till.one created
    - kubectl: patch deployment till.one -p '{"spec":{"strategy":{"type":"Recreate"}}}'
      fails: true
      output: |
        The Deployment "till.one" is invalid: spec.strategy.rollingUpdate: Forbidden: may not be specified when strategy `type` is 'Recreate'
    - kubectl: patch deployment till.one --type=merge -p '{"spec":{"selector":{"matchLabels":{"tier":"front"}}}}'
      fails: true
      output: |
        The Deployment "till.one" is invalid:
        * spec.template.metadata.labels: Invalid value: {"app":"till.one"}: `selector` does not match template `labels`
        * spec.selector: Invalid value: {"matchLabels":{"app":"till.one","tier":"front"}}: field is immutable
    - kubectl: patch deployment till.one --type=json -p '[{"op":"replace","path":"/spec/minReadySeconds","value":3}]'
      output: |
        deployment.apps/till.one patched
    - kubectl: patch deployment till.one --type=json -p '[{"op":"remove","path":"/spec/paused"}]'
      fails: true
      output: |
        The request is invalid: the server rejected our request due to an error in our request
    - kubectl: patch deployment till.one -p '{"metadata":{"name":"other"}}'
      fails: true
      output: |
        Error from server (BadRequest): the name of the object (other) does not match the name on the URL (till.one)

- name: Secrets and ConfigMaps
  files:
    secret.yaml: |
      apiVersion: v1
      kind: Secret
      metadata: {name: keys}
      data: {front: b2xk, back: b2xk}
      stringData: {front: 钥匙}
    bad.yaml: |
      apiVersion: v1
      kind: Secret
      metadata: {name: half}
      type: kubernetes.io/tls
      stringData: {tls.crt: text}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: paths, labels: {a/b/c: d}, finalizers: [keep]}
      data: {etc/hosts: text}
  steps:
    - kubectl: create -f secret.yaml -o jsonpath='{.type} {.data} {.stringData}'
      output: |
        Opaque {"back":"b2xk","front":"6ZKl5YyZ"}
    - kubectl: get secrets --field-selector type=Opaque
      output: |
        NAME   TYPE   DATA   AGE
        keys   Opaque   2   <age>
    - kubectl: patch secret keys -p '{"type":"example.com/other"}'
      fails: true
      output: |
        The Secret "keys" is invalid: type: Invalid value: "example.com/other": field is immutable
    - kubectl: create -f bad.yaml
      fails: true
      output: |
        Error from server (Invalid): error when creating "bad.yaml": Secret "half" is invalid: data[tls.key]: Required value
        Error from server (Invalid): error when creating "bad.yaml": ConfigMap "paths" is invalid: [metadata.labels: Invalid value: "a/b/c": a qualified name must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',   or 'my.name',   or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]') with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName'), metadata.finalizers[0]: Invalid value: "keep": name is neither a standard finalizer name nor is it fully qualified, data[etc/hosts]: Invalid value: "etc/hosts": a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. 'key.name',   or 'KEY_NAME',   or 'key-name', regex used for validation is '[-._a-zA-Z0-9]+')]

- name: Bindings and budgets
  steps:
    - kubectl: create rolebinding till:readers --role=till:reader --user=ada --group=staff --serviceaccount=$NS:till
      output: |
        rolebinding.rbac.authorization.k8s.io/till:readers created
    - kubectl: get rolebindings -o wide
      output: |
        NAME   ROLE   AGE   USERS   GROUPS   SERVICEACCOUNTS
        till:readers   Role/till:reader   <age>   ada   staff   $NS/till
    - kubectl: patch rolebinding till:readers -p '{"roleRef":{"name":"other"}}'
      fails: true
      output: |
        The RoleBinding "till:readers" is invalid: roleRef: Invalid value: {"APIGroup":"rbac.authorization.k8s.io","Kind":"Role","Name":"other"}: cannot change roleRef
    - request: POST /apis/policy/v1/namespaces/$NS/poddisruptionbudgets
      body: {metadata: {name: till}, spec: {minAvailable: 1, maxUnavailable: 10%, selector: {matchLabels: {app: till}}}}
      keep: "Invalid value.*"
      status: 422
      output: |
        Invalid value: {"MinAvailable":1,"Selector":{"matchLabels":{"app":"till"}},"MaxUnavailable":"10%","UnhealthyPodEvictionPolicy":null}: minAvailable and maxUnavailable cannot be both set'
        Invalid value: {"MinAvailable":1,"Selector":{"matchLabels":{"app":"till"}},"MaxUnavailable":"10%","UnhealthyPodEvictionPolicy":null}: minAvailable and maxUnavailable cannot be both set'

- name: An autoscaler is served in two versions
  steps:
    - request: POST /apis/autoscaling/v1/namespaces/$NS/horizontalpodautoscalers
      body: {metadata: {name: till}, spec: {maxReplicas: 4, targetCPUUtilizationPercentage: 70, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: till}}}
      jsonpath: "{.apiVersion} {.spec.minReplicas}"
      status: 201
      output: |
        autoscaling/v1 1
    - request: PATCH /apis/autoscaling/v2/namespaces/$NS/horizontalpodautoscalers/till
      headers: {content-type: application/merge-patch+json}
      body: {spec: {behavior: {scaleDown: {stabilizationWindowSeconds: 30}}}}
      jsonpath: "{.spec.metrics}"
      status: 200
      output: |
        [{"type":"Resource","resource":{"name":"cpu","target":{"type":"Utilization","averageUtilization":70}}}]
    - request: PATCH /apis/autoscaling/v1/namespaces/$NS/horizontalpodautoscalers/till
      headers: {content-type: application/merge-patch+json}
      body: {spec: {maxReplicas: 6}}
      jsonpath: "{.spec.targetCPUUtilizationPercentage}"
      status: 200
      output: |
        70
    - kubectl: get hpa till -o jsonpath='{.spec}'
      output: |
        {"behavior":{"scaleDown":{"policies":[{"periodSeconds":15,"type":"Percent","value":100}],"selectPolicy":"Max","stabilizationWindowSeconds":30},"scaleUp":{"policies":[{"periodSeconds":15,"type":"Pods","value":4},{"periodSeconds":15,"type":"Percent","value":100}],"selectPolicy":"Max","stabilizationWindowSeconds":0}},"maxReplicas":6,"metrics":[{"resource":{"name":"cpu","target":{"averageUtilization":70,"type":"Utilization"}},"type":"Resource"}],"minReplicas":1,"scaleTargetRef":{"apiVersion":"apps/v1","kind":"Deployment","name":"till"}}
    - kubectl: get all
      output: |
        NAME   REFERENCE   TARGETS   MINPODS   MAXPODS   REPLICAS   AGE
        horizontalpodautoscaler.autoscaling/till   Deployment/till   cpu: <unknown>/70%   1   6   0   <age>

- name: An event is served in two groups
  steps:
    - request: POST /apis/events.k8s.io/v1/namespaces/$NS/events
      body:
        metadata: {name: till.1}
        eventTime: "2026-01-01T00:00:00.000000Z"
        regarding: {kind: Pod, namespace: $NS, name: till}
        type: Normal
        reason: Opened
        action: Open
        note: The till is open
        reportingController: example.com/clerk
        reportingInstance: clerk-1
      jsonpath: "{.apiVersion} {.note}"
      status: 201
      output: |
        events.k8s.io/v1 The till is open
    - request: GET /api/v1/namespaces/$NS/events?fieldSelector=involvedObject.name%3Dtill
      jsonpath: "{.items[*].message} {.items[*].reportingComponent}"
      status: 200
      output: |
        The till is open example.com/clerk
    - request: GET /apis/events.k8s.io/v1/namespaces/$NS/events?fieldSelector=regarding.name%3Dtill
      jsonpath: "{.items[*].regarding}"
      status: 200
      output: |
        {"kind":"Pod","namespace":"$NS","name":"till"}
    - kubectl: get events -o wide
      keep: TYPE.*MESSAGE|Normal.*open
      output: |
        TYPE   REASON   OBJECT   SUBOBJECT   SOURCE   MESSAGE
        Normal   Opened   pod/till   example.com/clerk, clerk-1   The till is open
    - kubectl: events
      keep: TYPE.*MESSAGE|Normal.*open
      output: |
        TYPE   REASON   OBJECT   MESSAGE
        Normal   Opened   Pod/till   The till is open
    # --for also matches the apiVersion, which this event lacks.
    - kubectl: events --for pod/till
      keep: Normal.*open

- name: An update creates a Lease
  steps:
    - request: PUT /apis/coordination.k8s.io/v1/namespaces/$NS/leases/till
      body: {metadata: {name: till}, spec: {holderIdentity: ada}}
      jsonpath: "{.spec}"
      status: 201
      output: |
        {"holderIdentity":"ada"}
    - kubectl: get leases
      output: |
        NAME   HOLDER   AGE
        till   ada   <age>

- name: Kinds that are only stored have their columns
  files:
    stored.yaml: |
      apiVersion: storage.k8s.io/v1
      kind: CSIDriver
      metadata: {name: $NS.example.com}
      spec: {podInfoOnMount: true}
      ---
      apiVersion: node.k8s.io/v1
      kind: RuntimeClass
      metadata: {name: $NS}
      handler: gvisor
  steps:
    - kubectl: create -f stored.yaml
      keep: ^\S+ created
      output: |
        csidriver.storage.k8s.io/$NS.example.com created
        runtimeclass.node.k8s.io/$NS created
    - kubectl: get csidriver $NS.example.com
      output: |
        NAME   ATTACHREQUIRED   PODINFOONMOUNT   STORAGECAPACITY   TOKENREQUESTS   REQUIRESREPUBLISH   MODES   AGE
        $NS.example.com   true   true   false   <unset>   false   Persistent   <age>
    - kubectl: get runtimeclass $NS
      output: |
        NAME   HANDLER   AGE
        $NS   gvisor   <age>
