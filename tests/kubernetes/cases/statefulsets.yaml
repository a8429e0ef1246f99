# The StatefulSet controller and the pod garbage collector. Status patches play the kubelet.

- name: Pods start in order, and the highest one stops first
  files:
    db.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec: {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{name: app, image: "app:1"}]}}, serviceName: peers, replicas: 3, volumeClaimTemplates: [{metadata: {name: data, labels: {tier: fast, app: other}, annotations: {backup: nightly}}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}
  steps:
    - kubectl: apply -f db.yaml
      output: |
        statefulset.apps/db created
    - kubectl: get pods -o jsonpath='{range .items[*]}{.metadata.name}={.spec.containers[0].image},{.status.phase} {end}'
      until: "db-0"
      output: |
        db-0=app:1,Pending
    - request: PATCH /api/v1/namespaces/$NS/pods/db-0/status
      headers: {content-type: application/merge-patch+json}
      body: {status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
      jsonpath: "{.metadata.name}"
      until: ^db
      status: 200
      output: |
        db-0
    - kubectl: get pods -o jsonpath='{range .items[*]}{.metadata.name}={.spec.containers[0].image},{.status.phase} {end}'
      until: "db-1"
      output: |
        db-0=app:1,Running db-1=app:1,Pending
    - request: PATCH /api/v1/namespaces/$NS/pods/db-0/status
      headers: {content-type: application/merge-patch+json}
      body: {status: {phase: Running, conditions: [{type: Ready, status: "False"}]}}
      jsonpath: "{.metadata.name}"
      until: ^db
      status: 200
      output: |
        db-0
    - kubectl: get statefulset db -o jsonpath='generation={.status.observedGeneration} available={.status.availableReplicas}'
      until: "generation=1 available=0"
      output: |
        generation=1 available=0
    - request: PATCH /api/v1/namespaces/$NS/pods/db-1/status
      headers: {content-type: application/merge-patch+json}
      body: {status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
      jsonpath: "{.metadata.name}"
      until: ^db
      status: 200
      output: |
        db-1
    - kubectl: get statefulset db -o jsonpath='generation={.status.observedGeneration} available={.status.availableReplicas}'
      until: "generation=1 available=1"
      output: |
        generation=1 available=1
    - kubectl: get pods -o jsonpath='{range .items[*]}{.metadata.name}={.spec.containers[0].image},{.status.phase} {end}'
      output: |
        db-0=app:1,Running db-1=app:1,Running
    - request: PATCH /api/v1/namespaces/$NS/pods/db-0/status
      headers: {content-type: application/merge-patch+json}
      body: {status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
      jsonpath: "{.metadata.name}"
      until: ^db
      status: 200
      output: |
        db-0
    - request: PATCH /api/v1/namespaces/$NS/pods/db-2/status
      headers: {content-type: application/merge-patch+json}
      body: {status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
      jsonpath: "{.metadata.name}"
      until: ^db
      status: 200
      output: |
        db-2
    - kubectl: get statefulset db -o jsonpath='generation={.status.observedGeneration} available={.status.availableReplicas}'
      until: "generation=1 available=3"
      output: |
        generation=1 available=3
    - kubectl: patch pod db-2 -p '{"metadata":{"finalizers":["example.com/hold"]}}'
      output: |
        pod/db-2 patched
    - kubectl: scale statefulset db --replicas=1
      output: |
        statefulset.apps/db scaled
    - kubectl: get pod db-2 -o jsonpath='grace={.metadata.deletionGracePeriodSeconds}'
      until: "grace=\\d"
      output: |
        grace=0
    - kubectl: get statefulset db -o jsonpath='generation={.status.observedGeneration}'
      until: "generation=2"
      output: |
        generation=2
    # The phase is left out: every 20 s, Kubernetes marks terminating pods without a node as failed.
    - kubectl: get pods -o jsonpath='{range .items[*]}{.metadata.name}={.metadata.deletionGracePeriodSeconds} {end}'
      output: |
        db-0= db-1= db-2=0
    - kubectl: patch pod db-2 --type=merge -p '{"metadata":{"finalizers":null}}'
      output: |
        pod/db-2 patched
    - kubectl: get pods -o jsonpath='{range .items[*]}{.metadata.name}={.spec.containers[0].image},{.status.phase} {end}'
      until: "^db-0\\S+$"
      output: |
        db-0=app:1,Running
    - kubectl: get pvc -o jsonpath='claims:{.items[*].metadata.name}.'
      output: |
        claims:data-db-0 data-db-1 data-db-2.

- name: A scale-down waits for the pods that stay, and for other unready pods
  files:
    db.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec: {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{name: app, image: "app:1"}]}}, serviceName: peers, replicas: 3}
  steps:
    - kubectl: apply -f db.yaml
      output: |
        statefulset.apps/db created
    - request: PATCH /api/v1/namespaces/$NS/pods/db-0/status
      headers: {content-type: application/merge-patch+json}
      body: {status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
      jsonpath: "{.metadata.name}"
      until: ^db
      status: 200
      output: |
        db-0
    - request: PATCH /api/v1/namespaces/$NS/pods/db-1/status
      headers: {content-type: application/merge-patch+json}
      body: {status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
      jsonpath: "{.metadata.name}"
      until: ^db
      status: 200
      output: |
        db-1
    - request: PATCH /api/v1/namespaces/$NS/pods/db-2/status
      headers: {content-type: application/merge-patch+json}
      body: {status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
      jsonpath: "{.metadata.name}"
      until: ^db
      status: 200
      output: |
        db-2
    - kubectl: get statefulset db -o jsonpath='generation={.status.observedGeneration} available={.status.availableReplicas}'
      until: "generation=1 available=3"
      output: |
        generation=1 available=3
    - request: PATCH /api/v1/namespaces/$NS/pods/db-0/status
      headers: {content-type: application/merge-patch+json}
      body: {status: {phase: Running, conditions: [{type: Ready, status: "False"}]}}
      jsonpath: "{.metadata.name}"
      until: ^db
      status: 200
      output: |
        db-0
    - request: PATCH /api/v1/namespaces/$NS/pods/db-1/status
      headers: {content-type: application/merge-patch+json}
      body: {status: {phase: Running, conditions: [{type: Ready, status: "False"}]}}
      jsonpath: "{.metadata.name}"
      until: ^db
      status: 200
      output: |
        db-1
    - request: PATCH /api/v1/namespaces/$NS/pods/db-2/status
      headers: {content-type: application/merge-patch+json}
      body: {status: {phase: Running, conditions: [{type: Ready, status: "False"}]}}
      jsonpath: "{.metadata.name}"
      until: ^db
      status: 200
      output: |
        db-2
    - kubectl: get statefulset db -o jsonpath='generation={.status.observedGeneration} available={.status.availableReplicas}'
      until: "generation=1 available=0"
      output: |
        generation=1 available=0
    - kubectl: scale statefulset db --replicas=1
      output: |
        statefulset.apps/db scaled
    - kubectl: get statefulset db -o jsonpath='generation={.status.observedGeneration} available={.status.availableReplicas}'
      until: "generation=2 available=0"
      output: |
        generation=2 available=0
    - kubectl: get pods -o jsonpath='{range .items[*]}{.metadata.name}={.spec.containers[0].image},{.status.phase} {end}'
      output: |
        db-0=app:1,Running db-1=app:1,Running db-2=app:1,Running
    - request: PATCH /api/v1/namespaces/$NS/pods/db-0/status
      headers: {content-type: application/merge-patch+json}
      body: {status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
      jsonpath: "{.metadata.name}"
      until: ^db
      status: 200
      output: |
        db-0
    - kubectl: get statefulset db -o jsonpath='generation={.status.observedGeneration} available={.status.availableReplicas}'
      until: "generation=2 available=1"
      output: |
        generation=2 available=1
    - kubectl: get pods -o jsonpath='{range .items[*]}{.metadata.name}={.spec.containers[0].image},{.status.phase} {end}'
      output: |
        db-0=app:1,Running db-1=app:1,Running db-2=app:1,Running
    - request: PATCH /api/v1/namespaces/$NS/pods/db-1/status
      headers: {content-type: application/merge-patch+json}
      body: {status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
      jsonpath: "{.metadata.name}"
      until: ^db
      status: 200
      output: |
        db-1
    - kubectl: get pods -o jsonpath='{range .items[*]}{.metadata.name}={.spec.containers[0].image},{.status.phase} {end}'
      until: "^db-0\\S+$"
      output: |
        db-0=app:1,Running

- name: Parallel pods start at the first ordinal, with their identities and claims
  files:
    db.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec: {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {volumes: [{name: data, emptyDir: {}}, {name: tmp, emptyDir: {}}], containers: [{name: app, image: "app:1"}]}}, serviceName: peers, replicas: 2, podManagementPolicy: Parallel, ordinals: {start: 9}, volumeClaimTemplates: [{metadata: {name: data, labels: {tier: fast, app: other}, annotations: {backup: nightly}}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}
  steps:
    - kubectl: apply -f db.yaml
      output: |
        statefulset.apps/db created
    - kubectl: get statefulset db -o jsonpath='replicas={.status.replicas} current={.status.currentReplicas} updated={.status.updatedReplicas} available={.status.availableReplicas}'
      until: "replicas=2"
      output: |
        replicas=2 current=2 updated=2 available=0
    - kubectl: get pod db-10 -o jsonpath='{.metadata.labels} {.spec.hostname}.{.spec.subdomain} {.spec.volumes[0]} {.spec.volumes[1]}'
      output: |
        {"app":"db","apps.kubernetes.io/pod-index":"10","controller-revision-hash":"db-<hash>","statefulset.kubernetes.io/pod-name":"db-10"} db-10.peers {"name":"data","persistentVolumeClaim":{"claimName":"data-db-10"}} {"emptyDir":{},"name":"tmp"}
    - kubectl: get pvc data-db-10 -o jsonpath='{.metadata.labels} {.metadata.annotations.backup} {.metadata.ownerReferences}'
      output: |
        {"app":"db","tier":"fast"} nightly
    - kubectl: patch statefulset db -p '{"spec":{"ordinals":{"start":10}}}'
      output: |
        statefulset.apps/db patched
    - kubectl: get pods -o jsonpath='{range .items[*]}{.metadata.name}={.spec.containers[0].image},{.status.phase} {end}'
      until: "^db-10\\S+ db-11\\S+$"
      output: |
        db-10=app:1,Pending db-11=app:1,Pending
    - kubectl: get pvc -o jsonpath='claims:{.items[*].metadata.name}.'
      output: |
        claims:data-db-10 data-db-11 data-db-9.

- name: A terminating pod keeps its ordinal, and a failed one is replaced
  files:
    db.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec: {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {nodeName: $NS, containers: [{name: app, image: "app:1"}]}}, serviceName: peers, replicas: 1, podManagementPolicy: Parallel}
    # The pod garbage collector would mark a terminating pod without a node as failed, at any moment.
    node.yaml: |
      apiVersion: v1
      kind: Node
      metadata: {name: $NS}
      spec: {taints: [{key: example.com/reserved, effect: NoSchedule}]}
  steps:
    - kubectl: apply -f node.yaml
      output: |
        node/$NS created
    - kubectl: apply -f db.yaml
      output: |
        statefulset.apps/db created
    - request: PATCH /api/v1/namespaces/$NS/pods/db-0/status
      headers: {content-type: application/merge-patch+json}
      body: {status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
      jsonpath: "{.metadata.name}"
      until: ^db
      status: 200
      output: |
        db-0
    - kubectl: delete pod db-0 --wait=false
      output: |
        pod "db-0" deleted from $NS namespace
    - kubectl: get statefulset db -o jsonpath='replicas={.status.replicas} current={.status.currentReplicas} updated={.status.updatedReplicas} available={.status.availableReplicas}'
      until: "current= updated= "
      output: |
        replicas=1 current= updated= available=1
    - kubectl: get pods -o jsonpath='{range .items[*]}{.metadata.name}={.spec.containers[0].image},{.status.phase} {end}'
      output: |
        db-0=app:1,Running
    - kubectl: delete pod db-0 --force --wait=false -o name
      output: |
        Warning: Immediate deletion does not wait for confirmation that the running resource has been terminated. The resource may continue to run on the cluster indefinitely.
        pod/db-0
    - kubectl: get pods -o jsonpath='{range .items[*]}{.metadata.name}={.spec.containers[0].image},{.status.phase} {end}'
      until: "Pending"
      output: |
        db-0=app:1,Pending
    - request: PATCH /api/v1/namespaces/$NS/pods/db-0/status
      headers: {content-type: application/merge-patch+json}
      body: {status: {phase: Failed}}
      jsonpath: "{.metadata.name}"
      until: ^db
      status: 200
      output: |
        db-0
    - kubectl: get pods -o jsonpath='{range .items[*]}{.metadata.name}={.spec.containers[0].image},{.status.phase} {end}'
      until: "Pending"
      output: |
        db-0=app:1,Pending
    - kubectl: delete statefulset db
      output: |
        statefulset.apps "db" deleted from $NS namespace
    - kubectl: delete node $NS
      output: |
        Warning: deleting cluster-scoped resources, not scoped to the provided namespace
        node "$NS" deleted

- name: An update goes down from the highest ordinal to the partition
  files:
    db.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec: {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{name: app, image: "app:1"}]}}, serviceName: peers, replicas: 3, ordinals: {start: 1}, updateStrategy: {rollingUpdate: {partition: 1}}}
  steps:
    - kubectl: apply -f db.yaml
      output: |
        statefulset.apps/db created
    - request: PATCH /api/v1/namespaces/$NS/pods/db-1/status
      headers: {content-type: application/merge-patch+json}
      body: {status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
      jsonpath: "{.metadata.name}"
      until: ^db
      status: 200
      output: |
        db-1
    - request: PATCH /api/v1/namespaces/$NS/pods/db-2/status
      headers: {content-type: application/merge-patch+json}
      body: {status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
      jsonpath: "{.metadata.name}"
      until: ^db
      status: 200
      output: |
        db-2
    - request: PATCH /api/v1/namespaces/$NS/pods/db-3/status
      headers: {content-type: application/merge-patch+json}
      body: {status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
      jsonpath: "{.metadata.name}"
      until: ^db
      status: 200
      output: |
        db-3
    - kubectl: get statefulset db -o jsonpath='generation={.status.observedGeneration} available={.status.availableReplicas}'
      until: "generation=1 available=3"
      output: |
        generation=1 available=3
    - kubectl: set image statefulset/db app=app:2
      output: |
        statefulset.apps/db image updated
    - kubectl: get pods -o jsonpath='{range .items[*]}{.metadata.name}={.spec.containers[0].image},{.status.phase} {end}'
      until: "db-3=app:2"
      output: |
        db-1=app:1,Running db-2=app:1,Running db-3=app:2,Pending
    - request: PATCH /api/v1/namespaces/$NS/pods/db-3/status
      headers: {content-type: application/merge-patch+json}
      body: {status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
      jsonpath: "{.metadata.name}"
      until: ^db
      status: 200
      output: |
        db-3
    - kubectl: get pods -o jsonpath='{range .items[*]}{.metadata.name}={.spec.containers[0].image},{.status.phase} {end}'
      until: "db-2=app:2"
      output: |
        db-1=app:1,Running db-2=app:2,Pending db-3=app:2,Running
    - request: PATCH /api/v1/namespaces/$NS/pods/db-2/status
      headers: {content-type: application/merge-patch+json}
      body: {status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
      jsonpath: "{.metadata.name}"
      until: ^db
      status: 200
      output: |
        db-2
    - kubectl: get statefulset db -o jsonpath='replicas={.status.replicas} current={.status.currentReplicas} updated={.status.updatedReplicas} available={.status.availableReplicas}'
      until: "updated=2 available=3"
      output: |
        replicas=3 current=1 updated=2 available=3
    - kubectl: delete pod db-1 --wait=false
      output: |
        pod "db-1" deleted from $NS namespace
    - kubectl: get pods -o jsonpath='{range .items[*]}{.metadata.name}={.spec.containers[0].image},{.status.phase} {end}'
      until: "db-1=app:.,Pending"
      output: |
        db-1=app:1,Pending db-2=app:2,Running db-3=app:2,Running
    - request: PATCH /api/v1/namespaces/$NS/pods/db-1/status
      headers: {content-type: application/merge-patch+json}
      body: {status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
      jsonpath: "{.metadata.name}"
      until: ^db
      status: 200
      output: |
        db-1
    - kubectl: patch statefulset db -p '{"spec":{"updateStrategy":{"rollingUpdate":{"partition":0}}}}'
      output: |
        statefulset.apps/db patched
    - kubectl: get pods -o jsonpath='{range .items[*]}{.metadata.name}={.spec.containers[0].image},{.status.phase} {end}'
      until: "db-1=app:2"
      output: |
        db-1=app:2,Pending db-2=app:2,Running db-3=app:2,Running
    - request: PATCH /api/v1/namespaces/$NS/pods/db-1/status
      headers: {content-type: application/merge-patch+json}
      body: {status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
      jsonpath: "{.metadata.name}"
      until: ^db
      status: 200
      output: |
        db-1
    - kubectl: get statefulset db -o jsonpath='replicas={.status.replicas} current={.status.currentReplicas} updated={.status.updatedReplicas} available={.status.availableReplicas}'
      until: "current=3 updated=3"
      output: |
        replicas=3 current=3 updated=3 available=3

- name: A rollback waits for the broken pod until somebody deletes it
  files:
    db.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec: {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{name: app, image: "app:1"}]}}, serviceName: peers, replicas: 2}
  steps:
    - kubectl: apply -f db.yaml
      output: |
        statefulset.apps/db created
    - request: PATCH /api/v1/namespaces/$NS/pods/db-0/status
      headers: {content-type: application/merge-patch+json}
      body: {status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
      jsonpath: "{.metadata.name}"
      until: ^db
      status: 200
      output: |
        db-0
    - request: PATCH /api/v1/namespaces/$NS/pods/db-1/status
      headers: {content-type: application/merge-patch+json}
      body: {status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
      jsonpath: "{.metadata.name}"
      until: ^db
      status: 200
      output: |
        db-1
    - kubectl: get statefulset db -o jsonpath='generation={.status.observedGeneration} available={.status.availableReplicas}'
      until: "generation=1 available=2"
      output: |
        generation=1 available=2
    - kubectl: set image statefulset/db app=app:2
      output: |
        statefulset.apps/db image updated
    - kubectl: get pods -o jsonpath='{range .items[*]}{.metadata.name}={.spec.containers[0].image},{.status.phase} {end}'
      until: "db-1=app:2"
      output: |
        db-0=app:1,Running db-1=app:2,Pending
    - kubectl: set image statefulset/db app=app:1
      output: |
        statefulset.apps/db image updated
    - kubectl: get statefulset db -o jsonpath='generation={.status.observedGeneration} available={.status.availableReplicas}'
      until: "generation=3 available=1"
      output: |
        generation=3 available=1
    - kubectl: get pods -o jsonpath='{range .items[*]}{.metadata.name}={.spec.containers[0].image},{.status.phase} {end}'
      output: |
        db-0=app:1,Running db-1=app:2,Pending
    - kubectl: delete pod db-1 --wait=false
      output: |
        pod "db-1" deleted from $NS namespace
    - kubectl: get pods -o jsonpath='{range .items[*]}{.metadata.name}={.spec.containers[0].image},{.status.phase} {end}'
      until: "db-1=app:1"
      output: |
        db-0=app:1,Running db-1=app:1,Pending

- name: A parallel update ignores lower pods, and its rollback replaces the broken one
  files:
    db.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec: {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{name: app, image: "app:1"}]}}, serviceName: peers, replicas: 2, podManagementPolicy: Parallel}
  steps:
    - kubectl: apply -f db.yaml
      output: |
        statefulset.apps/db created
    - request: PATCH /api/v1/namespaces/$NS/pods/db-1/status
      headers: {content-type: application/merge-patch+json}
      body: {status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
      jsonpath: "{.metadata.name}"
      until: ^db
      status: 200
      output: |
        db-1
    - kubectl: get statefulset db -o jsonpath='generation={.status.observedGeneration} available={.status.availableReplicas}'
      until: "generation=1 available=1"
      output: |
        generation=1 available=1
    - kubectl: set image statefulset/db app=app:2
      output: |
        statefulset.apps/db image updated
    - kubectl: get pods -o jsonpath='{range .items[*]}{.metadata.name}={.spec.containers[0].image},{.status.phase} {end}'
      until: "db-1=app:2"
      output: |
        db-0=app:1,Pending db-1=app:2,Pending
    - kubectl: get statefulset db -o jsonpath='generation={.status.observedGeneration} available={.status.availableReplicas}'
      until: "generation=2 available=0"
      output: |
        generation=2 available=0
    - kubectl: get pods -o jsonpath='{range .items[*]}{.metadata.name}={.spec.containers[0].image},{.status.phase} {end}'
      output: |
        db-0=app:1,Pending db-1=app:2,Pending
    - kubectl: set image statefulset/db app=app:1
      output: |
        statefulset.apps/db image updated
    - kubectl: get pods -o jsonpath='{range .items[*]}{.metadata.name}={.spec.containers[0].image},{.status.phase} {end}'
      until: "db-1=app:1"
      output: |
        db-0=app:1,Pending db-1=app:1,Pending

- name: With OnDelete, only a deleted pod is updated
  files:
    db.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec: {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{name: app, image: "app:1"}]}}, serviceName: peers, replicas: 2, updateStrategy: {type: OnDelete}}
  steps:
    - kubectl: apply -f db.yaml
      output: |
        statefulset.apps/db created
    - request: PATCH /api/v1/namespaces/$NS/pods/db-0/status
      headers: {content-type: application/merge-patch+json}
      body: {status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
      jsonpath: "{.metadata.name}"
      until: ^db
      status: 200
      output: |
        db-0
    - request: PATCH /api/v1/namespaces/$NS/pods/db-1/status
      headers: {content-type: application/merge-patch+json}
      body: {status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
      jsonpath: "{.metadata.name}"
      until: ^db
      status: 200
      output: |
        db-1
    - kubectl: get statefulset db -o jsonpath='generation={.status.observedGeneration} available={.status.availableReplicas}'
      until: "generation=1 available=2"
      output: |
        generation=1 available=2
    - kubectl: set image statefulset/db app=app:2
      output: |
        statefulset.apps/db image updated
    - kubectl: get statefulset db -o jsonpath='generation={.status.observedGeneration} available={.status.availableReplicas}'
      until: "generation=2 available=2"
      output: |
        generation=2 available=2
    - kubectl: get pods -o jsonpath='{range .items[*]}{.metadata.name}={.spec.containers[0].image},{.status.phase} {end}'
      output: |
        db-0=app:1,Running db-1=app:1,Running
    - kubectl: delete pod db-0 --wait=false
      output: |
        pod "db-0" deleted from $NS namespace
    - kubectl: get pods -o jsonpath='{range .items[*]}{.metadata.name}={.spec.containers[0].image},{.status.phase} {end}'
      until: "db-0=app:2"
      output: |
        db-0=app:2,Pending db-1=app:1,Running

- name: A pending pod gets its deleted claim back
  files:
    db.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec: {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{name: app, image: "app:1"}]}}, serviceName: peers, replicas: 1, volumeClaimTemplates: [{metadata: {name: data, labels: {tier: fast, app: other}, annotations: {backup: nightly}}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}
  steps:
    - kubectl: apply -f db.yaml
      output: |
        statefulset.apps/db created
    - kubectl: get pods -o jsonpath='{range .items[*]}{.metadata.name}={.spec.containers[0].image},{.status.phase} {end}'
      until: "db-0"
      output: |
        db-0=app:1,Pending
    # kubectl would wait forever if the claim came back before it had seen it gone.
    - kubectl: delete pvc data-db-0 --wait=false
      output: |
        persistentvolumeclaim "data-db-0" deleted from $NS namespace
    - kubectl: get pvc -o jsonpath='terminating:{.items[*].metadata.deletionTimestamp}.'
      until: "terminating:\\."
      output: |
        terminating:.
    - kubectl: annotate pod db-0 touched=yes
      output: |
        pod/db-0 annotated
    - kubectl: get pvc -o jsonpath='claims:{.items[*].metadata.name}.'
      until: "data-db-0"
      output: |
        claims:data-db-0.

- name: A scale-down deletes claims if the retention policy says so
  files:
    db.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec: {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{name: app, image: "app:1"}]}}, serviceName: peers, replicas: 2, podManagementPolicy: Parallel, persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}, volumeClaimTemplates: [{metadata: {name: data, labels: {tier: fast, app: other}, annotations: {backup: nightly}}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}
  steps:
    - kubectl: apply -f db.yaml
      output: |
        statefulset.apps/db created
    - kubectl: get statefulset db -o jsonpath='replicas={.status.replicas} current={.status.currentReplicas} updated={.status.updatedReplicas} available={.status.availableReplicas}'
      until: "replicas=2"
      output: |
        replicas=2 current=2 updated=2 available=0
    - kubectl: scale statefulset db --replicas=1
      output: |
        statefulset.apps/db scaled
    - kubectl: get pvc -o jsonpath='claims:{.items[*].metadata.name}.'
      until: "claims:data-db-0\\."
      output: |
        claims:data-db-0.

- name: The pod of a node that does not exist is replaced
  files:
    db.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec: {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {nodeName: $NS, containers: [{name: app, image: "app:1"}]}}, serviceName: peers, replicas: 1}
  steps:
    - kubectl: apply -f db.yaml
      output: |
        statefulset.apps/db created
    - request: PATCH /api/v1/namespaces/$NS/pods/db-0/status
      headers: {content-type: application/merge-patch+json}
      body: {status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
      jsonpath: "{.metadata.name}"
      until: ^db
      status: 200
      output: |
        db-0
    - kubectl: delete pod db-0 --wait=false
      output: |
        pod "db-0" deleted from $NS namespace
    - kubectl: get pod db-0 -o jsonpath='grace={.metadata.deletionGracePeriodSeconds}'
      until: "grace=\\d"
      output: |
        grace=30
    - kubectl: get pods -o jsonpath='{range .items[*]}{.metadata.name}={.spec.containers[0].image},{.status.phase} {end}'
      until: "Pending"
      output: |
        db-0=app:1,Pending
    - kubectl: delete statefulset db
      output: |
        statefulset.apps "db" deleted from $NS namespace

- name: A terminating pod is replaced once its node is out of service
  files:
    db.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec: {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {nodeName: $NS, containers: [{name: app, image: "app:1"}]}}, serviceName: peers, replicas: 1}
    node.yaml: |
      apiVersion: v1
      kind: Node
      metadata: {name: $NS}
      spec: {taints: [{key: example.com/reserved, effect: NoSchedule}]}
  steps:
    - kubectl: apply -f db.yaml
      output: |
        statefulset.apps/db created
    - kubectl: apply -f node.yaml
      output: |
        node/$NS created
    - request: PATCH /api/v1/nodes/$NS/status
      headers: {content-type: application/merge-patch+json}
      body: {status: {conditions: [{type: Ready, status: Unknown}]}}
      jsonpath: "{.metadata.name}"
      status: 200
      output: |
        $NS
    - request: PATCH /api/v1/namespaces/$NS/pods/db-0/status
      headers: {content-type: application/merge-patch+json}
      body: {status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
      jsonpath: "{.metadata.name}"
      until: ^db
      status: 200
      output: |
        db-0
    - kubectl: delete pod db-0 --wait=false
      output: |
        pod "db-0" deleted from $NS namespace
    - kubectl: get pod db-0 -o jsonpath='grace={.metadata.deletionGracePeriodSeconds}'
      until: "grace=\\d"
      output: |
        grace=30
    - kubectl: get pods -o jsonpath='{range .items[*]}{.metadata.name}={.spec.containers[0].image},{.status.phase} {end}'
      output: |
        db-0=app:1,Running
    - kubectl: taint node $NS node.kubernetes.io/out-of-service=nodeshutdown:NoSchedule
      output: |
        node/$NS tainted
    - kubectl: get pods -o jsonpath='{range .items[*]}{.metadata.name}={.spec.containers[0].image},{.status.phase} {end}'
      until: "Pending"
      output: |
        db-0=app:1,Pending
    - kubectl: delete statefulset db
      output: |
        statefulset.apps "db" deleted from $NS namespace
    - kubectl: delete node $NS
      output: |
        Warning: deleting cluster-scoped resources, not scoped to the provided namespace
        node "$NS" deleted
