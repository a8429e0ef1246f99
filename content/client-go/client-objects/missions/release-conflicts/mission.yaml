title: { en: The release gets a conflict, zh: 发布时遇到冲突 }
summary:
  en: The deploy script gets 409 Conflict, however often it is retried.
  zh: 发布脚本不管重试多少次，都返回 409 Conflict。
minutes: 10
difficulty: medium
cluster: { nodes: 1 }

parameters:
  app: [cart, profile, search, reviews]
  minor: { from: 3, to: 19 }
  apply: kubectl apply --server-side --field-manager=pipeline
files:
  release.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: ((app))
    spec:
      replicas: 2
      selector: { matchLabels: { app: ((app)) } }
      template:
        metadata: { labels: { app: ((app)) } }
        spec:
          containers:
          - name: web
            image: ((app)):2.((minor))
setup:
  - |
    echo 'apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: ((app))
    spec:
      replicas: 2
      selector: { matchLabels: { app: ((app)) } }
      template:
        metadata: { labels: { app: ((app)) } }
        spec:
          containers:
          - name: web
            image: ((app)):2.0' | ((apply)) -f -
settle: 3s

why:
  ask:
    - ((apply)) -f release.yaml
    - why request
causes:
  - id: replicas
    why:
      reaches: "--field-manager=capacity-planner"
    setup:
      - kubectl patch deployment ((app)) --field-manager=capacity-planner -p '{"spec":{"replicas":4}}'
    solution:
      - ((apply)) -f release.yaml
      - cat release.yaml | grep -v replicas | ((apply)) -f -
    wrongFixes:
      - name: force the conflicts
        run: ["((apply)) --force-conflicts -f release.yaml"]
  - id: hotfix
    why:
      reaches: kubectl set image
    setup:
      - kubectl set image deployment/((app)) web=((app)):2.0-hotfix
    solution:
      - ((apply)) -f release.yaml
      - ((apply)) --force-conflicts -f release.yaml
    wrongFixes:
      - name: set the image by hand
        run: [kubectl set image deployment/((app)) web=((app)):2.((minor))]
  - id: stale-version
    why:
      reaches: "-f release.yaml"
    files:
      release.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: ((app))
          resourceVersion: "((minor))"
        spec:
          replicas: 2
          selector: { matchLabels: { app: ((app)) } }
          template:
            metadata: { labels: { app: ((app)) } }
            spec:
              containers:
              - name: web
                image: ((app)):2.((minor))
    solution:
      - ((apply)) -f release.yaml
      - kubectl get deployment ((app)) -o jsonpath='{.metadata.resourceVersion}'
      - sed -i /resourceVersion/d release.yaml
      - ((apply)) -f release.yaml
    wrongFixes:
      - name: paste the current version
        run:
          - version=$(kubectl get deployment ((app)) -o jsonpath='{.metadata.resourceVersion}')
          - 'sed -i "s/resourceVersion.*/resourceVersion: ''$version''/" release.yaml'
          - ((apply)) -f release.yaml
expectedErrors: ["[Cc]onflict"]

goals:
  - text:
      en: The pipeline's server-side apply succeeds
      zh: 流水线的服务端应用执行成功
    ran: 'kubectl apply.*--field-manager[= ]pipeline'
    output: 'serverside-applied$'
  - text:
      en: All pods run `((app)):2.((minor))` and are ready
      zh: 所有 Pod 都运行 `((app)):2.((minor))` 且已就绪
    check: >-
      pods("app=((app))").all(p, image(p) == "((app)):2.((minor))")
      && size(readyPods("app=((app))")) == initial("deploy", "((app))").spec.replicas
rules:
  - text:
      en: The release doesn't reduce the app's capacity
      zh: 发布不能降低应用的容量
    check: get("deploy", "((app))").spec.replicas >= initial("deploy", "((app))").spec.replicas

review:
  edition: 3
  allow:
    - { harm: program, detail: "version ((app)):2.((minor))" }
  checks:
    - problem:
        en: "`release.yaml` names a newer `resourceVersion`. That one is stale too by now, so the next release will conflict again."
        zh: "`release.yaml` 里换成了较新的 `resourceVersion`，但它现在也已经过期，下一次发布还会冲突。"
      check: >-
        file("release.yaml").split("\n").all(line, !line.trim().startsWith("resourceVersion")
        || line.trim() == 'resourceVersion: "((minor))"')
    - problem:
        en: The capacity planner no longer owns `replicas`, so the next release will overwrite its decision.
        zh: 容量规划工具不再拥有 `replicas` 字段，下一次发布会覆盖它的决定。
      check: >-
        initial("deploy", "((app))").metadata.managedFields.all(m, m.manager != "capacity-planner")
        || get("deploy", "((app))").metadata.managedFields.exists(m, m.manager == "capacity-planner")
    - problem:
        en: The pipeline's apply did not set the image. Another manager owns it, so the next release will conflict again.
        zh: 镜像不是由流水线的 apply 设置的。这个字段属于别的管理者，下一次发布还会冲突。
      check: >-
        get("deploy", "((app))").metadata.managedFields.all(m, m.manager == "pipeline"
        || !m.fieldsV1[?"f:spec"][?"f:template"][?"f:spec"][?"f:containers"].orValue({}).exists(key,
        "f:image" in m.fieldsV1["f:spec"]["f:template"]["f:spec"]["f:containers"][key]))
