# How request bodies are decoded: types, unknown fields and empty values.

- name: A value of the wrong type is a bad request
  steps:
    - request: POST /api/v1/namespaces/$NS/configmaps
      body: {apiVersion: v1, kind: ConfigMap, metadata: {name: menu}, data: {price: 3}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 400
      output: |
        message: 'ConfigMap in version "v1" cannot be handled as a ConfigMap: json: cannot unmarshal number into Go struct field ConfigMap.data of type string'
    - request: POST /api/v1/namespaces/$NS/configmaps
      body: {apiVersion: v1, kind: ConfigMap, metadata: {name: menu, labels: {open: true}}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 400
      output: |
        message: 'ConfigMap in version "v1" cannot be handled as a ConfigMap: json: cannot unmarshal bool into Go struct field ObjectMeta.metadata.labels of type string'
    - request: POST /api/v1/namespaces/$NS/configmaps
      body: {apiVersion: v1, kind: ConfigMap, metadata: {name: menu}, data: []}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 400
      output: |
        message: 'ConfigMap in version "v1" cannot be handled as a ConfigMap: json: cannot unmarshal array into Go struct field ConfigMap.data of type map[string]string'
    - request: POST /apis/apps/v1/namespaces/$NS/deployments
      body: {apiVersion: apps/v1, kind: Deployment, metadata: {name: shop}, spec: {selector: {matchLabels: {app: shop}}, template: {metadata: {labels: {app: shop}}, spec: {containers: [{name: app, image: "shop:1"}]}}, replicas: "3"}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 400
      output: |
        message: 'Deployment in version "v1" cannot be handled as a Deployment: json: cannot unmarshal string into Go struct field DeploymentSpec.spec.replicas of type int32'
    - request: POST /apis/apps/v1/namespaces/$NS/deployments
      body: {apiVersion: apps/v1, kind: Deployment, metadata: {name: shop}, spec: {selector: {matchLabels: {app: shop}}, template: {metadata: {labels: {app: shop}}, spec: {containers: [{name: app, image: "shop:1"}]}}, replicas: 1.5}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 400
      output: |
        message: 'Deployment in version "v1" cannot be handled as a Deployment: json: cannot unmarshal number 1.5 into Go struct field DeploymentSpec.spec.replicas of type int32'
    - request: POST /apis/apps/v1/namespaces/$NS/deployments
      body: {apiVersion: apps/v1, kind: Deployment, metadata: {name: shop}, spec: {selector: {matchLabels: {app: shop}}, template: {metadata: {labels: {app: shop}}, spec: {containers: [{name: app, image: "shop:1"}]}}, strategy: Recreate}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 400
      output: |
        message: 'Deployment in version "v1" cannot be handled as a Deployment: json: cannot unmarshal string into Go struct field DeploymentSpec.spec.strategy of type v1.DeploymentStrategy'
    - request: POST /apis/apps/v1/namespaces/$NS/deployments
      body: {apiVersion: apps/v1, kind: Deployment, metadata: {name: shop}, spec: {selector: {matchLabels: {app: shop}}, template: {metadata: {labels: {app: shop}}, spec: {containers: [{name: app, image: "shop:1", ports: [80]}]}}}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 400
      output: |
        message: 'Deployment in version "v1" cannot be handled as a Deployment: json: cannot unmarshal number into Go struct field Container.spec.template.spec.containers.ports of type v1.ContainerPort'
    - request: POST /apis/apps/v1/namespaces/$NS/deployments
      body: {apiVersion: apps/v1, kind: Deployment, metadata: {name: shop}, spec: {selector: {matchLabels: {app: shop}}, template: {metadata: {labels: {app: shop}}, spec: {containers: [{name: app, image: "shop:1", ports: [{containerPort: 80, protocol: 6}]}]}}}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 400
      output: |
        message: 'Deployment in version "v1" cannot be handled as a Deployment: json: cannot unmarshal number into Go struct field ContainerPort.spec.template.spec.containers.ports.protocol of type v1.Protocol'
    - request: POST /apis/apps/v1/namespaces/$NS/deployments
      body: {apiVersion: apps/v1, kind: Deployment, metadata: {name: shop}, spec: {selector: {matchLabels: {app: shop}}, template: {metadata: {labels: {app: shop}}, spec: {containers: [{name: app, image: "shop:1", resources: {limits: {memory: "1GB"}}}]}}}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 400
      output: |
        message: 'Deployment in version "v1" cannot be handled as a Deployment: quantities must match the regular expression ''^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'''
    - request: POST /apis/apps/v1/namespaces/$NS/deployments
      body: {apiVersion: apps/v1, kind: Deployment, metadata: {name: shop}, spec: {selector: {matchLabels: {app: shop}}, template: {metadata: {labels: {app: shop}}, spec: {containers: [{name: app, image: "shop:1", livenessProbe: {httpGet: {port: true}}}]}}}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 400
      output: |
        message: 'Deployment in version "v1" cannot be handled as a Deployment: json: cannot unmarshal bool into Go struct field HTTPGetAction.spec.template.spec.containers.livenessProbe.httpGet.port of type int32'
    - request: POST /api/v1/namespaces/$NS/secrets
      body: {metadata: {name: key}, data: {key: "open sesame"}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 400
      output: |
        message: 'Secret in version "v1" cannot be handled as a Secret: illegal base64 data at input byte 4'
    - request: POST /apis/coordination.k8s.io/v1/namespaces/$NS/leases
      body: {metadata: {name: lock}, spec: {renewTime: "1999-01-01T00:00:00Z"}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 400
      output: |
        message: 'Lease in version "v1" cannot be handled as a Lease: parsing time "1999-01-01T00:00:00Z" as "<microtime>07:00": cannot parse "Z" as ".000000"'
    - request: POST /api/v1/namespaces/$NS/configmaps
      body: {apiVersion: v1, kind: Secret, metadata: {name: menu}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 400
      output: |
        message: 'Secret in version "v1" cannot be handled as a ConfigMap: converting (v1.Secret) to (core.ConfigMap): unknown conversion'
    - request: POST /api/v1/namespaces/$NS/configmaps
      headers: {content-type: application/xml}
      body: soup
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*"
      status: 415
      output: |
        message: 'the body of the request was in an unknown format - accepted media types include: application/json, application/yaml, application/vnd.kubernetes.protobuf'

- name: Unknown and duplicate fields follow fieldValidation
  steps:
    - request: POST /apis/apps/v1/namespaces/$NS/deployments?fieldValidation=Strict
      body: {apiVersion: apps/v1, kind: Deployment, metadata: {name: shop}, spec: {selector: {matchLabels: {app: shop}}, template: {metadata: {labels: {app: shop}}, spec: {containers: [{name: app, image: "shop:1", imag: x}]}}, replica: 1}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 400
      output: |
        message: 'Deployment in version "v1" cannot be handled as a Deployment: strict decoding error: unknown field "spec.template.spec.containers[0].imag", unknown field "spec.replica"'
    - request: POST /api/v1/namespaces/$NS/configmaps?fieldValidation=Strict
      body: "{\"metadata\":{\"name\":\"menu\"},\"data\":{\"a\":\"1\",\"a\":\"2\"}}"
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 400
      output: |
        message: 'ConfigMap in version "v1" cannot be handled as a ConfigMap: strict decoding error: duplicate field "data.a"'
    - request: POST /api/v1/namespaces/$NS/configmaps?fieldValidation=Loose
      body: {apiVersion: v1, kind: ConfigMap, metadata: {name: menu}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 422
      output: |
        message: 'CreateOptions.meta.k8s.io "" is invalid: fieldValidation: Unsupported value: "Loose": supported values: "", "Ignore", "Strict", "Warn"'
    - request: POST /api/v1/namespaces/$NS/configmaps?dryRun=All&fieldValidation=Ignore
      body: {apiVersion: v1, kind: ConfigMap, metadata: {name: menu}, spec: 1}
      jsonpath: "[{.spec}]"
      status: 201
      output: |
        []
    - request: POST /api/v1/namespaces/$NS/configmaps
      body: {apiVersion: v1, kind: ConfigMap, metadata: {name: menu}, spec: 1}
      jsonpath: "[{.spec}]"
      status: 201
      output: |
        Warning: unknown field "spec"
        []
    - request: PATCH /api/v1/namespaces/$NS/configmaps/menu
      headers: {content-type: application/json-patch+json}
      body: [{op: add, path: "/spec", value: 1}]
      jsonpath: "[{.spec}]"
      status: 200
      output: |
        Warning: unknown field "spec"
        []
    - request: PATCH /api/v1/namespaces/$NS/configmaps/menu?fieldValidation=Strict
      headers: {content-type: application/strategic-merge-patch+json}
      body: {spec: 1}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*"
      status: 422
      output: |
        message: ' "" is invalid: patch: Invalid value: "map[spec:1]": strict decoding error: unknown field "spec"'
    - request: PATCH /api/v1/namespaces/$NS/configmaps/menu
      headers: {content-type: application/strategic-merge-patch+json}
      body: {data: {price: 3}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*"
      status: 422
      output: |
        message: ' "" is invalid: patch: Invalid value: "map[data:map[price:3]]": cannot convert int64 to string'

- name: Empty optional values are dropped, and quantities become canonical
  steps:
    - request: POST /apis/apps/v1/namespaces/$NS/deployments
      body: {apiVersion: apps/v1, kind: Deployment, metadata: {name: shop}, spec: {selector: {matchLabels: {app: shop}}, template: {metadata: {labels: {app: shop}}, spec: {containers: [{name: app, image: "shop:1", args: [], tty: false, env: [{name: A, value: ""}], resources: {limits: {cpu: 0.5, memory: "1024Mi"}}}]}}, replicas: 0, paused: false}}
      jsonpath: "[{.spec.paused}] {.spec.replicas} [{.spec.template.spec.containers[0].args}{.spec.template.spec.containers[0].tty}] {.spec.template.spec.containers[0].env} {.spec.template.spec.containers[0].resources}"
      status: 201
      output: |
        [] 0 [] [{"name":"A"}] {"limits":{"cpu":"500m","memory":"1Gi"}}
    - request: POST /api/v1/namespaces/$NS/configmaps
      headers: {content-type: application/yaml}
      body: "metadata: {name: menu}

        data: {soup: null}\n"
      jsonpath: "{.data}"
      status: 201
      output: |
        {"soup":""}
