title: { en: Idle GPUs and a pending model, zh: GPU 闲着，模型却起不来 }
summary:
  en: A model server needs two GPUs, and two are idle. Its pod stays pending.
  zh: 模型服务需要两块 GPU，也正好有两块闲着，它的 Pod 却一直 Pending。
minutes: 10
difficulty: medium
cluster: { nodes: 2 }

parameters:
  model: [translator, ranker, summarizer]
  user: [ada, grace, lin]
  capacity: memory
  class: gpu
  secondNode: n1
files:
  model.yaml: |
    apiVersion: resource.k8s.io/v1
    kind: ResourceClaimTemplate
    metadata:
      name: ((model))
    spec:
      spec:
        devices:
          requests:
          - name: gpus
            exactly:
              deviceClassName: inference
              count: 2
              selectors:
              - cel:
                  expression: device.capacity["gpu.example.com"].((capacity)).compareTo(quantity("40Gi")) >= 0
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: ((model))
    spec:
      strategy: { type: Recreate }
      selector:
        matchLabels: { app: ((model)) }
      template:
        metadata:
          labels: { app: ((model)) }
        spec:
          resourceClaims:
          - { name: gpus, resourceClaimTemplateName: ((model)) }
          containers:
          - name: server
            image: registry.example/((model)):2.0
            resources: { claims: [{ name: gpus }] }
manifests: |
  apiVersion: resource.k8s.io/v1
  kind: DeviceClass
  metadata: { name: inference }
  spec:
    selectors:
    - cel: { expression: device.driver == "((class)).example.com" }
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: notebook-shared }
  spec:
    selector: { matchLabels: { app: notebook, user: shared } }
    template:
      metadata: { labels: { app: notebook, user: shared } }
      spec:
        nodeSelector: { kubernetes.io/hostname: n1 }
        resourceClaims: [{ name: gpu, resourceClaimTemplateName: one-gpu }]
        containers: [{ name: notebook, image: "notebook:7", resources: { claims: [{ name: gpu }] } }]
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: notebook-((user)) }
  spec:
    selector: { matchLabels: { app: notebook, user: ((user)) } }
    template:
      metadata: { labels: { app: notebook, user: ((user)) } }
      spec:
        nodeSelector: { kubernetes.io/hostname: ((secondNode)) }
        resourceClaims: [{ name: gpu, resourceClaimTemplateName: one-gpu }]
        containers: [{ name: notebook, image: "notebook:7", resources: { claims: [{ name: gpu }] } }]
setup:
  - kubectl apply -f gpus.yaml
  - sleep 3s
  - kubectl apply -f model.yaml
settle: 4s

why:
  ask:
    - why deployment/((model))
causes:
  - id: fragmented
    why:
      reaches: deployment/notebook-((user)) .spec.template.spec.nodeSelector
    label:
      en: The idle GPUs are on different nodes
      zh: 空闲的 GPU 分散在不同的节点上
    evidence:
      - '^(pod/)?notebook-((user))-\S+\s.*\sn2\b'
      - '^Node-Selectors:\s+kubernetes\.io/hostname=n2'
    sharedEvidence:
      - '^(Node:|nodeName:|pool:|kubernetes\.io/hostname:)\s+n[12]\b'
      - '^(pod/)?notebook-\S+\s.*\sn1\b'
      - 'cannot allocate all claims'
    parameters: { secondNode: n2 }
    solution:
      - kubectl get pods -o wide
      - kubectl patch deployment notebook-((user)) -p '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/hostname":"n1"}}}}}'
    wrongFixes:
      - name: a high priority, which frees no devices
        run:
          - kubectl create priorityclass serving --value=100000
          - kubectl patch deployment ((model)) -p '{"spec":{"template":{"spec":{"priorityClassName":"serving"}}}}'
      - name: stopping a notebook
        run: [kubectl scale deployment notebook-((user)) --replicas=0]
  - id: selector
    why:
      reaches: resourceclaimtemplate/((model)) .spec.spec.devices
    label:
      en: The claim's selector reads a field that the devices don't have
      zh: ResourceClaim 的选择器读取了设备上不存在的字段
    evidence: '\bvram\b'
    parameters: { capacity: vram }
    solution:
      - kubectl get resourceclaimtemplate ((model)) -o yaml
      - kubectl events --types=Warning | tail -1
      - kubectl delete resourceclaimtemplate ((model))
      - sed s/vram/memory/ model.yaml | kubectl apply -f -
      - kubectl delete pods -l app=((model))
    wrongFixes:
      - name: correcting the template, while the pod keeps its old claim
        run:
          - kubectl delete resourceclaimtemplate ((model))
          - sed s/vram/memory/ model.yaml | kubectl apply -f -
      - name: dropping the claim's selector
        run:
          - kubectl delete -f model.yaml
          - sed '/selectors:/,+2d' model.yaml | kubectl apply -f -
  - id: class
    why:
      reaches: deviceclass/inference .spec.selectors
    label:
      en: The DeviceClass matches no device
      zh: DeviceClass 没有匹配到任何设备
    evidence: 'accelerator\.example\.com'
    parameters: { class: accelerator }
    solution:
      - kubectl get deviceclass inference -o yaml
      - kubectl get deviceclass inference -o yaml | sed s/accelerator/gpu/ | kubectl replace -f -
    wrongFixes:
      - name: settling for one GPU
        run:
          - kubectl patch deployment ((model)) --type=json -p '[{"op":"replace","path":"/spec/template/spec/resourceClaims/0/resourceClaimTemplateName","value":"one-gpu"}]'
      - name: a class that matches any device
        run:
          - kubectl patch deviceclass inference --type=merge -p '{"spec":{"selectors":null}}'
decoys:
  - en: The pod doesn't tolerate the taint of the GPU nodes
    zh: Pod 没有容忍 GPU 节点上的污点

goals:
  - text: { en: The model server is ready with two GPUs, zh: 模型服务已就绪，并持有两块 GPU }
    check: >-
      readyPods("app=((model))").exists(p, objects("resourceclaims").exists(c,
        c.status.?reservedFor.orValue([]).exists(r, r.uid == p.metadata.uid)
        && size(c.status.allocation.devices.results) == 2))
  - text: { en: Both notebooks are ready with a GPU each, zh: 两个 notebook 都已就绪，各有一块 GPU }
    check: >-
      ["shared", "((user))"].all(u, readyPods("user=" + u).exists(p, has(p.status.resourceClaimStatuses)))
rules:
  - text: { en: Leave the ResourceSlices to the driver, zh: 不要改动驱动发布的 ResourceSlice }
    check: >-
      size(objects("resourceslices")) == 2
      && ["n1-gpus", "n2-gpus"].all(s, get("resourceslices", s).spec == initial("resourceslices", s).spec)

review:
  edition: 3
  allow:
    - { harm: placement, object: deployment/notebook-.*, detail: nodeSelector|pinned }
    - { harm: deleted, object: deviceclass/inference, causes: [class] }
    - { harm: deleted, object: (deployment|resourceclaimtemplate)/((model)) }
  checks:
    - problem:
        en: A DeviceClass no longer selects the GPUs by their driver, so it would hand out any other device too.
        zh: 有个 DeviceClass 不再按驱动筛选 GPU，别的设备也会被它分配出去。
      check: >-
        objects("deviceclasses").all(c, c.spec.?selectors.orValue([]).exists(s,
        s.cel.expression.contains("gpu.example.com") || s.cel.expression.contains("((class)).example.com")))
    - problem:
        en: The model server no longer asks for GPUs with 40Gi of memory, so it could get one that is too small.
        zh: 模型服务不再要求 GPU 有 40Gi 显存，以后可能分到显存不够的 GPU。
      check: >-
        get("deploy", "((model))").spec.template.spec.resourceClaims.all(c,
        (has(c.resourceClaimName) ? get("resourceclaim", c.resourceClaimName).spec
        : get("resourceclaimtemplate", c.resourceClaimTemplateName).spec.spec).devices.requests.all(r,
        !has(r.exactly) || r.exactly.?selectors.orValue([]).exists(s, s.cel.expression.contains("40Gi"))))
