- name: patches of the wrong shape
  steps:
    - kubectl: create deployment till --image=app:1 --replicas=0
      output: |
        deployment.apps/till created
    - kubectl: patch deployment till --type=json -p '{"spec":{}}'
      fails: true
      output: |
        Error from server (BadRequest): error decoding patch: json: cannot unmarshal object into Go value of type []handlers.jsonPatchOp
    - kubectl: patch deployment till -p '[{"op":"remove","path":"/spec"}]'
      fails: true
      output: |
        Error from server (BadRequest): json: cannot unmarshal array into Go value of type map[string]interface {}
    - kubectl: patch deployment till --type=merge -p '[]'
      fails: true
      output: |
        Error from server (BadRequest): error decoding patch: json: cannot unmarshal array into Go value of type map[string]interface {}
    - kubectl: patch deployment till -p '{"spec":{"template":{"spec":{"containers":[{"image":"app:2"}]}}}}'
      fails: true
      output: |
        Error from server: map: map[image:app:2] does not contain declared merge key: name
    - kubectl: patch deployment till -p '{"metadata":{"uid":"other"}}'
      fails: true
      output: |
        The Deployment "till" is invalid: metadata.uid: Invalid value: "other": field is immutable
    - kubectl: get deployment till --subresource=scale
      output: |
        NAME   DESIRED   AVAILABLE   AGE
        till   0   0   <age>
- name: malformed list options
  steps:
    - request: GET /api/v1/namespaces/$NS/pods?limit=ten
      status: 400
      output: |
        apiVersion: v1
        code: 400
        kind: Status
        message: 'strconv.ParseInt: parsing "ten": invalid syntax'
        metadata: {}
        reason: BadRequest
        status: Failure
    - request: GET /api/v1/namespaces/$NS/pods?resourceVersion=latest
      status: 400
      output: |
        apiVersion: v1
        code: 400
        kind: Status
        message: 'invalid resource version: resourceVersion: Invalid value: "latest": strconv.ParseUint: parsing "latest": invalid syntax'
        metadata: {}
        reason: BadRequest
        status: Failure
    - request: GET /api/v1/namespaces/$NS/pods?labelSelector=tier%20in%20web
      status: 400
      output: |
        apiVersion: v1
        code: 400
        kind: Status
        message: "unable to parse requirement: found 'web' expected: '('"
        metadata: {}
        reason: BadRequest
        status: Failure
- name: a delete with a failed precondition
  steps:
    - kubectl: create configmap prices
      output: |
        configmap/prices created
    - request: DELETE /api/v1/namespaces/$NS/configmaps/prices
      body: {preconditions: {uid: other}}
      status: 409
      output: |
        apiVersion: v1
        code: 409
        details:
          kind: ConfigMap
          name: prices
        kind: Status
        message: 'Operation cannot be fulfilled on ConfigMap "prices": the UID in the precondition (other) does not match the UID in record (<uid>). The object might have been deleted and then recreated'
        metadata: {}
        reason: Conflict
        status: Failure
- name: a stuck namespace says what remains
  steps:
    - request: POST /api/v1/namespaces/$NS/configmaps
      body: {metadata: {name: held, finalizers: [example.com/backup]}}
      jsonpath: "{.metadata.name}"
      status: 201
      output: |
        held
    - request: DELETE /api/v1/namespaces/$NS
      jsonpath: "{.status.phase}"
      status: 200
      output: |
        Terminating
    - request: GET /api/v1/namespaces/$NS
      jsonpath: '{.status.conditions[?(@.status=="True")].message}'
      until: finalizers remaining
      status: 200
      output: |
        Some resources are remaining: configmaps. has 1 resource instances Some content in the namespace has finalizers remaining: example.com/backup in 1 resource instances
