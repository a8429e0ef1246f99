questions:
  - id: group
    section: rules
    repeats: reader-role
    prompt:
      en: "A Role has `apiGroups: [\"\"]`, `resources: [pods, deployments]` and `verbs: [get, list]`. What may a user with this role do?"
      zh: "一个 Role 包含 `apiGroups: [\"\"]`、`resources: [pods, deployments]` 和 `verbs: [get, list]`。有这个角色的用户能做什么？"
    options:
      - id: both
        text: { en: "Get and list both pods and Deployments", zh: "get、list Pod 和 Deployment" }
        explanation:
          en: "`\"\"` is only the core group. Deployments are in `apps`."
          zh: "`\"\"` 只表示核心组，而 Deployment 在 `apps` 组里。"
      - id: pods
        correct: true
        text: { en: "Get and list pods, but not Deployments", zh: "get、list Pod，Deployment 则不行" }
        explanation:
          en: "The core group contains no deployments. You get no error for such a rule; it just never matches."
          zh: "核心组里没有 deployments。这样的规则不会报错，只是永远匹配不到。"
      - id: watch
        text: { en: "Run an informer that keeps a cache of the pods", zh: "运行 Informer，在本地缓存 Pod" }
        explanation:
          en: "An informer needs `list` and `watch`, and `watch` is a separate verb."
          zh: "Informer 需要 `list` 和 `watch`，而 `watch` 是另一个动词。"
      - id: logs
        text: { en: "Get pods, and read their containers' logs", zh: "get Pod，并读取其中各个容器的日志" }
        explanation:
          en: "Logs are the subresource `pods/log`, which the rule does not contain."
          zh: "日志是子资源 `pods/log`，规则里没有。"

  - id: binding
    section: objects
    prompt:
      en: "A RoleBinding in the namespace `shop` gives alice the ClusterRole `cluster-admin`. What may alice do?"
      zh: "命名空间 `shop` 里的一个 RoleBinding 把 ClusterRole `cluster-admin` 授予 alice。alice 能做什么？"
    options:
      - id: everything
        text: { en: "Everything in every namespace of the cluster", zh: "在集群的所有命名空间里做任何事" }
        explanation:
          en: "The binding, not the role, decides where the rules apply."
          zh: "规则在哪里生效取决于绑定，与角色无关。"
      - id: nothing
        text: { en: "Nothing, because a RoleBinding must refer to a Role", zh: "什么都不能：RoleBinding 必须引用 Role" }
        explanation:
          en: "A RoleBinding may refer to a ClusterRole. That is how one set of rules can serve many namespaces."
          zh: "RoleBinding 也可以引用 ClusterRole，这样同一套规则就能用于多个命名空间。"
      - id: namespace
        correct: true
        text: { en: "Everything in `shop`, and nothing outside it", zh: "在 `shop` 里做任何事，别处不行" }
        explanation:
          en: "Nodes, lists across all namespaces and non-resource paths are outside any namespace, so a RoleBinding cannot grant them."
          zh: "Node、跨所有命名空间的 list 以及非资源路径不属于任何命名空间，RoleBinding 无法授予。"

  - id: deny
    section: authorizers
    prompt:
      en: "A contractor should have the same permissions as the group devs, except for secrets. How do you do that with RBAC?"
      zh: "一位外包人员应当拥有与 devs 组相同的权限，但不能访问 Secret。用 RBAC 怎么实现？"
    options:
      - id: deny-rule
        text: { en: "Give the contractor a rule that names secrets but lists no verbs", zh: "给他绑定一条针对 secrets、没有动词的规则" }
        explanation:
          en: "A rule that allows nothing does not take anything away. If any other rule allows the request, that is enough."
          zh: "什么都不允许的规则，并不能收回权限。只要有另一条规则允许，请求就会通过。"
      - id: apart
        correct: true
        text: { en: "Put the contractor into another group, whose role omits secrets", zh: "把他放进另一个组，其角色不含 secrets" }
        explanation:
          en: "Rules only add permissions. So the only way is to make sure that none of the contractor's bindings grants access to secrets."
          zh: "规则只能增加权限。所以唯一的办法，是确保他的所有绑定都不授予 Secret 的权限。"
      - id: order
        text: { en: "Create a narrower binding whose name sorts before the others", zh: "创建一个权限更小、名称排在最前的绑定" }
        explanation:
          en: "The order only decides which binding is named as the reason."
          zh: "顺序只影响原因里写的是哪个绑定。"

  - id: names
    section: rules
    prompt:
      en: "A controller has to create the lease `leader` and keep renewing it, and must not change any other lease. Which rules does it need?"
      zh: "某个控制器要创建名为 `leader` 的 lease 并不断续约，但不能修改其他 lease。它需要哪些规则？"
    options:
      - id: one
        text: { en: "`get, create, update` on leases, all with `resourceNames: [leader]`", zh: "对 leases 的 `get, create, update`，都限定 `resourceNames: [leader]`" }
        explanation:
          en: "The POST that creates the lease has no name in its path, so this rule does not allow it."
          zh: "创建 lease 的 POST 请求，路径里没有名称，所以匹配不到这条规则。"
      - id: two
        correct: true
        text: { en: "`create` on all leases, plus `get, update` with `resourceNames: [leader]`", zh: "对 leases 的 `create`，加上限定 `resourceNames: [leader]` 的 `get, update`" }
        explanation:
          en: "It can then create leases with any name, which RBAC cannot prevent, but it can only change its own."
          zh: "这样它可以创建任意名称的 lease（RBAC 无法阻止），但只能修改自己的那一个。"
      - id: star
        text: { en: "One rule with the verb `*` on the resource `leases/leader`", zh: "一条规则：动词是 `*`，资源是 `leases/leader`" }
        explanation:
          en: "The part after the slash is a subresource, not a name."
          zh: "斜杠后面是子资源，不是名称。"

  - id: token
    section: authentication
    kind: multiple
    prompt:
      en: "Since 1.24, which statements are true of the token that is mounted into a pod?"
      zh: "从 1.24 起，关于挂载到 Pod 的令牌，哪些说法是正确的？"
    options:
      - id: expires
        correct: true
        text: { en: "It expires, and the kubelet renews the file", zh: "它会过期，由 kubelet 更新文件" }
        explanation:
          en: "If a program reads the file only once, it keeps using an old token. By default, that token is valid for a year."
          zh: "如果程序只读取一次，就会一直使用旧令牌。这个令牌的有效期默认是一年。"
      - id: secret
        text: { en: "It is stored in the service account's Secret", zh: "它存放在 ServiceAccount 的 Secret 里" }
        explanation:
          en: "The TokenRequest API issues it, and it is not stored in the cluster."
          zh: "它由 TokenRequest API 签发，不保存在集群里。"
      - id: bound
        correct: true
        text: { en: "It becomes invalid when its pod is deleted", zh: "Pod 删除之后，令牌就失效" }
        explanation:
          en: "The token contains the pod's name, and the API server checks whether that pod still exists."
          zh: "令牌里有 Pod 的名称，API Server 会检查它是否仍然存在。"
      - id: rights
        text: { en: "It contains the permissions of the service account", zh: "令牌里包含 ServiceAccount 的权限" }
        explanation:
          en: "It only contains a name. Permissions are looked up for each request, so a changed binding takes effect at once."
          zh: "令牌里只有名称。每个请求都会重新查询权限，所以修改绑定会立即生效。"

  - id: expired
    section: authentication
    prompt:
      en: "Anonymous requests are enabled. A client sends an expired token. What does it get?"
      zh: "服务端允许匿名请求。某个客户端发来过期的令牌，会得到什么？"
    options:
      - id: anonymous
        text: { en: "What `system:anonymous` would get: usually a 403", zh: "与 `system:anonymous` 相同，通常是 403" }
        explanation:
          en: "A request only counts as anonymous if it has no credentials at all."
          zh: "只有完全没有凭据的请求，才算匿名。"
      - id: unauthorized
        correct: true
        text: { en: "A 401, as if anonymous requests were not enabled", zh: "401，与不允许匿名请求时一样" }
        explanation:
          en: "The server rejects invalid credentials outright, so the client can tell what is wrong."
          zh: "凭据无效时，服务端直接报错，这样客户端才知道问题在哪里。"
      - id: allowed
        text: { en: "What the owner of the token would get, with a warning", zh: "与令牌所有者相同，外加一个警告" }
        explanation:
          en: "An expired token proves nothing."
          zh: "过期的令牌不能证明任何身份。"

  - id: escalation
    section: escalation
    prompt:
      en: "A user named helm has all verbs on roles and rolebindings except `escalate` and `bind`, and may read pods. It tries to create a Role that allows deleting pods. What happens?"
      zh: "用户 helm 对 roles 和 rolebindings 拥有除 `escalate` 和 `bind` 以外的所有权限，还能读取 Pod。它试图创建一个允许删除 Pod 的 Role，结果如何？"
    options:
      - id: fine
        text: { en: "The role is created, because helm may `create` roles", zh: "创建成功，因为 helm 有 roles 的 `create` 权限" }
        explanation:
          en: "That is only the first check. After that, the server compares the rules of the new role with helm's own."
          zh: "这只是第一项检查。之后，服务端还会把新角色的规则与 helm 自己的规则作比较。"
      - id: forbidden
        correct: true
        text: { en: "It gets a 403, because helm may not delete pods", zh: "返回 403，因为 helm 自己无权删除 Pod" }
        explanation:
          en: "You cannot grant what you do not have. The message lists the missing permissions."
          zh: "自己没有的权限，不能授予别人。消息里会列出缺少的权限。"
      - id: later
        text: { en: "The role is created, but binding it is refused", zh: "角色创建成功，等到绑定它的时候才会被拒绝" }
        explanation:
          en: "The binding would be refused too, but it never gets that far: the role is checked as soon as it is written."
          zh: "绑定确实也会被拒绝，但走不到那一步：写入角色时就通不过检查。"

  - id: read-secret
    section: hidden
    kind: multiple
    prompt:
      en: "Each of these is a user's only permission in `shop`. Which ones can reveal the contents of a Secret there?"
      zh: "下面每一项都是某个用户在 `shop` 里仅有的权限。哪些能让他得到那里某个 Secret 的内容？"
    options:
      - id: list
        correct: true
        text: { en: "`list` on secrets", zh: "对 secrets 的 `list`" }
        explanation:
          en: "A list contains the complete objects, including their data."
          zh: "list 返回完整的对象，其中就有数据。"
      - id: pods
        correct: true
        text: { en: "`create` on pods", zh: "对 pods 的 `create`" }
        explanation:
          en: "A pod can mount any Secret of its namespace, and send the contents anywhere."
          zh: "Pod 可以挂载所在命名空间的任意 Secret，再把内容发出去。"
      - id: jobs
        correct: true
        text: { en: "`create` on jobs", zh: "对 jobs 的 `create`" }
        explanation:
          en: "The Job controller creates the pod for the user, and that pod can mount the Secret."
          zh: "Job 控制器会替用户创建 Pod，而这个 Pod 可以挂载 Secret。"
      - id: roles
        text: { en: "`create` on roles", zh: "对 roles 的 `create`" }
        explanation:
          en: "Without `escalate`, a new role can only contain permissions that its author already has."
          zh: "没有 `escalate`，新角色里只能写创建者已有的权限。"
      - id: accounts
        text: { en: "`get` on serviceaccounts", zh: "对 serviceaccounts 的 `get`" }
        explanation:
          en: "A ServiceAccount object contains no token and no data from a Secret."
          zh: "ServiceAccount 对象里既没有令牌，也没有 Secret 的数据。"
