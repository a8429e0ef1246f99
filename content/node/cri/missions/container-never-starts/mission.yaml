title: { en: A container that never starts, zh: 容器始终没有启动 }
summary:
  en: The pods have a node, but the server has never written a line of log.
  zh: Pod 已经分到了节点，程序却连一行日志都没写过。
minutes: 6
difficulty: easy
cluster: { nodes: 1 }

parameters:
  app: [feedback, comments, reviews, visitors]
  version: ["1.0", "1.1"]
  key: [password, db-password, DB_PASSWORD]
  usedKey: ((key))
  image: guestbook:((version))
  initImage: guestbook:((version))
manifests: |
  apiVersion: v1
  kind: Secret
  metadata: { name: database }
  stringData: { ((key)): example, username: ((app)) }
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: ((app)) }
  spec:
    replicas: 2
    selector:
      matchLabels: { app: ((app)) }
    template:
      metadata:
        labels: { app: ((app)) }
      spec:
        initContainers:
        - name: migrate
          image: ((initImage))
          command: [sh, -c, echo the schema is up to date]
        containers:
        - name: server
          image: ((image))
          env:
          - name: PASSWORD
            valueFrom:
              secretKeyRef: { name: database, key: ((usedKey)) }
settle: 8s

why:
  ask:
    - why deployment/((app))
causes:
  - id: no-tag
    label:
      en: The server's image can't be pulled
      zh: 主容器的镜像拉取不到
    evidence:
      - 'guestbook:latest'
      - '[iI]mage\W+guestbook("|$)'
      - '\s(ErrImagePull|ImagePullBackOff)\s+\d'
      - '\sserver\s+guestbook\s'
    sharedEvidence:
      - '[rR]eason:\s+(ErrImagePull|ImagePullBackOff)'
      - 'Error: (ErrImagePull|ImagePullBackOff)'
    why:
      reaches: deployment/((app)) .spec.template.spec.containers[server].image
    parameters: { image: guestbook }
    solution:
      - kubectl get pods
      - kubectl events --types=Warning
      - kubectl set image deployment/((app)) server=guestbook:((version))
  - id: init-image
    label:
      en: The init container's image can't be pulled
      zh: Init 容器的镜像拉取不到
    evidence:
      - 'guestbook:v\d'
      - 'Init:(ErrImagePull|ImagePullBackOff)'
    sharedEvidence:
      - '[rR]eason:\s+(ErrImagePull|ImagePullBackOff)'
      - 'Error: (ErrImagePull|ImagePullBackOff)'
    why:
      reaches: deployment/((app)) .spec.template.spec.initContainers[migrate].image
    parameters: { initImage: "guestbook:v((version))" }
    solution:
      - kubectl get pods
      - kubectl events --types=Warning
      - kubectl set image deployment/((app)) migrate=guestbook:((version))
    wrongFixes:
      - name: skipping the migration
        run:
          - kubectl patch deployment ((app)) -p '{"spec":{"template":{"spec":{"initContainers":null}}}}'
  - id: secret-key
    label:
      en: A variable refers to a key that its Secret doesn't have
      zh: 环境变量引用了 Secret 里不存在的键
    evidence:
      - 'find key pass\b'
      - 'key\W+pass\b'
      - 'CreateContainerConfigError'
    why:
      reaches: deployment/((app)) .spec.template.spec.containers[server].env
    parameters: { usedKey: pass }
    solution:
      - kubectl get pods
      - kubectl events --types=Warning
      - kubectl describe secret database
      - kubectl patch deployment ((app)) -p '{"spec":{"template":{"spec":{"containers":[{"name":"server","env":[{"name":"PASSWORD","valueFrom":{"secretKeyRef":{"key":"((key))"}}}]}]}}}}'
    wrongFixes:
      - name: starting without the password
        run:
          - kubectl patch deployment ((app)) -p '{"spec":{"template":{"spec":{"containers":[{"name":"server","env":[{"name":"PASSWORD","valueFrom":{"secretKeyRef":{"optional":true}}}]}]}}}}'
      - name: importing the Secret, but taking the password from a copy
        run:
          - kubectl create configmap copy --from-literal=PASSWORD=example
          - kubectl patch deployment ((app)) -p '{"spec":{"template":{"spec":{"containers":[{"name":"server","env":null,"envFrom":[{"secretRef":{"name":"database"}},{"configMapRef":{"name":"copy"}}]}]}}}}'
    rightFixes:
      - name: importing the whole Secret, and referring to its key
        run:
          - kubectl patch deployment ((app)) -p '{"spec":{"template":{"spec":{"containers":[{"name":"server","envFrom":[{"prefix":"DB_","secretRef":{"name":"database"}}],"env":[{"name":"PASSWORD","valueFrom":null,"value":"$(DB_((key)))"}]}]}}}}'
decoys:
  - en: "The init container fails, so the server is never started"
    zh: Init 容器运行失败，主容器因此一直没有启动

traffic:
  login: { command: kubectl exec deployment/((app)) -c server -- printenv PASSWORD, expect: "^example$", every: 4s }
goals:
  - text: { en: "Two pods are ready, with release ((version)) in all containers", zh: "两个 Pod 就绪，且所有容器都是 ((version)) 版" }
    check: >-
      size(readyPods("app=((app))").filter(p, image(p) == "guestbook:((version))"
      && p.spec.initContainers[0].image == image(p))) >= 2
  - text: { en: Those pods have the database password, zh: 这两个 Pod 拿到了数据库密码 }
    check: traffic.login.ok >= 1
rules:
  - text: { en: The migration still runs before the server, zh: 程序启动前仍要先执行数据迁移 }
    check: pods("app=((app))").all(p, size(p.spec.initContainers) == 1)

review:
  edition: 3
  allow:
    - { harm: program, detail: "version guestbook:((version))" }
  checks:
    - problem:
        en: The password no longer comes from the Secret `database`, so the server will miss its next change.
        zh: 密码不再来自 Secret `database`，下次改密码时服务器就跟不上了。
      check: >-
        [get("deploy", "((app))").spec.template.spec.containers[0]].all(c,
        [c.?env.orValue([]).filter(e, e.?valueFrom.secretKeyRef.name.orValue("") == "database")].all(fromSecret,
        (size(fromSecret) > 0 || c.?envFrom.orValue([]).exists(s, s.?secretRef.name.orValue("") == "database"))
        && c.?env.orValue([]).all(e, e.name != "PASSWORD" || e in fromSecret || e.?value.orValue("").startsWith("$("))
        && !objects("configmaps").exists(m, has(m.data) && m.data.exists(name, m.data[name] == "example")
        && c.?envFrom.orValue([]).exists(s, s.?configMapRef.name.orValue("") == m.metadata.name))))
    - problem:
        en: The Secret `database` has lost a key, which its other users may need.
        zh: Secret `database` 少了一个键，而它的其他使用者可能还需要这个键。
      check: initial("secret", "database").data.all(key, key in get("secret", "database").data)
