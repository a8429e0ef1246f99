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
