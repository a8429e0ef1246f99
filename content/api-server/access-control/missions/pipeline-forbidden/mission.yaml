title: { en: The pipeline gets Forbidden, zh: 流水线被拒绝访问 }
summary:
  en: The pipeline has a Role and a RoleBinding, and still can't scale its app.
  zh: 流水线已经有 Role 和 RoleBinding，却还是无法给应用扩容。
minutes: 7
cluster: { nodes: 1 }

parameters:
  team: [shop, billing, catalog, shipping]
  account: [deployer, release-bot, runner, autopilot]
  user: system:serviceaccount:ci:((account))
  names: web
setup:
  - kubectl create namespace ci
  - kubectl create namespace ((team))
  - kubectl create serviceaccount ((account)) -n ci
  - kubectl create deployment web --image=web:1.0 -n ((team))
  - |
    echo 'apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: { name: scaler, namespace: ((team)) }
    rules:
    - { apiGroups: ["((group))"], resources: [((resources))], resourceNames: [((names))], verbs: [get, list, patch, update] }' | kubectl apply -f -
  - kubectl create rolebinding scaler -n ((team)) --role=scaler --serviceaccount=((subjectNamespace)):((account))

why:
  ask:
    - sleep 3
    - why request scale
causes:
  - id: subject
    label:
      en: The RoleBinding's subject is not the pipeline's ServiceAccount
      zh: RoleBinding 的主体不是流水线使用的 ServiceAccount
    evidence:
      - 'ServiceAccount\s+((account))\s+((team))$'
      - '\s((team))/((account))$'
      - '"name":"((account))","namespace":"((team))"'
    sharedEvidence: '^namespace: ((team))$'
    why:
      reaches: rolebinding/scaler .subjects
    parameters: { group: apps, resources: "deployments, deployments/scale", subjectNamespace: ((team)), names: "" }
    solution:
      - kubectl describe rolebinding scaler -n ((team))
      - kubectl patch rolebinding scaler -n ((team)) --type=json -p '[{"op":"replace","path":"/subjects/0/namespace","value":"ci"}]'
  - id: api-group
    label:
      en: The Role names the wrong API group
      zh: Role 里的 API 组写错了
    evidence:
      - 'deployments\.extensions'
      - '^- extensions$'
      - '\["extensions"\]'
    why:
      reaches: role/scaler .rules
    parameters: { group: extensions, resources: "deployments, deployments/scale", subjectNamespace: ci }
    solution:
      - kubectl describe role scaler -n ((team))
      - kubectl patch role scaler -n ((team)) --type=json -p '[{"op":"replace","path":"/rules/0/apiGroups","value":["apps"]}]'
    wrongFixes:
      - name: a rule for every Deployment
        run:
          - kubectl patch role scaler -n ((team)) --type=merge -p '{"rules":[{"apiGroups":["apps"],"resources":["deployments","deployments/scale"],"verbs":["get","list","patch","update"]}]}'
          - sleep 15
  - id: subresource
    label:
      en: The Role doesn't cover a subresource that the command needs
      zh: Role 没有包含这条命令需要的子资源
    evidence:
      - 'cannot \w+ resource "deployments/scale"'
      - '"resources":\["deployments"\]'
    sharedEvidence:
      - '^deployments\.apps\s'
      - '^- deployments$'
    why:
      reaches: role/scaler .rules
    parameters: { group: apps, resources: deployments, subjectNamespace: ci }
    solution:
      - kubectl scale deployment web -n ((team)) --replicas=2 --as=((user))
      - kubectl patch role scaler -n ((team)) --type=json -p '[{"op":"add","path":"/rules/0/resources/-","value":"deployments/scale"}]'
decoys:
  - en: The Role lacks a verb that the command needs
    zh: Role 缺少这条命令需要的动词
expectedErrors: [Forbidden]

traffic:
  pipeline:
    command: kubectl scale deployment web -n ((team)) --replicas=2 --as=((user))
  limits:
    command: >-
      kubectl auth can-i get secrets -n ((team)) --as=((user))
      || kubectl auth can-i patch deployments.apps --subresource=scale -n default --as=((user))
      || echo limited
    expect: ^limited
goals:
  - text:
      en: The pipeline's command succeeds three times in a row
      zh: 流水线的命令连续三次成功
    check: traffic.pipeline.ok >= 3
  - text:
      en: The pipeline can't read Secrets, or scale apps in other namespaces
      zh: 流水线不能读取 Secret，也不能给其他命名空间的应用扩缩容
    check: traffic.limits.ok >= 2

wrongFixes:
  - name: grant the edit role
    run: [kubectl create rolebinding edit -n ((team)) --clusterrole=edit --serviceaccount=ci:((account))]
rightFixes:
  - name: a Role that can only scale
    run:
      - kubectl patch role scaler -n ((team)) --type=merge -p '{"rules":[{"apiGroups":["apps"],"resources":["deployments"],"verbs":["get"]},{"apiGroups":["apps"],"resources":["deployments/scale"],"verbs":["patch"]}]}'
      - kubectl create rolebinding pipeline -n ((team)) --role=scaler --serviceaccount=ci:((account))

review:
  edition: 3
  allow:
    - harm: rights
      object: user/((user))
      detail: '(get|list|watch|patch|update) deployments(/scale)?\.(apps|extensions) in ((team))'
    - { harm: deleted, object: "role(binding)?/((team))/scaler" }
  checks:
    - problem:
        en: The pipeline may now edit every Deployment in `((team))`, although it only has to scale `web`.
        zh: 流水线现在可以修改 `((team))` 里的所有 Deployment，而它只需要给 `web` 扩容。
      # The student is not blamed for a Role that was this wide from the start.
      check: >-
        size(initial("role", "((team))/scaler").rules[0].?resourceNames.orValue([])) == 0
        || (objects("roles", "((team))") + objects("clusterroles")).filter(r,
        objects("rolebindings", "((team))").exists(b, b.roleRef.name == r.metadata.name)).all(r,
        r.rules.all(x, size(x.?resourceNames.orValue([])) > 0 || !("apps" in x.apiGroups)
        || !("deployments" in x.resources) || !x.verbs.exists(v, v in ["patch", "update"])))
