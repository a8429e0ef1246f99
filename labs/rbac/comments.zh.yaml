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
