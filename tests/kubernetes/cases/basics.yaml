# Creating, reading and deleting objects. cluster/README.md describes this format.

- name: A ConfigMap is created, changed and deleted
  files:
    menu.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: menu}
      data: {soup: miso}
  steps:
    - kubectl: apply -f menu.yaml
      output: |
        configmap/menu created
    - kubectl: create -f menu.yaml
      fails: true
      output: |
        Error from server (AlreadyExists): error when creating "menu.yaml": configmaps "menu" already exists
    - kubectl: get configmap menu
      output: |
        NAME   DATA   AGE
        menu   1   <age>
    - request: PATCH /api/v1/namespaces/$NS/configmaps/menu
      headers: {content-type: application/merge-patch+json}
      body: {data: {tea: green}}
      jsonpath: "{.data}"
      status: 200
      output: |
        {"soup":"miso","tea":"green"}
    - kubectl: delete configmap menu
      output: |
        configmap "menu" deleted from $NS namespace
    - request: GET /api/v1/namespaces/$NS/configmaps/menu
      status: 404
      output: |
        apiVersion: v1
        code: 404
        details:
          kind: configmaps
          name: menu
        kind: Status
        message: configmaps "menu" not found
        metadata: {}
        reason: NotFound
        status: Failure

- name: A Deployment gets its pods
  steps:
    - kubectl: create deployment shop --image=shop:1 --replicas=2
      output: |
        deployment.apps/shop created
    - kubectl: get pods
      until: (Pending[^]*){2}
      output: |
        NAME   READY   STATUS   RESTARTS   AGE
        shop-<hash>-<random>   0/1   Pending   0   <age>
        shop-<hash>-<random>   0/1   Pending   0   <age>
