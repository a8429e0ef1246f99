absent-is-any:
  killed-by: rules.verb-group-resource
  mistake:
    en: Treats a missing list as a wildcard, so a rule without apiGroups matches every group.
    zh: 把缺失的列表当成通配，没写 apiGroups 的规则会匹配所有 API 组。
  changes:
    - file: rules.ts
      from: return list?.some((one) => one === "*" || one === wanted) ?? false;
      to: return !list || list.length === 0 || list.some((one) => one === "*" || one === wanted);

account-needs-namespace:
  killed-by: subjects.default-namespace
  mistake:
    en: Never matches a service account subject that has no namespace, instead of using the binding's namespace.
    zh: ServiceAccount 主体没写命名空间就不匹配，而没有默认使用绑定的命名空间。
  changes:
    - file: subjects.ts
      from: const where = own || namespace;
      to: const where = own ?? "";

aggregation-free:
  killed-by: escalate.aggregation-rule
  mistake:
    en: Skips the extra check for an aggregationRule, so anyone can create an empty role that can later gain any permission through aggregation.
    zh: 没有对 aggregationRule 做额外检查，用户可以先建一个空角色，之后再聚合任意权限。
  changes:
    - file: escalation.ts
      from: |
        const everything: readonly PolicyRule[] = [
          { verbs: ["*"], apiGroups: ["*"], resources: ["*"] },
          { verbs: ["*"], nonResourceURLs: ["*"] },
        ];
      to: ""
    - file: escalation.ts
      from: |2
          if ("aggregationRule" in role && missing(request, everything, resolver) !== "")
            throw newForbidden(
              { group, resource },
              name,
              "must have cluster-admin privileges to use an aggregationRule",
            );
      to: ""

aggregation-needs-no-urls:
  killed-by: escalate.everything
  mistake:
    en: Leaves non-resource URLs out of the aggregationRule check, so access to all resources is enough to pass it.
    zh: 检查 aggregationRule 时漏掉了非资源 URL，只要有全部资源的权限就能通过。
  changes:
    - file: escalation.ts
      from: |2
          { verbs: ["*"], nonResourceURLs: ["*"] },
      to: ""

bad-token-is-anonymous:
  killed-by: authn.whole
  mistake:
    en: Treats a request with an invalid token as anonymous, so the client gets a 403 instead of a 401.
    zh: 把令牌无效的请求当成匿名，客户端得到的是 403 而不是 401。
  changes:
    - file: authentication.ts
      from: |2
          return anonymous
            ? new UnionAuthenticator([known, new AnonymousAuthenticator()], { failOnError: true })
            : known;
      to: |2
          return anonymous ? new UnionAuthenticator([known, new AnonymousAuthenticator()]) : known;

bind-asks-for-bindings:
  killed-by: bind.verb
  mistake:
    en: Checks bind on the binding instead of the role, so permission to bind a role has no effect.
    zh: 检查 bind 权限时用的是绑定而不是角色，对角色的 bind 权限因此无效。
  changes:
    - file: escalation.ts
      from: 'roleRef.kind === "Role" ? "roles" : "clusterroles",'
      to: '`${request.namespace === "" ? "cluster" : ""}rolebindings`,'

binding-everywhere:
  killed-by: bindings.namespaced
  mistake:
    en: Applies a RoleBinding in every namespace, so the admin of one namespace is an admin of all.
    zh: RoleBinding 在所有命名空间都生效，一个命名空间的管理员成了所有命名空间的管理员。
  changes:
    - file: resolver.ts
      from: |2
              if (metadata?.namespace !== namespace) continue;
      to: ""
    - file: resolver.ts
      from: '`RoleBinding "${metadata.name ?? ""}/${namespace}"`,'
      to: '`RoleBinding "${metadata?.name ?? ""}/${namespace}"`,'

binds-what-is-not-there:
  killed-by: bind.own-rules
  mistake:
    en: Allows a binding to a role that does not exist, so it grants whatever that role later contains.
    zh: 允许绑定不存在的角色，该角色以后有什么权限，就会授予什么权限。
  changes:
    - file: escalation.ts
      from: import { newForbidden, newNotFound } from "@reconcile/api";
      to: import { newForbidden } from "@reconcile/api";
    - file: escalation.ts
      from: |2
          if (rules === undefined)
            throw newNotFound({ group, resource: roleRef.kind.toLowerCase() }, roleRef.name);
      to: |2
          if (rules === undefined) return;

cluster-role-is-cluster-wide:
  killed-by: bindings.no-namespace
  mistake:
    en: Applies RoleBindings to cluster-scoped requests, so a namespace admin can read nodes.
    zh: RoleBinding 对集群范围的请求也生效，命名空间的管理员就能读取 Node。
  changes:
    - file: resolver.ts
      from: |2
            if (namespace === "") return;
      to: ""
    - file: resolver.ts
      from: if (metadata?.namespace !== namespace) continue;
      to: if (namespace !== "" && metadata?.namespace !== namespace) continue;
    - file: resolver.ts
      from: '`RoleBinding "${metadata.name ?? ""}/${namespace}"`,'
      to: '`RoleBinding "${metadata?.name ?? ""}/${namespace}"`,'

cluster-rules-only:
  killed-by: escalate.own-rules
  mistake:
    en: Counts only the user's cluster-wide permissions, so a namespace admin cannot write a role in their own namespace.
    zh: 只考虑用户集群范围的权限，命名空间的管理员无法在其中写入角色。
  changes:
    - file: escalation.ts
      from: |
        function missing(
          { user, namespace }: GrantRequest,
      to: |
        function missing(
          { user }: GrantRequest,
    - file: escalation.ts
      from: const own = [...resolver.rulesFor(user, namespace)].map(({ rule }) => rule);
      to: const own = [...resolver.rulesFor(user, "")].map(({ rule }) => rule);

cluster-scope-only:
  killed-by: bindings.cluster-wide
  mistake:
    en: Applies ClusterRoleBindings only to cluster-scoped requests, so cluster-admin has no access inside namespaces.
    zh: ClusterRoleBinding 只对集群范围的请求生效，cluster-admin 在命名空间里反而没有权限。
  changes:
    - file: resolver.ts
      from: |2
            for (const { metadata, subjects, roleRef } of clusterRoleBindings) {
              yield* this.#granted(
                `ClusterRoleBinding "${metadata?.name ?? ""}"`,
                subjects,
                roleRef,
                user,
                "",
                errors,
              );
            }
      to: |2
            if (namespace === "")
              for (const { metadata, subjects, roleRef } of clusterRoleBindings) {
                yield* this.#granted(
                  `ClusterRoleBinding "${metadata?.name ?? ""}"`,
                  subjects,
                  roleRef,
                  user,
                  "",
                  errors,
                );
              }

denies:
  killed-by: union.authorizers
  mistake:
    en: Treats NoOpinion as Deny, so later authorizers are never called.
    zh: 把 NoOpinion 当成 Deny，后面的授权器永远不会被询问。
  changes:
    - file: union_authorizer.ts
      from: |2
            const reasons: string[] = [];
      to: ""
    - file: union_authorizer.ts
      from: |2
              if (result.decision !== "NoOpinion") return result;
              if (result.reason) reasons.push(result.reason);
      to: |2
              return result.decision === "NoOpinion" ? { ...result, decision: "Deny" } : result;
    - file: union_authorizer.ts
      from: |2
            return reasons.length === 0
              ? { decision: "NoOpinion" }
              : { decision: "NoOpinion", reason: reasons.join("\n") };
      to: |2
            return { decision: "NoOpinion" };

errors-remembered:
  killed-by: bindings.missing-role
  mistake:
    en: Keeps errors from earlier requests, so each reason is longer than the last.
    zh: 保留了之前请求的错误，原因一次比一次长。
  changes:
    - file: authorizer.ts
      from: |2
          async authorize(attributes: AuthorizerAttributes): Promise<AuthorizerResult> {
      to: |2
          readonly #errors: string[] = [];
          async authorize(attributes: AuthorizerAttributes): Promise<AuthorizerResult> {
    - file: authorizer.ts
      from: "const errors: string[] = [];"
      to: const errors = this.#errors;

escalate-unnamed:
  killed-by: escalate.verb
  mistake:
    en: Leaves the role's name out of the escalate check, so permission for a specific role has no effect.
    zh: 检查 escalate 时没带角色名，针对特定角色的权限因此无效。
  changes:
    - file: escalation.ts
      from: |2
          if (
            isMaster(request.user) ||
            (await allowed(authorizer, request, "escalate", resource, request.name))
          )
      to: |2
          if (isMaster(request.user) || (await allowed(authorizer, request, "escalate", resource, "")))

everybody-authenticated:
  killed-by: authn.group
  mistake:
    en: Adds system:authenticated to the anonymous user, who then gets all of that group's permissions.
    zh: 给匿名用户也加上了 system:authenticated，使其获得该组的全部权限。
  changes:
    - file: authenticators.ts
      from: |2
            if (groups.includes("system:authenticated") || groups.includes("system:unauthenticated"))
              return result;
      to: |2
            if (groups.includes("system:authenticated")) return result;

first-rule:
  killed-by: bindings.add-up
  mistake:
    en: Checks only the user's first rule.
    zh: 只检查了用户的第一条规则。
  changes:
    - file: authorizer.ts
      from: |2
                return { decision: "Allow", reason: `RBAC: allowed by ${reason}` };
      to: |2
                return { decision: "Allow", reason: `RBAC: allowed by ${reason}` };
              if (rule.resources?.includes(attributes.resource)) break;

forgives-always:
  killed-by: authn.fail-on-error
  mistake:
    en: Ignores failOnError, so rejected credentials are passed to the next authenticator.
    zh: 忽略了 failOnError，被拒绝的凭据仍会交给下一个认证器。
  changes:
    - file: union_authenticator.ts
      from: |2
                if (this.#failOnError) throw error;
      to: ""

gathers-itself:
  killed-by: aggregation.gathers
  mistake:
    en: Aggregates a role into itself, so its old rules are never removed.
    zh: 把角色自己也聚合了进来，旧规则永远删不掉。
  changes:
    - file: aggregation.ts
      from: |2
              if (metadata?.name === role.metadata?.name || !selector.matches(metadata?.labels ?? {}))
                continue;
      to: |2
              if (!selector.matches(metadata?.labels ?? {})) continue;

group-ignored:
  killed-by: rules.verb-group-resource
  mistake:
    en: Ignores the API group, so a rule matches a resource with the same name in any group.
    zh: 忽略了 API 组，规则会匹配任何组里的同名资源。
  changes:
    - file: rules.ts
      from: |2
            has(rule.apiGroups, apiGroup) &&
      to: ""

group-pushed:
  killed-by: authn.shared-user
  mistake:
    en: Modifies the shared user object instead of adding the group to a copy.
    zh: 直接修改了共享的用户对象，而不是把组加在副本上。
  changes:
    - file: authenticators.ts
      from: |2
            return { ...result, user: { ...result.user, groups: [...groups, "system:authenticated"] } };
      to: |2
            groups.push("system:authenticated");
            result.user.groups = groups;
            return result;

groups-apart:
  killed-by: subjects.kinds
  mistake:
    en: Also compares a Group subject with the username, so a user named after a group gets its permissions.
    zh: 把 Group 主体也拿来和用户名比较，与组同名的用户就能获得该组的权限。
  changes:
    - file: subjects.ts
      from: return groups.includes(name);
      to: return groups.includes(name) || username === name;

missing-role-throws:
  killed-by: bindings.missing-role
  mistake:
    en: Throws if a binding refers to a missing role, so authorization fails for all of its subjects.
    zh: 绑定引用的角色不存在时抛出异常，该绑定的所有主体都无法通过授权。
  changes:
    - file: resolver.ts
      from: errors.push(
      to: throw new Error(
    - file: resolver.ts
      from: |2
              return;
      to: ""

nameless-certificate:
  killed-by: authn.certificate
  mistake:
    en: Accepts a certificate without a common name, which produces a user with groups but no name.
    zh: 接受了没有 CN 的证书，得到一个只有组、没有名字的用户。
  changes:
    - file: authenticators.ts
      from: if (peer === undefined || peer.commonName === "") return undefined;
      to: if (peer === undefined) return undefined;

names-unless-all:
  killed-by: rules.names
  mistake:
    en: Skips resourceNames for requests without a name, so access to one Secret allows listing all of them.
    zh: 请求没有名称时跳过了 resourceNames，能读一个 Secret 就能列出全部。
  changes:
    - file: rules.ts
      from: return resourceNames.length === 0 || resourceNames.includes(name);
      to: return resourceNames.length === 0 || name === "" || resourceNames.includes(name);

namespace-first:
  killed-by: bindings.reason
  mistake:
    en: Checks RoleBindings before ClusterRoleBindings, so the reason names the wrong binding.
    zh: 先检查 RoleBinding 再检查 ClusterRoleBinding，原因里写的绑定不对。
  changes:
    - file: resolver.ts
      from: |2
            for (const { metadata, subjects, roleRef } of clusterRoleBindings) {
      to: |2
            for (const { metadata, subjects, roleRef } of roleBindings) {
              if (namespace === "" || metadata?.namespace !== namespace) continue;
    - file: resolver.ts
      from: '`ClusterRoleBinding "${metadata?.name ?? ""}"`,'
      to: '`RoleBinding "${metadata.name ?? ""}/${namespace}"`,'
    - file: resolver.ts
      from: '"",'
      to: namespace,
    - file: resolver.ts
      from: |2
            if (namespace === "") return;
            for (const { metadata, subjects, roleRef } of roleBindings) {
              if (metadata?.namespace !== namespace) continue;
      to: |2
            for (const { metadata, subjects, roleRef } of clusterRoleBindings) {
    - file: resolver.ts
      from: |2
            for (const { metadata, subjects, roleRef } of clusterRoleBindings) {
              yield* this.#granted(
                `RoleBinding "${metadata.name ?? ""}/${namespace}"`,
      to: |2
            for (const { metadata, subjects, roleRef } of clusterRoleBindings) {
              yield* this.#granted(
                `ClusterRoleBinding "${metadata?.name ?? ""}"`,
    - file: resolver.ts
      from: |2
                `ClusterRoleBinding "${metadata?.name ?? ""}"`,
                subjects,
                roleRef,
                user,
                namespace,
      to: |2
                `ClusterRoleBinding "${metadata?.name ?? ""}"`,
                subjects,
                roleRef,
                user,
                "",

order-of-the-cache:
  killed-by: aggregation.settled
  mistake:
    en: Does not sort the roles by name, so the aggregated rules depend on the order of the cache.
    zh: 没有按名称给角色排序，聚合结果取决于缓存里的顺序。
  changes:
    - file: aggregation.ts
      from: |2
          const byName = [...all].sort((a, b) =>
            (a.metadata?.name ?? "") < (b.metadata?.name ?? "") ? -1 : 1,
          );
      to: |2
          const byName = all;

pods-star:
  killed-by: rules.any-resource
  mistake:
    en: Treats pods/* as a wildcard for all pod subresources, which Kubernetes does not support.
    zh: 把 pods/* 当成 Pod 所有子资源的通配，而 Kubernetes 不支持这种写法。
  changes:
    - file: rules.ts
      from: |2
          return rule === `${resource}/${subresource}` || rule === `*/${subresource}`;
      to: |2
          return (
            rule === `${resource}/${subresource}` || rule === `*/${subresource}` || rule === `${resource}/*`
          );

rbac-denies:
  killed-by: bindings.cluster-wide
  mistake:
    en: Returns Deny if no rule matches, so later authorizers cannot allow the request.
    zh: 没有规则匹配时返回 Deny，后面的鉴权器就无法再放行请求。
  changes:
    - file: authorizer.ts
      from: "? { decision: \"NoOpinion\" }"
      to: "? { decision: \"Deny\" }"

rejection-ends:
  killed-by: authn.union
  mistake:
    en: Stops at the first rejection, so later authenticators never see the token.
    zh: 遇到第一个错误就停止，后面的认证器没有机会处理令牌。
  changes:
    - file: union_authenticator.ts
      from: |2
            const errors: string[] = [];
      to: ""
    - file: union_authenticator.ts
      from: |2
                if (this.#failOnError) throw error;
                errors.push(error instanceof Error ? error.message : String(error));
      to: |2
                throw error;
    - file: union_authenticator.ts
      from: |2
            if (errors.length > 0) throw new Error(errors.join(", "));
      to: ""

request-lends-namespace:
  killed-by: bindings.account
  mistake:
    en: Falls back to the request's namespace when a service account subject in a ClusterRoleBinding has no namespace.
    zh: ClusterRoleBinding 里的 ServiceAccount 没写命名空间时，错用了请求的命名空间。
  changes:
    - file: resolver.ts
      from: '"",'
      to: namespace,

resource-includes-subresources:
  killed-by: rules.subresources
  mistake:
    en: Lets a rule for a resource match its subresources, so access to pods includes logs and exec.
    zh: 资源的规则也匹配它的子资源，有 Pod 的权限就能看日志、执行命令。
  changes:
    - file: rules.ts
      from: |2
          if (subresource === "") return rule === resource;
      to: |2
          if (rule === resource) return true;
          if (subresource === "") return false;

resources-cover-paths:
  killed-by: covers.stars
  mistake:
    en: Treats access to all resources as covering non-resource URLs, so users can grant access they do not have.
    zh: 认为全部资源的权限也覆盖非资源 URL，用户就能授予自己没有的权限。
  changes:
    - file: covers.ts
      from: |2
            everyOf(piece.nonResourceURLs, (url) =>
              (owner.nonResourceURLs ?? []).some((rule) => urlCovers(rule, url)),
      to: |2
            everyOf(
              piece.nonResourceURLs,
              (url) =>
                (owner.nonResourceURLs ?? []).some((rule) => urlCovers(rule, url)) ||
                owner.resources?.includes("*") === true,

resources-open-paths:
  killed-by: rules.urls
  mistake:
    en: Lets a rule for all resources match non-resource paths such as /metrics.
    zh: 针对所有资源的规则也匹配了 /metrics 这类非资源路径。
  changes:
    - file: rules.ts
      from: |2
          if (!resourceRequest) return (rule.nonResourceURLs ?? []).some((url) => urlCovers(url, path));
      to: |2
          if (!resourceRequest)
            return (
              rule.resources?.includes("*") ||
              (rule.nonResourceURLs ?? []).some((url) => urlCovers(url, path))
            );

role-by-role:
  killed-by: aggregation.settled
  mistake:
    en: Orders aggregated rules by role name alone, instead of by selector first.
    zh: 聚合的规则只按角色名排序，没有先按选择器排序。
  changes:
    - file: aggregation.ts
      from: |2
          for (const one of role.aggregationRule.clusterRoleSelectors ?? []) {
            const selector = labelSelectorAsSelector(one);
      to: |2
          {
    - file: aggregation.ts
      from: |2
              if (metadata?.name === role.metadata?.name || !selector.matches(metadata?.labels ?? {}))
      to: |2
              if (
                metadata?.name === role.metadata?.name ||
                !(role.aggregationRule.clusterRoleSelectors ?? []).some((one) =>
                  labelSelectorAsSelector(one).matches(metadata?.labels ?? {}),
                )
              )

role-of-any-namespace:
  killed-by: bindings.own-role
  mistake:
    en: Looks up a Role by name alone, ignoring its namespace.
    zh: 只按名称查找 Role，忽略了命名空间。
  changes:
    - file: resolver.ts
      from: "? roles.find(({ metadata }) => metadata?.name === name && metadata.namespace === namespace)"
      to: "? roles.find(({ metadata }) => metadata?.name === name)"

rule-by-rule:
  killed-by: covers.together
  mistake:
    en: Requires a single owner rule to cover each whole rule, so permissions spread over two rules do not count.
    zh: 要求每条规则都被某一条已有规则完整覆盖，分散在两条规则里的权限就不算数。
  changes:
    - file: covers.ts
      from: |2
            .flatMap(breakdown)
            .filter((piece) => !ownerRules.some((owner) => ruleCovers(owner, piece)));
      to: |2
            .filter(
              (rule) =>
                !ownerRules.some((owner) => breakdown(rule).every((piece) => ruleCovers(owner, piece))),
            )
            .flatMap(breakdown);

some-names-are-all:
  killed-by: covers.names
  mistake:
    en: Lets a rule with resourceNames cover a rule without them, so access to one Secret allows granting access to all.
    zh: 让限定名称的规则覆盖了不限名称的规则，能读一个 Secret 就能授予全部 Secret 的权限。
  changes:
    - file: covers.ts
      from: return wanted.length > 0 && wanted.every((name) => owner.includes(name));
      to: return wanted.every((name) => owner.includes(name));

star-anywhere:
  killed-by: rules.url-prefix
  mistake:
    en: Treats * as a wildcard even in the middle of a URL.
    zh: 把 URL 中间的星号也当成了通配符。
  changes:
    - file: rules.ts
      from: |2
          return rule === path || (rule.endsWith("*") && path.startsWith(rule.replace(/\*+$/, "")));
      to: |2
          return new RegExp(`^${rule.replace(/[.+?^${}()|[\]\\]/g, "\\$&").replace(/\*/g, ".*")}$`).test(
            path,
          );

star-includes-no-subresource:
  killed-by: rules.wildcards
  mistake:
    en: Does not let the resource * match subresources, so even cluster-admin cannot read logs.
    zh: 资源通配符 * 不匹配子资源，连 cluster-admin 也读不了日志。
  changes:
    - file: rules.ts
      from: |2
          if (rule === "*") return true;
          if (subresource === "") return rule === resource;
      to: |2
          if (subresource === "") return rule === "*" || rule === resource;

star-is-covered:
  killed-by: covers.stars
  mistake:
    en: Treats the resource wildcard * as covered if the owner has permission on any one resource.
    zh: 只要拥有任意一种资源的权限，就认为覆盖了通配符。
  changes:
    - file: covers.ts
      from: if (owner.includes("*") || owner.includes(resource)) return true;
      to: if (owner.includes("*") || owner.includes(resource) || resource === "*") return true;

star-subresource-by-suffix:
  killed-by: rules.subresources
  mistake:
    en: Compares only the subresource, so pods/status also allows the status of every other resource.
    zh: 只比较子资源，pods/status 的权限对其他资源的 status 也生效。
  changes:
    - file: rules.ts
      from: return rule === `${resource}/${subresource}` || rule === `*/${subresource}`;
      to: return rule.endsWith(`/${subresource}`);

stops-at-other-namespace:
  killed-by: bindings.add-up
  mistake:
    en: Stops at the first RoleBinding from another namespace, so later bindings are missed.
    zh: 遇到其他命名空间的 RoleBinding 就停止查找，漏掉了后面的绑定。
  changes:
    - file: resolver.ts
      from: if (metadata?.namespace !== namespace) continue;
      to: if (metadata?.namespace !== namespace) return;

unknown-token-passes:
  killed-by: authn.token
  mistake:
    en: Returns undefined for an unknown token instead of rejecting it, so the sender becomes anonymous.
    zh: 遇到未知的令牌时返回 undefined 而不是报错，发送者变成了匿名用户。
  changes:
    - file: authenticators.ts
      from: if (user === undefined) throw new Error("invalid bearer token");
      to: if (user === undefined) return undefined;

user-rebuilt:
  killed-by: authn.shared-user
  mistake:
    en: Copies only the username and groups, so uid and extra are lost.
    zh: 只复制了用户名和组，丢掉了 uid 和 extra。
  changes:
    - file: authenticators.ts
      from: |2
            return { ...result, user: { ...result.user, groups: [...groups, "system:authenticated"] } };
      to: |2
            return {
              user: { username: result.user.username ?? "", groups: [...groups, "system:authenticated"] },
            };

whole-rules-missing:
  killed-by: covers.missing
  mistake:
    en: Returns whole rules in uncovered instead of the individual missing permissions.
    zh: uncovered 里返回的是整条规则，而不是缺少的单项权限。
  changes:
    - file: covers.ts
      from: |2
          const uncovered = servantRules
            .flatMap(breakdown)
            .filter((piece) => !ownerRules.some((owner) => ruleCovers(owner, piece)));
      to: |2
          const uncovered = servantRules.filter(
            (rule) =>
              !breakdown(rule).every((piece) => ownerRules.some((owner) => ruleCovers(owner, piece))),
          );
