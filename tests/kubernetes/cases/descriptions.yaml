- name: Repeated events show their count
  files:
    events.yaml: |
      apiVersion: v1
      kind: Event
      metadata: {name: counted}
      involvedObject: {apiVersion: v1, kind: Pod, name: web, namespace: $NS}
      type: Warning
      reason: BackOff
      count: 15
      firstTimestamp: "2025-01-01T00:00:00Z"
      lastTimestamp: "2025-01-02T00:00:00Z"
      ---
      apiVersion: v1
      kind: Event
      metadata: {name: series}
      involvedObject: {apiVersion: v1, kind: Pod, name: web, namespace: $NS}
      type: Normal
      reason: Pulled
      action: Pull
      reportingComponent: kubelet
      reportingInstance: n1
      eventTime: "2025-01-01T00:00:00.000000Z"
      series: {count: 4, lastObservedTime: "2025-01-03T00:00:00.000000Z"}
  steps:
    - kubectl: events
      output: |
        No events found in $NS namespace.
    - kubectl: create -f events.yaml
      output: |
        event/counted created
        event/series created
    - kubectl: events --for pod/web
      keep: x\d+ over|BackOff|Pulled
      output: |
        x15 over
        BackOff
        x4 over
        Pulled
    - kubectl: events --types=warning
      keep: x\d+ over|BackOff|Pulled
      output: |
        x15 over
        BackOff
    - kubectl: events --types=Warning --types=Normal
      keep: BackOff|Pulled
      output: |
        BackOff
        Pulled
    - kubectl: get events
      keep: x\d+ over|BackOff|Pulled
      output: |
        BackOff
        Pulled

- name: A Deployment shows its revisions
  steps:
    - kubectl: create deployment web --image=nginx
      output: |
        deployment.apps/web created
    - kubectl: describe deployment web
      keep: ^(\w+ReplicaSets?|MinReadySeconds|CreationTimestamp):.*
      until: 1/1
      output: |
        CreationTimestamp:   <time>
        MinReadySeconds:   0
        OldReplicaSets:   <none>
        NewReplicaSet:   web-<hash> (1/1 replicas created)
    - kubectl: set image deployment/web nginx=nginx:2
      output: |
        deployment.apps/web image updated
    - kubectl: describe deployment web
      keep: ^\w+ReplicaSets?:.*
      until: 1/1.*\n.*1/1
      output: |
        OldReplicaSets:   web-<hash> (1/1 replicas created)
        NewReplicaSet:   web-<hash> (1/1 replicas created)
    - kubectl: annotate deployment web kubernetes.io/change-cause=second
      output: |
        deployment.apps/web annotated
    - kubectl: rollout history deployment/web --revision=2
      keep: nginx:2|Tolerations|change-cause.*
      until: second
      output: |
        change-cause: second
        nginx:2
        Tolerations
    - kubectl: rollout history deployment/web --revision=9
      fails: true
      output: |
        error: unable to find the specified revision
    - kubectl: rollout undo deployment/web --to-revision=2
      output: |
        deployment.apps/web skipped rollback (current template already matches revision 2)
    - kubectl: rollout undo deployment/web --dry-run=client
      keep: .*Pod Template:|(?<=Image:\s+)\S+|\(dry run\)
      output: |
        deployment.apps/web Pod Template:
        nginx
        (dry run)

- name: A Service shows its endpoints' ports, and a namespace its quotas
  files:
    slice.yaml: |
      apiVersion: discovery.k8s.io/v1
      kind: EndpointSlice
      metadata: {name: manual, labels: {kubernetes.io/service-name: web}}
      addressType: IPv4
      ports: [{name: 80-8080, port: 8080}]
      endpoints: [{addresses: [192.0.2.1], conditions: {ready: true}}]
  steps:
    - kubectl: create service nodeport web --tcp=80:8080
      output: |
        service/web created
    - kubectl: create -f slice.yaml
      output: |
        endpointslice.discovery.k8s.io/manual created
    - kubectl: describe service web
      keep: ^(Endpoints|\w+ Traffic Policy):.*
      output: |
        Endpoints:   192.0.2.1:8080
        External Traffic Policy:   Cluster
        Internal Traffic Policy:   Cluster
    - kubectl: create quota small --hard=pods=2
      output: |
        resourcequota/small created
    - kubectl: describe namespace $NS
      keep: Resource Quotas|small|pods .*
      until: pods
      output: |
        Resource Quotas
        small
        pods   0   2

- name: label and taint say what they did or refused
  files:
    node.yaml: |
      apiVersion: v1
      kind: Node
      metadata: {name: $NS}
  steps:
    - kubectl: create -f node.yaml
      output: |
        node/$NS created
    - kubectl: label node $NS 'a=b c'
      fails: true
      output: |
        error: invalid label value: "a=b c": a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyValue',   or 'my_value',   or '12345', regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')
    - kubectl: label node $NS a=b=c
      fails: true
      output: |
        error: invalid label spec: a=b=c
    - kubectl: label node $NS a=1 b
      fails: true
      output: |
        error: all resources must be specified before label changes: b
    - kubectl: taint node $NS a=1:NoSchedule
      output: |
        node/$NS tainted
    - kubectl: taint node $NS a=2:NoSchedule
      fails: true
      output: |
        error: node $NS already has a taint(s) with same effect(s) and --overwrite is false
    - kubectl: taint node $NS a=2:NoSchedule --overwrite
      output: |
        node/$NS modified
    - kubectl: taint node $NS a- b:NoSchedule
      output: |
        node/$NS modified
    - kubectl: taint node $NS a=1:NoSchedule-
      fails: true
      output: |
        error: taint "a:NoSchedule" not found
    - kubectl: taint node $NS a=1:Never
      fails: true
      output: |
        error: invalid taint effect: Never, unsupported taint effect
        See 'kubectl taint -h' for help and examples
    - kubectl: delete node $NS
      output: |
        Warning: deleting cluster-scoped resources, not scoped to the provided namespace
        node "$NS" deleted

- name: A description shows why an object is still there, and what it reports
  files:
    definition.yaml: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: kettles.$NS.example.com}
      spec:
        group: $NS.example.com
        scope: Namespaced
        names: {kind: Kettle, plural: kettles}
        versions:
          - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
    objects.yaml: |
      apiVersion: $NS.example.com/v1
      kind: Kettle
      metadata: {name: tea, finalizers: [example.com/descale]}
      spec: {baseURL: here, example.com/size: 2}
      status: {observedGeneration: 1, conditions: [{type: Hot, status: "False", message: It is cold}]}
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: web}
      spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data, finalizers: [example.com/keep]}
      spec: {storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  steps:
    - kubectl: create -f definition.yaml
      output: |
        customresourcedefinition.apiextensions.k8s.io/kettles.$NS.example.com created
    - kubectl: wait --for=condition=Established -f definition.yaml
      output: |
        customresourcedefinition.apiextensions.k8s.io/kettles.$NS.example.com condition met
    - kubectl: create -f objects.yaml
      output: |
        kettle.$NS.example.com/tea created
        poddisruptionbudget.policy/web created
        persistentvolumeclaim/data created
    - kubectl: delete kettle/tea pvc/data --wait=false
      output: |
        kettle.$NS.example.com "tea" deleted from $NS namespace
        persistentvolumeclaim "data" deleted from $NS namespace
    - kubectl: describe kettle tea
      keep: (API Version|Finalizers|Generation|Observed Generation|Message|Type|Base URL|example.com/size):.*|Deletion Timestamp|example.com/descale
      output: |
        API Version:   $NS.example.com/v1
        Deletion Timestamp
        Finalizers:
        example.com/descale
        Generation:   2
        Base URL:   here
        example.com/size:   2
        Message:   It is cold
        Type:   Hot
        Observed Generation:   1
    - kubectl: describe pvc data
      keep: Terminating \(lasts
      output: |
        Terminating (lasts
    - kubectl: describe pdb web
      keep: (Min available|Allowed disruptions|Current|Desired|Total):.*
      until: "Desired: +2"
      output: |
        Min available:   2
        Allowed disruptions:   0
        Current:   0
        Desired:   2
        Total:   0
    - kubectl: describe namespace $NS
      keep: ^Status:.*
      output: |
        Status:   Active
    - kubectl: create ingress shop --rule=shop.example/=missing:80
      output: |
        ingress.networking.k8s.io/shop created
    - kubectl: describe ingress shop
      keep: missing:80.*
      output: |
        missing:80 (<error: services "missing" not found>)

- name: An autoscaler's description compares each metric with its target
  steps:
    - request: POST /apis/autoscaling/v2/namespaces/$NS/horizontalpodautoscalers
      body:
        metadata: {name: web}
        spec:
          scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
          maxReplicas: 4
          metrics:
            - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}
            - {type: Resource, resource: {name: memory, target: {type: AverageValue, averageValue: 64Mi}}}
            - {type: ContainerResource, containerResource: {name: cpu, container: app, target: {type: Utilization, averageUtilization: 60}}}
            - {type: Pods, pods: {metric: {name: requests}, target: {type: AverageValue, averageValue: "10"}}}
            - {type: Object, object: {describedObject: {apiVersion: v1, kind: Service, name: web}, metric: {name: hits}, target: {type: Value, value: 2k}}}
            - {type: External, external: {metric: {name: queue}, target: {type: AverageValue, averageValue: "30"}}}
      jsonpath: "{.metadata.name}"
      status: 201
      output: |
        web
    - kubectl: describe hpa web
      keep: .*( / |replicas:).*
      output: |
        Metrics:   ( current / target )
          resource cpu on pods   (as a percentage of request):   <unknown> / 50%
          resource memory on pods:   <unknown> / 64Mi
          resource cpu of container "app" on pods   (as a percentage of request):   <unknown> / 60%
          "requests" on pods:   <unknown> / 10
          "hits" on Service/web (target value):   <unknown> / 2k
          "queue" (target average value):   <unknown> / 30
        Min replicas:   1
        Max replicas:   4
        Deployment pods:   0 current / 0 desired

- name: Quotes in a JSONPath hold a path, and an invalid type of event is an error
  steps:
    - kubectl: create configmap a --from-literal=x.y=1 --from-literal=z=2
      output: |
        configmap/a created
    - kubectl: create configmap b --from-literal=x.y=3 --from-literal=z=4
      output: |
        configmap/b created
    - kubectl: get configmap a b -o "jsonpath={.items[*]['metadata.name', 'data.z']}"
      output: |
        a b 2 4
    - kubectl: get configmap a -o "jsonpath=<{.data['x.y']}>"
      output: |
        <>
    - kubectl: events --types=Error
      keep: valid --types.*
      fails: true
      output: |
        valid --types are Normal or Warning
