# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: "Stage 5. Returns an aggregated role's rules: those of every ClusterRole that its selectors match, ordered by selector and then by role name, without duplicates. A role with no aggregation rule keeps its own rules."
  zh: 阶段 5：返回聚合角色的规则，即各选择器选中的 ClusterRole 的规则。先按选择器、再按角色名排序，并去重。没有 aggregationRule 的角色保留自己的规则。
- en: Maps each token to its user.
  zh: 令牌到用户的映射。
- en: Whether a request without credentials is accepted as `system:anonymous`.
  zh: 没有凭据的请求是否算作 `system:anonymous`。
- en: Stage 3. Combines all of the API server's authenticators. An invalid token is an error, and never falls back to the anonymous user.
  zh: 阶段 3：把 API Server 的所有认证器合在一起。令牌无效时报错，不会当作匿名。
- en: "Stage 3. Identifies the user by the client certificate (`peer`): the common name is the user, and the organizations are the groups."
  zh: 阶段 3：请求带有客户端证书（`peer`）时，身份以证书为准：commonName 是用户，organizations 是组。
- en: Stage 3. Identifies the user by a bearer token. An unknown token is an error. Other kinds of credentials are ignored.
  zh: 阶段 3：请求带有令牌时，身份就是令牌所属的用户。未知的令牌报错；忽略其他类型的凭据。
- en: "@param users maps each token to its user"
  zh: "@param users 令牌到用户的映射"
- en: Stage 3. Accepts every request as the anonymous user, so it has to come last.
  zh: 阶段 3：把所有请求都当作匿名用户，所以必须排在最后。
- en: Stage 3. Adds the group `system:authenticated` to authenticated users.
  zh: 阶段 3：给已认证的用户加上 `system:authenticated` 组。
- en: Stage 2. Returns Allow if one of the user's rules allows the request, and NoOpinion otherwise.
  zh: 阶段 2：用户有任何一条规则允许该请求，就返回 Allow，否则返回 NoOpinion。
- en: Stage 4. Checks whether `ownerRules`, taken together, allow everything that `servantRules` allow. Lists each missing permission in `uncovered`.
  zh: 阶段 4：判断 `ownerRules` 合起来是否包含 `servantRules` 的全部权限。缺少的单项权限列在 `uncovered` 里。
- en: A request to create or update a role or binding.
  zh: 写入角色或绑定的请求。
- en: The request's namespace, or `""` for ClusterRoles and ClusterRoleBindings.
  zh: 请求的命名空间；写入 ClusterRole 或 ClusterRoleBinding 时为 `""`。
- en: The name in the request path, or `""` for a create.
  zh: 请求路径中的名称；创建对象时为 `""`。
- en: Stage 5. To write a role, the user must already hold all of its permissions or be allowed the verb `escalate` on it. Otherwise rejects with Forbidden.
  zh: 阶段 5：用户必须已拥有角色的全部权限，或者有权对它执行 `escalate`，才能写入角色。否则抛出 Forbidden。
- en: Stage 5. To write a binding, the user must already hold all of its role's permissions or be allowed to `bind` that role. Otherwise rejects with Forbidden, or with NotFound if the role does not exist.
  zh: 阶段 5：用户必须已拥有角色的全部权限，或者有权对它执行 `bind`，才能写入绑定。否则抛出 Forbidden；角色不存在时抛出 NotFound。
- en: The cluster's RBAC objects.
  zh: API Server 里的 RBAC 对象。
- en: A rule granted to a user, and the reason it was granted, such as `RoleBinding "x/shop" of Role "y" to User "z"`.
  zh: 用户拥有的一条规则，以及来源：`RoleBinding "x/shop" of Role "y" to User "z"`。
- en: Stage 2. Finds the rules that apply to a user.
  zh: 阶段 2：查找用户拥有的规则。
- en: Returns the user's rules in a namespace, cluster-wide rules first. For the namespace `""`, returns only cluster-wide rules. A binding to a missing role grants nothing and adds a message to `errors`. You can return an array, but a generator lets the caller stop at the first matching rule.
  zh: 返回用户在某个命名空间里的规则，集群范围的排在前面；命名空间为 `""` 时只返回集群范围的规则。绑定引用的角色不存在时，不产生规则，只记入 `errors`。可以返回数组；如果用生成器，调用方找到第一条匹配的规则就能停下。
- en: Returns the rules of the role that a binding refers to, or undefined if the role does not exist. A Role is looked up in the binding's namespace. A ClusterRole is looked up by name alone.
  zh: 绑定引用的角色的规则；没有这个角色时返回 undefined。Role 在绑定所在的命名空间里查找，ClusterRole 不属于命名空间。
- en: Stage 1. Whether the rule allows the request.
  zh: 阶段 1：这条规则是否允许该请求？
- en: Stage 1. Whether a URL in a rule matches the path. A trailing `*` matches any suffix.
  zh: 阶段 1：规则里的 URL 是否覆盖这个路径？以星号结尾时，覆盖所有开头相同的路径。
- en: Stage 2. Whether the subject matches the user.
  zh: 阶段 2：主体是否匹配这个用户。
- en: "@param namespace the binding's namespace, or `\"\"` for a ClusterRoleBinding. A service account subject without a namespace defaults to this one."
  zh: '@param namespace 绑定所在的命名空间（ClusterRoleBinding 为 `""`）；ServiceAccount 主体没写命名空间时，默认用它'
- en: Stage 3. Tries several authenticators in order. If one rejects the credentials, a later one may still accept them. If none accepts them, this authenticator rejects with all the error messages. With `failOnError`, stops at the first rejection.
  zh: 阶段 3：依次尝试多个认证器。凭据被一个认证器拒绝后，后面的仍可能接受；如果都不接受，就合并所有错误消息后抛出。设置了 `failOnError` 时，遇到第一个错误就停止。
- en: Stage 2. Calls several authorizers in order, and returns the first Allow or Deny. If all return NoOpinion, the result contains all their reasons, one per line.
  zh: 阶段 2：依次询问多个授权器，返回第一个 Allow 或 Deny。如果都返回 NoOpinion，就合并各自的原因，每行一个。
- en: Whether one rule allows the request (pkg/apis/rbac/v1/evaluation_helpers.go, and RuleAllows in plugin/pkg/auth/authorizer/rbac).
  zh: 一条规则是否允许这个请求。参照 pkg/apis/rbac/v1/evaluation_helpers.go 和 plugin/pkg/auth/authorizer/rbac 的 RuleAllows。
- en: Whether the list contains the value or the wildcard "*".
  zh: 列表里是否有这个值，或者有通配符。
- en: A bare resource does not cover its sub-resources; "*\/scale" is that sub-resource of any resource.
  zh: 只写资源名不包括它的子资源；"*\/scale" 表示任何资源的这个子资源。
- en: A rule with `resourceNames` applies only to those objects. It never matches a request without a name, such as a create or an ordinary list.
  zh: 带 `resourceNames` 的规则只针对这些对象，不适用于不带名字的请求，比如 create 和普通的 list。
- en: A rule that ends in "*" covers every path that starts with the text before it.
  zh: 末尾的星号匹配所有以前面部分开头的路径。
- en: Whether the subject refers to this user (appliesToUser in pkg/registry/rbac/validation/rule.go).
  zh: 这个主体是否包括该用户（pkg/registry/rbac/validation/rule.go 的 appliesToUser）。
- en: "@param namespace the binding's namespace, or `\"\"` for a ClusterRoleBinding. It is the default for a ServiceAccount subject that has no namespace."
  zh: '@param namespace 绑定所在的命名空间，没写命名空间的 ServiceAccount 就属于它。ClusterRoleBinding 传 `""`'
- en: 'A rule that a user has, and why: `RoleBinding "x/shop" of Role "y" to User "z"`.'
  zh: 用户拥有的一条规则及其来源，例如 `RoleBinding "x/shop" of Role "y" to User "z"`。
- en: Finds the rules that apply to a user (DefaultRuleResolver in pkg/registry/rbac/validation/rule.go).
  zh: 查出用户拥有哪些规则（pkg/registry/rbac/validation/rule.go 的 DefaultRuleResolver）。
- en: Yields the user's cluster-wide rules, and then those in `namespace`, unless that is `""`. A binding to a missing role yields no rules, and adds a message to `errors`.
  zh: 返回用户在一个命名空间里的规则，集群范围的排在前面；传 `""` 则只返回集群范围的。绑定指向的角色不存在时，不产生规则，并记入 `errors`。
- en: A missing role grants nothing, but the user's other bindings still apply.
  zh: 缺失的角色不授予权限，也不会收回权限：其他绑定照常生效。
- en: The rules of the role that a binding refers to. A Role is looked for in the binding's namespace; a ClusterRole has none.
  zh: 返回绑定所引用角色的规则。Role 在绑定所在的命名空间里查找，ClusterRole 没有命名空间。
- en: Returns Allow if one of the user's rules allows the request, and NoOpinion otherwise (plugin/pkg/auth/authorizer/rbac/rbac.go).
  zh: 用户的某条规则允许就放行，其他情况都不表态（plugin/pkg/auth/authorizer/rbac/rbac.go）。
- en: Tries the authorizers in order, and returns the first decision other than NoOpinion (k8s.io/apiserver/pkg/authorization/union). If there is none, it returns NoOpinion with all of their reasons.
  zh: 依次询问各个鉴权器（k8s.io/apiserver/pkg/authorization/union），第一个表态的说了算。都不表态时，把它们的理由合在一起返回。
- en: Authenticates a request by its client certificate. The common name is the user name, and the organizations are the groups (authentication/request/x509).
  zh: 按客户端证书确认身份：Common Name 是用户名，Organization 是所属的组（authentication/request/x509）。
- en: Authenticates a request by its bearer token (authentication/request/bearertoken). It throws for an unknown token, and returns undefined if the request has no bearer token.
  zh: 按令牌确认身份（authentication/request/bearertoken）。不属于任何人的令牌是错误，其他类型的凭据则不算错误。
- en: Accepts every request as `system:anonymous`, so it must be the last authenticator (authentication/request/anonymous).
  zh: 没有出示凭据的请求者是匿名用户（authentication/request/anonymous）。必须最后询问。
- en: Adds the group `system:authenticated` to every authenticated user (authentication/group/authenticated_group_adder.go).
  zh: 给通过认证的用户加上所有已认证用户都属于的组（authentication/group/authenticated_group_adder.go）。
- en: Tries the authenticators in order until one returns a user (k8s.io/apiserver/pkg/authentication/request/union). Their errors are collected, and thrown only if none succeeds. With `failOnError`, the first error is thrown immediately.
  zh: 依次询问各个认证器（k8s.io/apiserver/pkg/authentication/request/union）。被一个认证器拒绝的凭据，后面的也许认识；都不认识时，就以这些错误作为结果。设置了 `failOnError` 时，第一个错误就结束。
- en: Combines all of an API server's authenticators (pkg/kubeapiserver/authenticator/config.go). A request with an invalid token fails, and is not treated as anonymous.
  zh: 把 API Server 的所有认证器合成一个（pkg/kubeapiserver/authenticator/config.go）。错误的令牌就是错误，不会因此变成匿名用户。
- en: Returns whether `ownerRules` allow everything that `servantRules` allow, and the permissions that they lack (component-helpers/auth/rbac/validation/policy_comparator.go).
  zh: owner 的规则是否涵盖 servant 的规则所允许的一切？如果没有，缺哪些（component-helpers/auth/rbac/validation/policy_comparator.go）？
- en: Splits a rule into single permissions. Each has one verb, and either one URL, or one group, one resource and at most one name.
  zh: 把规则拆成最小单元：一个动词、一个组、一个资源、一个名字，或者一个动词和一个 URL。
- en: An empty list means all names, so a rule that is limited to some names does not cover it.
  zh: 空列表表示所有名字，所以只限于部分名字的规则涵盖不了它。
- en: A request to write a role or a binding.
  zh: 想要写入角色或绑定的请求。
- en: The name in the path of the request; `""` while the object is being created.
  zh: 请求路径里的名字。创建对象时是 `""`。
- en: Rejects with Forbidden if the user may not write this role (pkg/registry/rbac/{role,clusterrole}/policybased/storage.go). The user must already have all of the role's permissions, or have the verb `escalate` on it. An aggregated role can later gain any rule, so it requires all permissions.
  zh: 谁都不能授予自己没有的权限：只有拥有角色的全部规则，或者有权 `escalate` 它的人，才能写入它。聚合角色可能变成任何样子，所以需要全部权限。不满足时抛出 Forbidden。（pkg/registry/rbac/{role,clusterrole}/policybased/storage.go）
- en: Rejects with Forbidden if the user may not write this binding, or with NotFound if its role does not exist (pkg/registry/rbac/{rolebinding,clusterrolebinding}/policybased/storage.go). The user must already have all of the role's permissions, or have the verb `bind` on it.
  zh: 只有拥有角色的全部规则，或者有权 `bind` 该角色的人，才能写入绑定。不满足时抛出 Forbidden，角色不存在则抛出 NotFound。（pkg/registry/rbac/{rolebinding,clusterrolebinding}/policybased/storage.go）
- en: Returns a message that lists the permissions in `rules` that the user lacks, or `""` if there are none.
  zh: 用文字描述用户想授予、自己却没有的权限。没有则返回 `""`。
- en: Returns the rules of an aggregated ClusterRole (pkg/controller/clusterroleaggregation). For each selector, it collects the rules of the matching ClusterRoles in name order, without duplicates. A role without an aggregation rule keeps its own rules.
  zh: 返回聚合角色的规则（pkg/controller/clusterroleaggregation）：它的选择器选中的所有 ClusterRole 的规则，按角色名排序，每条规则只出现一次。没有聚合规则的角色保留自己的规则。
- en: The fields of a rule that have been split so far, and the owner's rules that cover them.
  zh: 规则里目前已经拆出的字段，以及 owner 的规则里能涵盖它们的那些。
- en: Splits each rule one field at a time. Each step keeps the owner's rules that still match.
  zh: 每次按一个字段拆分规则。每一步只留下仍然匹配的 owner 规则。
