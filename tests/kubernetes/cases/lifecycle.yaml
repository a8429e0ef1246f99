# Deletion, conflicts, lists and namespaces.

- name: An orphaning delete leaves the dependents
  steps:
    - kubectl: create deployment till --image=till:1 --replicas=0
      output: |
        deployment.apps/till created
    - kubectl: get replicasets -o name
      until: till
      output: |
        replicaset.apps/till-<hash>
    - kubectl: delete deployment till --cascade=orphan
      output: |
        deployment.apps "till" deleted from $NS namespace
    - kubectl: get replicasets -o jsonpath='{.items[*].metadata.labels.app} {.items[*].metadata.ownerReferences}'
      output: |
        till

- name: A pod on a node waits for its grace period
  steps:
    - request: POST /api/v1/namespaces/$NS/pods
      body: {metadata: {name: till}, spec: {nodeName: absent, containers: [{name: till, image: "till:1"}]}}
      jsonpath: "{.status.phase}"
      status: 201
      output: |
        Pending
    - request: DELETE /api/v1/namespaces/$NS/pods/till
      body: {gracePeriodSeconds: 90}
      jsonpath: "{.metadata.deletionGracePeriodSeconds}"
      status: 200
      output: |
        90
    - request: PATCH /api/v1/namespaces/$NS/pods/till
      headers: {content-type: application/merge-patch+json}
      body: {metadata: {finalizers: [example.com/late]}}
      keep: "^message:.*"
      status: 422
      output: |
        message: 'Pod "till" is invalid: metadata.finalizers: Forbidden: no new finalizers can be added if the object is being deleted, found new finalizers []string{"example.com/late"}'
    - kubectl: get pods
      output: |
        NAME   READY   STATUS   RESTARTS   AGE
        till   0/1   Terminating   0   <age>

- name: A write names the version that it has seen
  steps:
    - kubectl: create configmap menu
      output: |
        configmap/menu created
    - request: PUT /api/v1/namespaces/$NS/configmaps/menu
      body: {metadata: {name: menu, resourceVersion: "1"}}
      status: 409
      output: |
        apiVersion: v1
        code: 409
        details:
          kind: configmaps
          name: menu
        kind: Status
        message: 'Operation cannot be fulfilled on configmaps "menu": the object has been modified; please apply your changes to the latest version and try again'
        metadata: {}
        reason: Conflict
        status: Failure
    - request: DELETE /api/v1/namespaces/$NS/configmaps/menu
      body: {preconditions: {uid: other}}
      keep: "^(code|reason):.*"
      status: 409
      output: |
        code: 409
        reason: Conflict
    - request: POST /api/v1/namespaces/$NS/configmaps
      body: {metadata: {name: copy, namespace: default}}
      status: 400
      output: |
        apiVersion: v1
        code: 400
        kind: Status
        message: the namespace of the provided object does not match the namespace sent on the request
        metadata: {}
        reason: BadRequest
        status: Failure
    - request: POST /api/v1/namespaces/$NS/configmaps
      body: {metadata: {}}
      keep: "^(code|message):.*"
      status: 422
      output: |
        code: 422
        message: 'ConfigMap "" is invalid: metadata.name: Required value: name or generateName is required'
    - request: PUT /api/v1/namespaces/$NS/configmaps/absent
      body: {metadata: {name: absent}}
      keep: "^(code|message):.*"
      status: 404
      output: |
        code: 404
        message: configmaps "absent" not found
    - request: DELETE /api/v1/namespaces/$NS/configmaps/menu
      jsonpath: "{.kind} {.status} {.details.name} {.details.kind}"
      status: 200
      output: |
        Status Success menu configmaps

- name: Lists come in pages, and bad requests are refused
  steps:
    - kubectl: create secret generic a
      output: |
        secret/a created
    - kubectl: create secret generic b
      output: |
        secret/b created
    - request: GET /api/v1/namespaces/$NS/secrets?limit=1
      jsonpath: "{.kind} {.items[*].metadata.name} {.metadata.remainingItemCount}"
      status: 200
      output: |
        SecretList a 1
    - request: GET /api/v1/namespaces/$NS/secrets?labelSelector=a%20b
      keep: "^(code|message):.*"
      status: 400
      output: |
        code: 400
        message: "unable to parse requirement: found 'b', expected: in, notin, =, ==, !=, gt, lt"
    - request: GET /api/v1/namespaces/$NS/gadgets
      keep: "^(code|message):.*"
      status: 404
      output: |
        code: 404
        message: the server could not find the requested resource
    - kubectl: get --raw /apis/example.com/v1/gadgets
      fails: true
      output: |
        Error from server (NotFound): the server could not find the requested resource
    - request: POST /api/v1/namespaces/$NS/secrets/a
      body: {}
      keep: "^(code|message):.*"
      status: 405
      output: |
        code: 405
        message: the server does not allow this method on the requested resource

- name: Objects need a namespace that is there to stay
  steps:
    - kubectl: create configmap menu --namespace=$NS-absent
      fails: true
      output: |
        error: failed to create configmap: namespaces "$NS-absent" not found
    - kubectl: delete namespace default
      keep: ^Error.*
      fails: true
      output: |
        Error from server (Forbidden): namespaces "default" is forbidden: this namespace may not be deleted
    - request: POST /api/v1/namespaces/$NS/configmaps
      body: {metadata: {name: held, finalizers: [example.com/keep]}}
      jsonpath: "{.metadata.name}"
      status: 201
      output: |
        held
    - request: DELETE /api/v1/namespaces/$NS
      jsonpath: "{.status.phase}"
      status: 200
      output: |
        Terminating
    - kubectl: create configmap late
      until: terminated
      fails: true
      output: |
        error: failed to create configmap: configmaps "late" is forbidden: unable to create new content in namespace $NS because it is being terminated
