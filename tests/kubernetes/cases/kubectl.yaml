# What kubectl itself does: the objects it generates, its output and its errors.

- name: Manifests are read in kubectl's dialect of YAML
  files:
    dialect.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: dialect
        labels: &shared {team: shop, tier: web}
      # No server sees these.
      numbers: [0644, 0o17, 0x1F, 0b101, 1_000, 089, 1e3, -.5, +7, 1.10]
      booleans: [yes, No, ON, off, y, N, True]
      strings: [2026-01-02, 12:30, 1.2.3, yEs, 0x, "yes", !!str 12, 1e, =]
      nothing: [~, null, Null]
      keys: {on: 1, 010: 2, twice: 1, twice: 2}
      merged: {tier: above, <<: [*shared, {team: second, zone: a}], zone: below}
    number-label.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a, labels: {version: 2}}
    no-kind.yaml: |
      apiVersion: v1
      metadata: {name: a}
  steps:
    - kubectl: create -f dialect.yaml --dry-run=client --validate=false -o jsonpath='{.numbers}{"\n"}{.booleans}{"\n"}{.strings}{"\n"}{.nothing}{"\n"}{.keys}{"\n"}{.merged}'
      output: |
        [420,15,31,5,1000,89,1000,-0.5,7,1.1]
        [true,false,true,false,true,false,true]
        ["2026-01-02","12:30","1.2.3","yEs","0x","yes","12","1e","="]
        [null,null,null]
        {"8":2,"true":1,"twice":2}
        {"team":"shop","tier":"web","zone":"below"}
    - kubectl: create -f number-label.yaml
      fails: true
      output: |
        error: unable to decode "number-label.yaml": json: cannot unmarshal number into Go struct field ObjectMeta.metadata.labels of type string
    - kubectl: create -f no-kind.yaml
      fails: true
      output: |
        error: error validating "no-kind.yaml": error validating data: kind not set; if you choose to ignore these errors, turn validation off with --validate=false

- name: A file is applied as far as possible
  files:
    mixed.yaml: |
      {apiVersion: example.com/v1, kind: Unknown, metadata: {name: a}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: good}, data: {a: "1", b: "yes", c: "*"}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: Bad}}
    changed.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: good}
      data: {a: "2", b: "yes"}
  steps:
    - kubectl: apply -f mixed.yaml
      keep: ^.{0,110}
      fails: true
      output: |
        configmap/good created
        resource mapping not found for name: "a" namespace: "" from "mixed.yaml": no matches for kind "Unknown" in ver
        ensure CRDs are installed first
        Error from server (Invalid): error when creating "mixed.yaml": ConfigMap "Bad" is invalid: metadata.name: Inva
    - kubectl: get configmap good -o yaml
      output: |
        apiVersion: v1
        data:
          a: "1"
          b: "yes"
          c: '*'
        kind: ConfigMap
        metadata:
          annotations:
            kubectl.kubernetes.io/last-applied-configuration: |
              {"apiVersion":"v1","data":{"a":"1","b":"yes","c":"*"},"kind":"ConfigMap","metadata":{"annotations":{},"name":"good","namespace":"$NS"}}
          creationTimestamp: "<time>"
          name: good
          namespace: $NS
          resourceVersion: "<version>"
          uid: <uid>
    - kubectl: diff -f changed.yaml
      keep: ^[-+] .*
      fails: true
      output: |
        -   a: "1"
        +   a: "2"
        -   c: '*'
    - kubectl: apply -f changed.yaml --dry-run=server
      output: |
        configmap/good configured (server dry run)
    - kubectl: apply -f changed.yaml --as=nobody
      fails: true
      output: |
        Error from server (Forbidden): error when retrieving current configuration of:
        Resource: "/v1, Resource=configmaps", GroupVersionKind: "/v1, Kind=ConfigMap"
        Name: "good", Namespace: "$NS"
        from server for: "changed.yaml": configmaps "good" is forbidden: User "nobody" cannot get resource "configmaps" in API group "" in the namespace "$NS"
    - kubectl: replace -f changed.yaml
      output: |
        configmap/good replaced
    - kubectl: get configmap good missing -L team --show-labels
      fails: true
      output: |
        NAME   DATA   AGE   TEAM   LABELS
        good   2   <age>   <none>
        Error from server (NotFound): configmaps "missing" not found
    - kubectl: delete configmap missing good
      fails: true
      output: |
        configmap "good" deleted from $NS namespace
        Error from server (NotFound): configmaps "missing" not found

- name: Server-side apply takes over from client-side apply
  files:
    two.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: menu}
      data: {soup: miso, tea: green}
    one.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: menu}
      data: {soup: leek}
  steps:
    - kubectl: apply -f two.yaml
      output: |
        configmap/menu created
    - kubectl: apply -f one.yaml --server-side -o jsonpath='{.data} {..manager}'
      output: |
        {"soup":"leek"} kubectl-last-applied kubectl
    - kubectl: apply -f two.yaml --server-side --field-manager=cook
      fails: true
      output: |
        error: Apply failed with 1 conflict: conflict with "kubectl": .data.soup
        Please review the fields above--they currently have other managers. Here
        are the ways you can resolve this warning:
        * If you intend to manage all of these fields, please re-run the apply
          command with the `--force-conflicts` flag.
        * If you do not intend to manage all of the fields, please edit your
          manifest to remove references to the fields that should keep their
          current managers.
        * You may co-own fields by updating your manifest to match the existing
          value; in this case, you'll become the manager if the other manager(s)
          stop managing the field (remove it from their configuration).
        See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts
    - kubectl: apply -f two.yaml --server-side --field-manager=cook --force-conflicts
      output: |
        configmap/menu serverside-applied

- name: Workloads are generated from flags
  steps:
    - kubectl: create deployment web --image=example.com/shop/web:1 --port=80 --dry-run=client -o yaml
      output: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          labels:
            app: web
          name: web
          namespace: $NS
        spec:
          replicas: 1
          selector:
            matchLabels:
              app: web
          strategy: {}
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
              - image: example.com/shop/web:1
                name: web
                ports:
                - containerPort: 80
                resources: {}
        status: {}
    - kubectl: run tool --image=busybox --env=MODE=on --restart=Never --dry-run=client -o yaml -- sleep 60
      output: |
        apiVersion: v1
        kind: Pod
        metadata:
          labels:
            run: tool
          name: tool
          namespace: $NS
        spec:
          containers:
          - args:
            - sleep
            - "60"
            env:
            - name: MODE
              value: "on"
            image: busybox
            name: tool
            resources: {}
          dnsPolicy: ClusterFirst
          restartPolicy: Never
        status: {}
    - kubectl: create cronjob report --image=busybox --schedule='0 3 1 1 *' --dry-run=client -o yaml -- date
      output: |
        apiVersion: batch/v1
        kind: CronJob
        metadata:
          name: report
          namespace: $NS
        spec:
          jobTemplate:
            metadata:
              name: report
            spec:
              template:
                metadata: {}
                spec:
                  containers:
                  - command:
                    - date
                    image: busybox
                    name: report
                    resources: {}
                  restartPolicy: OnFailure
          schedule: 0 3 1 1 *
        status: {}
    - kubectl: create cronjob report --image=busybox --schedule='0 3 1 1 *'
      output: |
        cronjob.batch/report created
    - kubectl: create job now --from=cronjob/report -o jsonpath='{.metadata.annotations} {..ownerReferences[0].kind} {..restartPolicy}'
      output: |
        {"cronjob.kubernetes.io/instantiate":"manual"} CronJob OnFailure
    - kubectl: set image cronjob/report report=busybox:2 -o jsonpath={..image}
      output: |
        busybox:2

- name: Configuration and access rules are generated from flags
  files:
    app.conf: |
      greeting = 你好
  steps:
    - kubectl: create secret generic login --from-literal=password=a=b --from-file=app.conf --dry-run=client -o yaml
      output: |
        apiVersion: v1
        data:
          app.conf: Z3JlZXRpbmcgPSDkvaDlpb0K
          password: YT1i
        kind: Secret
        metadata:
          name: login
          namespace: $NS
    - kubectl: create secret docker-registry pull --docker-server=example.com --docker-username=u --docker-password=p -o jsonpath='{.type} {.data}'
      output: |
        kubernetes.io/dockerconfigjson {".dockerconfigjson":"eyJhdXRocyI6eyJleGFtcGxlLmNvbSI6eyJ1c2VybmFtZSI6InUiLCJwYXNzd29yZCI6InAiLCJhdXRoIjoiZFRwdyJ9fX0="}
    - kubectl: create quota small --hard=pods=2,cpu=1 --dry-run=client -o yaml
      output: |
        apiVersion: v1
        kind: ResourceQuota
        metadata:
          name: small
          namespace: $NS
        spec:
          hard:
            cpu: "1"
            pods: "2"
        status: {}
    - kubectl: create role reader --verb=get,list --resource=deploy,pods,pods/log --dry-run=client -o yaml
      output: |
        apiVersion: rbac.authorization.k8s.io/v1
        kind: Role
        metadata:
          name: reader
          namespace: $NS
        rules:
        - apiGroups:
          - ""
          resources:
          - pods
          - pods/log
          verbs:
          - get
          - list
        - apiGroups:
          - apps
          resources:
          - deployments
          verbs:
          - get
          - list
    - kubectl: create ingress shop --class=web --rule='shop.example/*=web:80,tls=cert' --rule=shop.example/cart=cart:http --dry-run=client -o yaml
      output: |
        apiVersion: networking.k8s.io/v1
        kind: Ingress
        metadata:
          name: shop
          namespace: $NS
        spec:
          ingressClassName: web
          rules:
          - host: shop.example
            http:
              paths:
              - backend:
                  service:
                    name: web
                    port:
                      number: 80
                path: /
                pathType: Prefix
              - backend:
                  service:
                    name: cart
                    port:
                      name: http
                path: /cart
                pathType: Exact
          tls:
          - hosts:
            - shop.example
            secretName: cert
        status:
          loadBalancer: {}
    - kubectl: create service nodeport web --tcp=80:8080 --dry-run=client -o yaml
      output: |
        apiVersion: v1
        kind: Service
        metadata:
          labels:
            app: web
          name: web
          namespace: $NS
        spec:
          ports:
          - name: 80-8080
            port: 80
            protocol: TCP
            targetPort: 8080
          selector:
            app: web
          type: NodePort
        status:
          loadBalancer: {}
    - kubectl: create serviceaccount default
      fails: true
      output: |
        error: failed to create serviceaccount: serviceaccounts "default" already exists
    - kubectl: create token default --duration=20m -o jsonpath={.spec.expirationSeconds}
      output: |
        1200
    - kubectl: auth can-i delete nodes --as=nobody
      fails: true
      output: |
        Warning: resource 'nodes' is not namespace scoped

        no

- name: A Deployment is changed by commands
  steps:
    - kubectl: create deployment web --image=web:1 --port=8080 --replicas=0
      output: |
        deployment.apps/web created
    - kubectl: create configmap settings --from-literal=log-level=debug
      output: |
        configmap/settings created
    - kubectl: set env deployment/web MODE=fast OLD=1 --from=configmap/settings
      output: |
        Warning: key log-level transferred to LOG_LEVEL
        deployment.apps/web env updated
    - kubectl: set env deployment/web OLD- MODE=slow
      output: |
        deployment.apps/web env updated
    - kubectl: set env deployment/web --list
      output: |
        # Deployment web, container web
        MODE=slow
        # LOG_LEVEL from configmap settings, key log-level
    - kubectl: set resources deployment/web --limits=cpu=1 -o jsonpath={..resources}
      output: |
        {"limits":{"cpu":"1"}}
    - kubectl: label deployment web tier-
      output: |
        label "tier" not found.
        deployment.apps/web not labeled
    - kubectl: expose deployment web --dry-run=client -o yaml
      output: |
        apiVersion: v1
        kind: Service
        metadata:
          labels:
            app: web
          name: web
          namespace: $NS
        spec:
          ports:
          - port: 8080
            protocol: TCP
            targetPort: 8080
          selector:
            app: web
        status:
          loadBalancer: {}
    - kubectl: autoscale deployment web --min=2 --max=5 --cpu=70% -o jsonpath={.spec}
      output: |
        {"maxReplicas":5,"metrics":[{"resource":{"name":"cpu","target":{"averageUtilization":70,"type":"Utilization"}},"type":"Resource"}],"minReplicas":2,"scaleTargetRef":{"apiVersion":"apps/v1","kind":"Deployment","name":"web"}}
    - kubectl: get deployment web -o custom-columns=LABELS:.metadata.labels,MANAGERS:.metadata.managedFields[0].operation
      output: |
        LABELS   MANAGERS
        map[app:web]   Update

- name: A StatefulSet is scaled and rolled back
  files:
    db.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        replicas: 0
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec: {containers: [{name: db, image: "db:1"}]}
  steps:
    - kubectl: create -f db.yaml
      output: |
        statefulset.apps/db created
    - kubectl: rollout status statefulset/db --watch=false
      until: complete
      output: |
        partitioned roll out complete: 0 new pods have been updated...
    - kubectl: set image statefulset/db '*=db:2'
      output: |
        statefulset.apps/db image updated
    - kubectl: rollout history statefulset/db
      until: ^2
      output: |
        statefulset.apps/db
        REVISION   CHANGE-CAUSE
        1   <none>
        2   <none>
    - kubectl: rollout undo statefulset/db
      output: |
        statefulset.apps/db rolled back
    - kubectl: rollout pause statefulset/db
      fails: true
      output: |
        error: statefulsets.apps "db" pausing is not supported
    - kubectl: scale statefulset db --replicas=1
      output: |
        statefulset.apps/db scaled
    - kubectl: get pods -o jsonpath={..image}
      until: db
      output: |
        db:1
