all-listeners:
  killed-by: compile.listeners
  mistake:
    en: A route that one listener admits is served on all of them.
    zh: 一个监听器接纳的路由，在所有监听器上都生效了。
  changes:
    - file: compile.ts
      from: for (const { name } of listeners)
      to: "for (const { name } of listeners.length > 0 ? gateway.spec.listeners : [])"

any-gateway:
  killed-by: compile.gateways
  mistake:
    en: A team's own Gateway with the same name gets its routes into the public table.
    zh: 团队自建一个同名的 Gateway，就能把路由塞进公共的路由表。
  changes:
    - file: compile.ts
      from: "return attachment && keyOf(attachment.gateway) === keyOf(gateway) ? attachment.listeners : [];"
      to: "return attachment && attachment.gateway.metadata.name === gateway.metadata.name ? attachment.listeners : [];"

any-headers-tie:
  killed-by: matches.conditions
  mistake:
    en: Two headers count no more than one.
    zh: 两个请求头条件没有优先于一个。
  changes:
    - file: matches.ts
      from: more(({ match }) => match.headers?.length ?? 0) ||
      to: more(({ match }) => match.headers !== undefined) ||

assumes-route-and-service:
  killed-by: backends.grant-fields
  mistake:
    en: Assumes that every reference leads from an HTTPRoute to a Service.
    zh: 假定所有引用都是从 HTTPRoute 指向 Service。
  changes:
    - file: backends.ts
      from: one.kind === end.kind
      to: 'one.kind === (end === from ? "HTTPRoute" : "Service")'

changes-cached-route:
  killed-by: controller.serves
  mistake:
    en: Sets the status on the cached route instead of a copy.
    zh: 直接修改了缓存里路由的 status，没有先复制。
  changes:
    - file: controller.ts
      from: "{ ...route, status: { parents } }"
      to: "Object.assign(route, { status: { parents } })"

checks-apart:
  killed-by: attach.selector
  mistake:
    en: One listener admits the route, and it is then attached to others too.
    zh: 一个监听器接纳了路由，它就连别的监听器也挂上了。
  changes:
    - file: attach.ts
      from: const listeners = allowing.filter((listener) => {
      to: const listeners = named.filter((listener) => {

covers-one-way:
  killed-by: attach.hostnames
  mistake:
    en: A route with a wildcard cannot attach to a listener for one name.
    zh: 带通配符的路由挂不到只服务一个名字的监听器上。
  changes:
    - file: attach.ts
      from: return hostnamesOf(route).some((wanted) => covers(served, wanted) || covers(wanted, served));
      to: return hostnamesOf(route).some((wanted) => covers(served, wanted));

drops-broken-rules:
  killed-by: compile.fails-closed
  mistake:
    en: A rule without a valid backend is left out, so its requests reach another team.
    zh: 略去了没有有效后端的规则，它的请求落到了别的团队那里。
  changes:
    - file: compile.ts
      from: |2
              const backends = (rule.backendRefs ?? []).map((ref) => resolveBackend(route, ref, snapshot));
      to: |2
              const backends = (rule.backendRefs ?? []).map((ref) => resolveBackend(route, ref, snapshot));
              if (!backends.some(({ reason }) => reason === "ResolvedRefs")) continue;

drops-invalid-backends:
  killed-by: compile.canary
  mistake:
    en: Invalid backends are left out, so a missing canary goes unnoticed.
    zh: 略去了无效的后端，金丝雀缺失也无人察觉。
  changes:
    - file: compile.ts
      from: "entries.push({ listener: name, hostname, match, backends, route, ruleIndex });"
      to: 'entries.push({ listener: name, hostname, match, backends: backends.filter((one) => one.reason === "ResolvedRefs"), route, ruleIndex });'

exact-as-prefix:
  killed-by: matches.exact
  mistake:
    en: An exact path also matches longer paths.
    zh: 精确路径也匹配了更长的路径。
  changes:
    - file: matches.ts
      from: if (match.type === "Exact") return path === match.value;
      to: if (match.type === "Exact") return path.startsWith(match.value);

exact-is-not-first:
  killed-by: matches.path
  mistake:
    en: An exact path does not win against a prefix.
    zh: 精确路径没有优先于前缀。
  changes:
    - file: matches.ts
      from: |2
            more(({ match }) => match.path.type === "Exact") ||
      to: ""

fights-over-order:
  killed-by: controller.quiet
  mistake:
    en: The whole list is compared, so two controllers reorder it forever.
    zh: 比较的是整个列表，两个控制器会无休止地互相调换顺序。
  changes:
    - file: controller.ts
      from: if (deepEqual(written, wanted)) continue;
      to: if (deepEqual(stored, [...stored.filter((one) => !written.includes(one)), ...wanted])) continue;

first-match-only:
  killed-by: compile.rows
  mistake:
    en: Only a rule's first match gets an entry.
    zh: 每条规则只有第一个匹配条件生成了表项。
  changes:
    - file: compile.ts
      from: for (const match of matchesOf(rule))
      to: for (const match of matchesOf(rule).slice(0, 1))

first-rule-only:
  killed-by: controller.refs
  mistake:
    en: ResolvedRefs covers only the first rule.
    zh: ResolvedRefs 只检查了第一条规则。
  changes:
    - file: controller.ts
      from: |2
          const backends = route.spec.rules
      to: |2
          const backends = route.spec.rules
            .slice(0, 1)

first-source-only:
  killed-by: backends.one-grant
  mistake:
    en: Only the first entry of a grant's from is read.
    zh: 只读取了 ReferenceGrant 的 from 里的第一项。
  changes:
    - file: backends.ts
      from: spec.from.some((one) => isKindOf(from, one) && one.namespace === from.namespace) &&
      to: spec.from.slice(0, 1).some((one) => isKindOf(from, one) && one.namespace === from.namespace) &&

gateway-by-name:
  killed-by: attach.parent
  mistake:
    en: A Gateway is found by its name in any namespace.
    zh: 查找 Gateway 时只看名字，不看命名空间。
  changes:
    - file: attach.ts
      from: const gateway = snapshot.gateways.find((one) => keyOf(one) === key);
      to: const gateway = snapshot.gateways.find((one) => keyOf(one) === key || one.metadata.name === ref.name);

grant-anywhere:
  killed-by: backends.own-grant
  mistake:
    en: A grant in the route's namespace counts, so a team can grant itself access.
    zh: 路由所在命名空间里的 ReferenceGrant 也算数，团队可以给自己授权。
  changes:
    - file: backends.ts
      from: metadata.namespace === to.namespace &&
      to: "[from.namespace, to.namespace].includes(metadata.namespace) &&"

grants-add-up:
  killed-by: backends.one-grant
  mistake:
    en: Takes the source from one grant and the target from another.
    zh: 来源取自一个授权，目标却取自另一个授权。
  changes:
    - file: backends.ts
      from: spec.to.some((one) => isKindOf(to, one) && (one.name ?? to.name) === to.name)
      to: |-
        grants
          .filter((grant) => grant.metadata.namespace === to.namespace)
          .flatMap((grant) => grant.spec.to)
          .some((one) => isKindOf(to, one) && (one.name ?? to.name) === to.name)

grants-by-default:
  killed-by: backends.no-grant
  mistake:
    en: A namespace without any grant counts as open to everybody.
    zh: 没有任何 ReferenceGrant 的命名空间被当成对所有人开放。
  changes:
    - file: backends.ts
      from: |2
          if (from.namespace === to.namespace) return true;
      to: |2
          if (from.namespace === to.namespace) return true;
          if (!grants.some(({ metadata }) => metadata.namespace === to.namespace)) return true;

hostname-by-length:
  killed-by: matches.hostname
  mistake:
    en: Hostnames are compared only by length, so a wildcard ties with a name.
    zh: 主机名只比较长度，通配符和具体的名字打成了平手。
  changes:
    - file: matches.ts
      from: |2
            more(({ hostname }) => !hostname.startsWith("*")) ||
      to: ""

ignores-filters:
  killed-by: attach.unsupported
  mistake:
    en: A route is served without the filter that it asks for.
    zh: 路由要求的过滤器没有生效，流量却照常转发。
  changes:
    - file: attach.ts
      from: |2
          if (unsupportedIn(route)) return refuse("UnsupportedValue");
      to: ""

ignores-granted-name:
  killed-by: backends.grant-fields
  mistake:
    en: A grant for one Service opens all Services of its namespace.
    zh: 针对一个 Service 的授权，开放了该命名空间的所有 Service。
  changes:
    - file: backends.ts
      from: spec.to.some((one) => isKindOf(to, one) && (one.name ?? to.name) === to.name),
      to: spec.to.some((one) => isKindOf(to, one)),

ignores-kinds:
  killed-by: attach.kinds
  mistake:
    en: A route attaches to a listener that takes no HTTPRoutes.
    zh: 路由挂到了不接受 HTTPRoute 的监听器上。
  changes:
    - file: attach.ts
      from: const allowing = named.filter((listener) => takesHTTPRoutes(listener) && admits(listener));
      to: const allowing = named.filter((listener) => admits(listener));

ignores-port:
  killed-by: attach.section
  mistake:
    en: The port of a parent reference is ignored.
    zh: 忽略了父引用里的端口。
  changes:
    - file: attach.ts
      from: ({ name, port }) => (ref.sectionName ?? name) === name && (ref.port ?? port) === port,
      to: ({ name, port }) => (ref.sectionName ?? name) === name && port > 0,

ignores-service-port:
  killed-by: backends.reasons
  mistake:
    en: A Service's targetPort is accepted as its port.
    zh: 把 Service 的 targetPort 也当成了它的端口。
  changes:
    - file: backends.ts
      from: const hasPort = service?.spec?.ports?.some((one) => one.port === port);
      to: const hasPort = service?.spec?.ports?.some((one) => one.port === port || one.targetPort === port);

judges-foreign-parents:
  killed-by: controller.parents
  mistake:
    en: The controller reports on Gateways that are not its own.
    zh: 控制器对不属于自己的 Gateway 也下了结论。
  changes:
    - file: controller.ts
      from: "return attachment ? [parentStatus(route, ref, attachment.reason, backends, now)] : [];"
      to: return [parentStatus(route, ref, attachment?.reason ?? "NoMatchingParent", backends, now)];

keeps-last-slash:
  killed-by: matches.slash
  mistake:
    en: The last slash of a prefix is kept, so the prefix / matches almost nothing.
    zh: 没有去掉前缀末尾的斜杠，前缀 / 几乎什么都匹配不上。
  changes:
    - file: matches.ts
      from: const prefix = match.value.replace(/\/$/, "");
      to: const prefix = match.value;

newest-wins:
  killed-by: matches.ties
  mistake:
    en: The newer route wins a tie, so a copy of a rule takes over its traffic.
    zh: 平局时较新的路由胜出，照抄一条规则就能抢走它的流量。
  changes:
    - file: matches.ts
      from: ascending(a.route.metadata.creationTimestamp, b.route.metadata.creationTimestamp) ||
      to: ascending(b.route.metadata.creationTimestamp, a.route.metadata.creationTimestamp) ||

overwrites-others:
  killed-by: controller.others
  mistake:
    en: Other controllers' entries are removed from the status.
    zh: 删掉了 status 里其他控制器的条目。
  changes:
    - file: controller.ts
      from: const parents = [...stored.filter((one) => !written.includes(one)), ...wanted];
      to: const parents = wanted;

prefix-of-characters:
  killed-by: matches.prefix
  mistake:
    en: A prefix compares characters, so /cart takes the requests for /cartoons.
    zh: 前缀按字符比较，/cart 抢走了 /cartoons 的请求。
  changes:
    - file: matches.ts
      from: return path === prefix || path.startsWith(`${prefix}/`);
      to: return path.startsWith(prefix);

programs-once:
  killed-by: controller.proxy-restart
  mistake:
    en: The proxy is programmed only after a change, so a restarted one stays empty.
    zh: 只在对象变化后才下发配置，重启过的代理一直是空表。
  changes:
    - file: controller.ts
      from: |
        /** Runs one round. It is called after every change, and again after a rejection. */
      to: |
        let programmed = "";

        /** Runs one round. It is called after every change, and again after a rejection. */
    - file: controller.ts
      from: |2
          await outputs.program(snapshot.gateways.map((gateway) => compile(gateway, snapshot)));
      to: |2
          const state = JSON.stringify([snapshot.gateways, snapshot.grants, snapshot.routes]);
          if (state !== programmed)
            await outputs.program(snapshot.gateways.map((gateway) => compile(gateway, snapshot)));
          programmed = state;

same-as-reference:
  killed-by: attach.same
  mistake:
    en: Same is compared with the reference's namespace, so every route is admitted.
    zh: 拿引用里的命名空间去判断 Same，结果所有路由都被接纳。
  changes:
    - file: attach.ts
      from: if (namespaces.from === "Same") return namespace === gateway.metadata.namespace;
      to: if (namespaces.from === "Same") return (ref.namespace ?? namespace) === gateway.metadata.namespace;

selects-route-labels:
  killed-by: attach.selector
  mistake:
    en: The selector also sees the route's own labels, so a team can admit itself.
    zh: 选择器连路由自己的标签也算上，任何团队都能自行放行。
  changes:
    - file: attach.ts
      from: return labelSelectorAsSelector(namespaces.selector).matches(labelsOf(namespace, snapshot));
      to: return labelSelectorAsSelector(namespaces.selector).matches({ ...labelsOf(namespace, snapshot), ...route.metadata.labels });

skips-invalid:
  killed-by: backends.invalid-share
  mistake:
    en: An invalid backend's share goes to the others.
    zh: 无效后端的份额被分给了其他后端。
  changes:
    - file: backends.ts
      from: |
        export function pickBackend(backends: readonly Backend[], roll: number): Backend | undefined {
      to: |
        export function pickBackend(backends: readonly Backend[], roll: number): Backend | undefined {
          backends = backends.filter(({ reason }) => reason === "ResolvedRefs");

stale-verdict-stays:
  killed-by: controller.serves
  mistake:
    en: A route still says Accepted after its Gateway is gone.
    zh: Gateway 已经删除，路由却仍显示 Accepted。
  changes:
    - file: controller.ts
      from: if (deepEqual(written, wanted)) continue;
      to: if (wanted.length === 0 || deepEqual(written, wanted)) continue;

status-first:
  killed-by: controller.honest
  mistake:
    en: The status is written before the proxy has the table.
    zh: 代理还没拿到路由表，status 就先写了。
  changes:
    - file: controller.ts
      from: |2
          await outputs.program(snapshot.gateways.map((gateway) => compile(gateway, snapshot)));
      to: ""
    - file: controller.ts
      from: |2
          if (errors.length > 0) throw errors[0];
      to: |2
          await outputs.program(snapshot.gateways.map((gateway) => compile(gateway, snapshot)));
          if (errors.length > 0) throw errors[0];

stops-at-failure:
  killed-by: controller.any-failure
  mistake:
    en: One route that cannot be written blocks the status of all later ones.
    zh: 一条路由写入失败，后面所有路由的 status 都被挡住了。
  changes:
    - file: controller.ts
      from: |2
              errors.push(error);
      to: |2
              errors.push(error);
              break;

trims-cached-path:
  killed-by: matches.prefix
  mistake:
    en: Removes the prefix's last slash from the cached match itself.
    zh: 直接在缓存的匹配条件上去掉了前缀末尾的斜杠。
  changes:
    - file: matches.ts
      from: const prefix = match.value.replace(/\/$/, "");
      to: const prefix = (match.value = match.value.replace(/\/$/, ""));

unsorted:
  killed-by: compile.order
  mistake:
    en: The table is in the cache's order, so the first route takes all requests.
    zh: 路由表保持缓存里的顺序，第一条路由拿走了所有请求。
  changes:
    - file: compile.ts
      from: "return { gateway, entries: entries.sort(byPrecedence) };"
      to: "return { gateway, entries: entries };"

weights-as-percent:
  killed-by: backends.weights
  mistake:
    en: Weights are read as percentages.
    zh: 把权重当成了百分比。
  changes:
    - file: backends.ts
      from: let position = roll * backends.reduce((sum, { weight }) => sum + weight, 0);
      to: let position = roll * 100;

zero-gets-traffic:
  killed-by: backends.zero
  mistake:
    en: A backend with the weight 0 can be chosen.
    zh: 权重为 0 的后端也可能被选中。
  changes:
    - file: backends.ts
      from: if (position < backend.weight) return backend;
      to: if (position <= backend.weight) return backend;

zero-is-default:
  killed-by: backends.resolve
  mistake:
    en: A weight of 0 is replaced with the default of 1.
    zh: 权重 0 被换成了默认值 1。
  changes:
    - file: backends.ts
      from: |2
          const { group, kind, name, port, weight, namespace = route.metadata.namespace } = ref;
      to: |2
          const { group, kind, name, port, weight, namespace = route.metadata.namespace } = ref;
          const share = weight || 1;
    - file: backends.ts
      from: |2
            weight,
      to: |2
            weight: share,
