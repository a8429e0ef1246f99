all-must-reject:
  killed-by: permit.reject
  mistake:
    en: Ignores a rejection once any plugin has allowed the pod.
    zh: 只要有插件放行过，就忽略了后来的拒绝。
  changes:
    - file: waiting_pods.ts
      from: |2
          readonly #timers = new Map<string, Timer>();
      to: |2
          readonly #timers = new Map<string, Timer>();
          readonly #asked: number;
    - file: waiting_pods.ts
      from: |2
            this.pod = pod;
      to: |2
            this.pod = pod;
            this.#asked = timeouts.size;
    - file: waiting_pods.ts
      from: |2
          reject(pluginName: string, message: string): void {
      to: |2
          reject(pluginName: string, message: string): void {
            if (this.#timers.size < this.#asked) {
              this.allow(pluginName);
              return;
            }

allow-leaves-timer-running:
  killed-by: permit.allowed-in-time
  mistake:
    en: allow does not stop the plugin's timer, so a plugin that has allowed the pod still rejects it at its timeout.
    zh: allow 没有停掉该插件的定时器，已经放行的插件仍会因超时而拒绝 Pod。
  changes:
    - file: waiting_pods.ts
      from: |2
            this.#timers.get(pluginName)?.stop();
      to: ""

always-whole-nodes:
  killed-by: extender.names
  mistake:
    en: Sends full node objects even when nodeCacheCapable is set.
    zh: 设置了 nodeCacheCapable，却仍发送完整的节点对象。
  changes:
    - file: extender.ts
      from: |2
              ? { Pod: pod, NodeNames: nodes.map(({ name }) => name) }
      to: |2
              ? {
                  Pod: pod,
                  NodeNames: nodes.map(({ name }) => name),
                  Nodes: { items: nodes.map(({ node }) => node) },
                }

asks-about-all:
  killed-by: extender.chain
  mistake:
    en: Sends every extender the original node list, so only the last extender's result counts.
    zh: 每个 Extender 收到的都是最初的节点列表，只有最后一个的结果生效。
  changes:
    - file: extender_algorithm.ts
      from: const outcome = await extender.filter(pod, feasible);
      to: const outcome = await extender.filter(pod, nodes);

asks-node-by-node:
  killed-by: extender.cost
  mistake:
    en: Sends the extender one request per node instead of one per pod.
    zh: 对每个节点发一次请求，而不是每个 Pod 发一次。
  changes:
    - file: extender.ts
      from: |2
            const list = await this.#send<readonly HostPriority[]>(this.config.prioritizeVerb, pod, nodes);
            return new Map(list.map(({ Host, Score }) => [Host, Score]));
      to: |2
            const scores = new Map<string, number>();
            for (const node of nodes)
              for (const { Host, Score } of await this.#send<readonly HostPriority[]>(
                this.config.prioritizeVerb,
                pod,
                [node],
              ))
                scores.set(Host, Score);
            return scores;

asks-with-nothing-left:
  killed-by: extender.chain
  mistake:
    en: Keeps calling extenders after no node is left.
    zh: 已经没有节点剩下，仍继续调用 Extender。
  changes:
    - file: extender_algorithm.ts
      from: |2
              if (feasible.length === 0) break;
      to: ""

assumes-after-reserve:
  killed-by: cycle.assume
  mistake:
    en: Assumes the pod after Reserve instead of before.
    zh: 在 Reserve 之后才 assume Pod。
  changes:
    - file: cycle.ts
      from: |2
          try {
            cache.assumePod(assumed);
          } catch (error) {
            failed(context, info, error);
            return undefined;
          }
      to: ""
    - file: cycle.ts
      from: |2
            const reserved = framework.runReservePluginsReserve(state, assumed, nodeName);
      to: |2
            const reserved = framework.runReservePluginsReserve(state, assumed, nodeName);
            cache.assumePod(assumed);

binds-twice:
  killed-by: bind.first
  mistake:
    en: Keeps calling Bind plugins after one has bound the pod.
    zh: 已有插件完成绑定，仍继续调用其他 Bind 插件。
  changes:
    - file: bind.ts
      from: |
        ): Promise<PluginStatus | undefined> {
          for (const plugin of plugins) {
      to: |
        ): Promise<PluginStatus | undefined> {
          let bound = false;
          for (const plugin of plugins) {
    - file: bind.ts
      from: |2
            return isSuccess(status) ? undefined : blame(plugin, "Bind", status);
      to: |2
            if (!isSuccess(status)) return blame(plugin, "Bind", status);
            bound = true;
    - file: bind.ts
      from: return newStatus("Skip");
      to: 'return bound ? undefined : newStatus("Skip");'

done-at-the-end:
  killed-by: cycle.done
  mistake:
    en: Calls queue.done only after binding, so the queue keeps recording events during PreBind.
    zh: 绑定之后才调用 done，PreBind 期间队列还在为它记录事件。
  changes:
    - file: cycle.ts
      from: |2
              // After Permit, no plugin can reject the pod for a reason that a cluster event could fix, so
              // the queue can stop recording events for it.
              queue.done(assumed.metadata?.uid ?? "");
      to: ""
    - file: cycle.ts
      from: |2
          cache.finishBinding(assumed);
      to: |2
          cache.finishBinding(assumed);
          queue.done(assumed.metadata?.uid ?? "");

down-means-no-node:
  killed-by: extender.fails
  mistake:
    en: Aborts scheduling when an ignorable extender is down.
    zh: 设置了 ignorable 的 Extender 不可用时，仍让调度失败。
  changes:
    - file: extender_algorithm.ts
      from: if (!extender.config.ignorable) throw error;
      to: throw error;

early-answer-lost:
  killed-by: permit.early
  mistake:
    en: Loses a decision made before waitOnPermit is called, so a rejected pod is bound.
    zh: 丢失了调用 waitOnPermit 之前做出的决定，被拒绝的 Pod 也会绑定。
  changes:
    - file: permit.ts
      from: if (waiting === undefined) return undefined;
      to: if (waiting === undefined || waiting.pendingPlugins.length === 0) return undefined;

empty-means-all:
  killed-by: filter.narrow
  mistake:
    en: Treats an empty set of nodes as all nodes.
    zh: 把空的节点集合当成了所有节点。
  changes:
    - file: pre_filter.ts
      from: |2
            if (nodeNames.size === 0)
              return {
                result: { nodeNames },
                status: noNodeLeft(plugin.name, narrowedBy),
                plugins: narrowedBy,
              };
      to: ""

error-field-unread:
  killed-by: extender.fails
  mistake:
    en: Ignores the Error field in the extender's response.
    zh: 忽略了 Extender 响应中的 Error 字段。
  changes:
    - file: extender.ts
      from: |2
            if (result.Error) throw new Error(result.Error);
      to: ""

error-preempts:
  killed-by: cycle.error
  mistake:
    en: Runs PostFilter after an error, so pods are preempted because of a broken plugin.
    zh: 出错之后也执行 PostFilter，插件故障会引发抢占。
  changes:
    - file: cycle.ts
      from: |2
          if (!(error instanceof FitError)) {
      to: |2
          if (!(error instanceof FitError)) {
            await context.framework.runPostFilterPlugins(state, info.podInfo.pod, {
              nodeToStatus: new Map(),
              unschedulablePlugins: new Set(),
              pendingPlugins: new Set(),
              preFilterMsg: "",
              postFilterMsg: "",
            });

failed-comes-first:
  killed-by: extender.filter
  mistake:
    en: Lets FailedNodes override FailedAndUnresolvableNodes, so preemption is tried where it can't help.
    zh: 让 FailedNodes 优先于 FailedAndUnresolvableNodes，导致在抢占也无济于事的节点上尝试抢占。
  changes:
    - file: extender.ts
      from: |2
            for (const [name, reason] of Object.entries(result.FailedNodes ?? {}))
              failed.set(name, newStatus("Unschedulable", reason));
      to: ""
    - file: extender.ts
      from: |2
              failed.set(name, newStatus("UnschedulableAndUnresolvable", reason));
      to: |2
              failed.set(name, newStatus("UnschedulableAndUnresolvable", reason));
            for (const [name, reason] of Object.entries(result.FailedNodes ?? {}))
              failed.set(name, newStatus("Unschedulable", reason));

failure-tries-next:
  killed-by: bind.first
  mistake:
    en: Tries the next Bind plugin after a failure, so the pod may be bound twice.
    zh: Bind 失败后继续尝试下一个插件，Pod 可能被绑定两次。
  changes:
    - file: bind.ts
      from: if (isSkip(status)) continue;
      to: if (!isSuccess(status)) continue;

filter-runs-skipped:
  killed-by: filter.skip
  mistake:
    en: Calls Filter on plugins that returned Skip in PreFilter.
    zh: 对在 PreFilter 返回 Skip 的插件仍调用了 Filter。
  changes:
    - file: filter.ts
      from: |2
            if (state.skipFilterPlugins.has(plugin.name)) continue;
      to: ""

interested-in-all:
  killed-by: extender.interest
  mistake:
    en: Ignores managedResources, and calls the extender for every pod.
    zh: 忽略了 managedResources，对每个 Pod 都调用 Extender。
  changes:
    - file: extender.ts
      from: return managedResources.some((name) => requests[name] !== undefined);
      to: return managedResources.length > 0 || requests !== undefined;

last-names:
  killed-by: filter.narrow
  mistake:
    en: Uses only the last plugin's set of nodes instead of the intersection.
    zh: 只用了最后一个插件指定的节点，没有取交集。
  changes:
    - file: pre_filter.ts
      from: |2
            nodeNames =
              nodeNames === undefined ? result.nodeNames : intersection(nodeNames, result.nodeNames);
      to: |2
            nodeNames = result.nodeNames;

last-refusal:
  killed-by: filter.first
  mistake:
    en: Runs all Filter plugins and returns the last rejection instead of the first.
    zh: 运行了所有 Filter 插件，返回最后一个而不是第一个拒绝。
  changes:
    - file: filter.ts
      from: |2
          for (const plugin of plugins) {
      to: |2
          let answer: PluginStatus | undefined;
          for (const plugin of plugins) {
    - file: filter.ts
      from: if (!isSuccess(status)) return blame(plugin, "Filter", status);
      to: if (!isSuccess(status)) answer = blame(plugin, "Filter", status);
    - file: filter.ts
      from: return undefined;
      to: return answer;

longest-timeout:
  killed-by: permit.timeout
  mistake:
    en: Uses the longest timeout for all plugins.
    zh: 所有插件都用了最长的那个超时。
  changes:
    - file: permit.ts
      from: |2
          waitingPods.add(new PermitWait(clock, pod, timeouts));
      to: |2
          const longest = Math.max(...timeouts.values());
          waitingPods.add(
            new PermitWait(clock, pod, new Map([...timeouts.keys()].map((name) => [name, longest]))),
          );

never-finished:
  killed-by: cycle.order
  mistake:
    en: Never calls finishBinding on the cache.
    zh: 没有调用缓存的 finishBinding。
  changes:
    - file: cycle.ts
      from: |2
          cache.finishBinding(assumed);
      to: ""

never-waits:
  killed-by: cycle.waits
  mistake:
    en: Starts binding without waiting for Permit.
    zh: 没有等待 Permit 就开始绑定。
  changes:
    - file: cycle.ts
      from: status = await framework.waitOnPermit(assumed);
      to: status = undefined;

next-before-room:
  killed-by: cycle.nominates
  mistake:
    en: Doesn't await PostFilter, so the next pod can take the room before the nomination is recorded.
    zh: 没有等待 PostFilter 结束，提名生效之前，位置就可能被下一个 Pod 占用。
  changes:
    - file: cycle.ts
      from: await noNodeFits(context, info, state, error);
      to: void noNodeFits(context, info, state, error);

no-cap:
  killed-by: permit.cap
  mistake:
    en: Doesn't cap the Permit timeout at 15 minutes.
    zh: Permit 的超时没有限制在 15 分钟以内。
  changes:
    - file: permit.ts
      from: if (status?.code === "Wait") timeouts.set(plugin.name, Math.min(timeout, maxTimeout));
      to: if (status?.code === "Wait") timeouts.set(plugin.name, timeout);

no-refusers:
  killed-by: cycle.no-node
  mistake:
    en: Doesn't pass the rejecting plugins to the queue, so the rejection is retried like an error.
    zh: 没有把拒绝 Pod 的插件告诉队列，拒绝被当成错误反复重试。
  changes:
    - file: cycle.ts
      from: handleSchedulingFailure(context, info, error.diagnosis);
      to: handleSchedulingFailure(context, info, undefined);

nobody-binds:
  killed-by: cycle.bind-fails
  mistake:
    en: Treats the pod as bound when every Bind plugin returned Skip.
    zh: 所有 Bind 插件都返回 Skip，却当成绑定成功。
  changes:
    - file: cycle.ts
      from: if (!isSuccess(status)) {
      to: if (!isSuccess(status) && status?.code !== "Skip") {

nodes-united:
  killed-by: filter.narrow
  mistake:
    en: Takes the union of the plugins' node sets instead of the intersection.
    zh: 对插件指定的节点取了并集，而不是交集。
  changes:
    - file: pre_filter.ts
      from: return new Set([...a].filter((name) => b.has(name)));
      to: return new Set([...a, ...b]);

nominated-all:
  killed-by: filter.nominated
  mistake:
    en: Counts lower-priority nominated pods too, so they block more important pods.
    zh: 连优先级更低的被提名 Pod 也算上了，它们会挡住更重要的 Pod。
  changes:
    - file: filter.ts
      from: |2
          return (
            (nominated.spec?.priority ?? 0) >= (pod.spec?.priority ?? 0) &&
            nominated.metadata?.uid !== pod.metadata?.uid
          );
      to: |2
          return nominated.metadata?.uid !== pod.metadata?.uid;

nominated-forgotten:
  killed-by: filter.nominated
  mistake:
    en: Ignores nominated pods, so any pod can take the room that preemption made.
    zh: 没有算上被提名的 Pod，抢占腾出的位置会被其他 Pod 占用。
  changes:
    - file: filter.ts
      from: if (nominated.length > 0) {
      to: if (nominated.length < 0) {

nominated-itself:
  killed-by: filter.nominated
  mistake:
    en: Counts the pod's own nomination, so its requests count twice.
    zh: 算上了 Pod 自己的提名，它的请求被计入了两次。
  changes:
    - file: filter.ts
      from: |2
          return (
            (nominated.spec?.priority ?? 0) >= (pod.spec?.priority ?? 0) &&
            nominated.metadata?.uid !== pod.metadata?.uid
          );
      to: |2
          return (nominated.spec?.priority ?? 0) >= (pod.spec?.priority ?? 0);

nominated-once:
  killed-by: filter.nominated
  mistake:
    en: Filters only with the nominated pods, and not again without them.
    zh: 只在算上被提名的 Pod 时过滤，没有去掉它们再过滤一次。
  changes:
    - file: filter.ts
      from: |2
            const status = framework.runFilterPlugins(withState, pod, withInfo);
            if (!isSuccess(status)) return status;
      to: |2
            return framework.runFilterPlugins(withState, pod, withInfo);

nominated-self-by-name:
  killed-by: filter.nominated
  mistake:
    en: Identifies the pod by name alone, so a nominated pod with the same name in another namespace is ignored.
    zh: 只按名字识别 Pod 自己，漏掉了其他命名空间里被提名的同名 Pod。
  changes:
    - file: filter.ts
      from: nominated.metadata?.uid !== pod.metadata?.uid
      to: nominated.metadata?.name !== pod.metadata?.name

nomination-outlives:
  killed-by: cycle.assume
  mistake:
    en: Keeps a pod's nomination after it is assumed, so room stays reserved for nothing.
    zh: Pod 被 assume 之后没有移除提名，白白预留了资源。
  changes:
    - file: cycle.ts
      from: |
        ): Promise<Placed | undefined> {
          const { framework, cache, queue } = context;
      to: |
        ): Promise<Placed | undefined> {
          const { framework, cache } = context;
    - file: cycle.ts
      from: |2
          queue.deleteNominatedPodIfExists(pod);
      to: ""

not-nominated:
  killed-by: cycle.nominates
  mistake:
    en: Doesn't record the nomination in the queue, so the next pod can take the room.
    zh: 没有把提名记入队列，位置可能被下一个 Pod 占用。
  changes:
    - file: cycle.ts
      from: |2
          if (
            nominatingInfo?.nominatingMode === "override" &&
            context.getPod(info.podInfo.pod) !== undefined
          )
            context.queue.addNominatedPod(info.podInfo, nominatingInfo);
      to: ""

nothing-undone:
  killed-by: cycle.reserve-fails
  mistake:
    en: Doesn't call Unreserve after a failure, so earlier reservations leak.
    zh: 失败后没有调用 Unreserve，之前预留的资源泄漏了。
  changes:
    - file: cycle.ts
      from: |2
          context.framework.runReservePluginsUnreserve(state, assumed, nodeName);
      to: ""

one-allows-for-all:
  killed-by: permit.allow
  mistake:
    en: Lets the pod continue as soon as one plugin allows it.
    zh: 只要一个插件放行，就让 Pod 继续。
  changes:
    - file: waiting_pods.ts
      from: if (!this.#timers.delete(pluginName) || this.#timers.size > 0) return;
      to: if (!this.#timers.delete(pluginName)) return;

permit-before-reserve:
  killed-by: cycle.order
  mistake:
    en: Runs Permit before Reserve, so a pod waits without its reservations.
    zh: 先执行 Permit 再执行 Reserve，Pod 等待时还没有预留资源。
  changes:
    - file: cycle.ts
      from: |2
            const reserved = framework.runReservePluginsReserve(state, assumed, nodeName);
      to: |2
            const permitted = framework.runPermitPlugins(state, assumed, nodeName);
            const reserved = framework.runReservePluginsReserve(state, assumed, nodeName);
    - file: cycle.ts
      from: "status = isSuccess(reserved) ? framework.runPermitPlugins(state, assumed, nodeName) : reserved;"
      to: "status = isSuccess(reserved) ? permitted : reserved;"

permit-no-ignored:
  killed-by: cycle.permit-refuses
  mistake:
    en: Ignores the result of Permit, so a rejected pod is bound.
    zh: 忽略了 Permit 的结果，被拒绝的 Pod 也会绑定。
  changes:
    - file: cycle.ts
      from: |2
            status = isSuccess(reserved) ? framework.runPermitPlugins(state, assumed, nodeName) : reserved;
      to: |2
            if (isSuccess(reserved)) framework.runPermitPlugins(state, assumed, nodeName);
            status = reserved;

post-filter-all:
  killed-by: filter.post
  mistake:
    en: Keeps calling PostFilter plugins after one has made room.
    zh: 已有插件腾出位置，仍继续调用其他 PostFilter 插件。
  changes:
    - file: post_filter.ts
      from: |2
          const reasons: string[] = [];
      to: |2
          const reasons: string[] = [];
          let made: PostFilterReturn | undefined;
    - file: post_filter.ts
      from: |2
            if (isSuccess(status)) return { status, ...said };
      to: |2
            if (isSuccess(status)) {
              made = { status, ...said };
              continue;
            }
            if (made !== undefined) continue;
    - file: post_filter.ts
      from: |2
          const status = {
      to: |2
          if (made !== undefined) return made;
          const status = {

post-filter-forgets:
  killed-by: filter.post
  mistake:
    en: Drops the nominatingInfo of a plugin that made no room, so an old nomination is never cleared.
    zh: 插件没有腾出位置时丢掉了它的 nominatingInfo，旧的提名无法清除。
  changes:
    - file: post_filter.ts
      from: |2
            if (nominatingInfo?.nominatingMode === "override") nominating = nominatingInfo;
      to: ""

post-filter-left-out:
  killed-by: cycle.no-node
  mistake:
    en: Never runs PostFilter.
    zh: 没有执行 PostFilter。
  changes:
    - file: cycle.ts
      from: |2
          const { status, nominatingInfo } = await context.framework
            .runPostFilterPlugins(state, info.podInfo.pod, error.diagnosis)
            .catch((thrown: unknown): PostFilterReturn => ({ status: errorStatus(thrown) }));
          const { message } = new FitError(error.numAllNodes, {
            ...error.diagnosis,
            postFilterMsg: status.reasons.join(", "),
          });
      to: |2
          const { message } = error;
          const nominatingInfo: NominatingInfo | undefined = undefined as NominatingInfo | undefined;

post-filter-throw-escapes:
  killed-by: cycle.post-filter-fails
  mistake:
    en: Doesn't catch an exception from PostFilter, so the pod stays in flight.
    zh: 没有捕获 PostFilter 的异常，Pod 会一直处于在途状态。
  changes:
    - file: cycle.ts
      from: |2
          PostFilterReturn,
      to: ""
    - file: cycle.ts
      from: |2
            .runPostFilterPlugins(state, info.podInfo.pod, error.diagnosis)
            .catch((thrown: unknown): PostFilterReturn => ({ status: errorStatus(thrown) }));
      to: |2
            .runPostFilterPlugins(state, info.podInfo.pod, error.diagnosis);

pre-filter-goes-on:
  killed-by: filter.pre-refuses
  mistake:
    en: Keeps calling PreFilter plugins after a rejection.
    zh: 遇到拒绝之后，仍继续调用其他 PreFilter 插件。
  changes:
    - file: pre_filter.ts
      from: |2
          state.skipFilterPlugins = skipped;
      to: |2
          state.skipFilterPlugins = skipped;
          let refusal: PreFilterOutcome | undefined;
    - file: pre_filter.ts
      from: |2
            if (!isSuccess(status))
              return { status: blame(plugin, "PreFilter", status), plugins: narrowedBy };
      to: |2
            if (!isSuccess(status)) {
              refusal ??= { status: blame(plugin, "PreFilter", status), plugins: narrowedBy };
              continue;
            }
    - file: pre_filter.ts
      from: |2
          return nodeNames === undefined
      to: |2
          if (refusal !== undefined) return refusal;
          return nodeNames === undefined

pre-score-refuses:
  killed-by: filter.pre-score
  mistake:
    en: Passes on a rejection from PreScore instead of turning it into an Error.
    zh: 原样返回了 PreScore 的拒绝，没有转成 Error。
  changes:
    - file: pre_score.ts
      from: |2
                ...newStatus(
                  "Error",
                  `running PreScore plugin "${plugin.name}": ${status?.reasons.join(", ") ?? ""}`,
                ),
      to: |2
                ...newStatus(status?.code ?? "Error", ...(status?.reasons ?? [])),

pre-score-skip-all:
  killed-by: filter.pre-score
  mistake:
    en: Stops running PreScore plugins at the first Skip.
    zh: 遇到第一个 Skip 就不再运行其他 PreScore 插件。
  changes:
    - file: pre_score.ts
      from: |2
            if (isSkip(status)) skipped.add(plugin.name);
            else if (!isSuccess(status))
      to: |2
            if (isSkip(status)) return status;
            if (!isSuccess(status))

preflight-ignored:
  killed-by: bind.pre
  mistake:
    en: Runs PreBind even if preBindPreFlight returned Skip.
    zh: preBindPreFlight 返回 Skip，却仍执行了 PreBind。
  changes:
    - file: bind.ts
      from: |2
            if (skipped.has(plugin.name)) continue;
      to: ""

prioritize-asks-uninterested:
  killed-by: extender.verbs
  mistake:
    en: Checks managedResources only when filtering, so an extender also scores pods that it doesn't manage.
    zh: 只在过滤时检查 managedResources，Extender 会给不归它管的 Pod 打分。
  changes:
    - file: extender_algorithm.ts
      from: |2
                .filter((extender) => extender.isInterested(pod))
      to: ""

refusal-reported-as-error:
  killed-by: cycle.permit-refuses
  mistake:
    en: Reports a Permit rejection as SchedulerError instead of Unschedulable.
    zh: 把 Permit 的拒绝上报成了 SchedulerError，而不是 Unschedulable。
  changes:
    - file: cycle.ts
      from: 'reason: refusalOf(status) === undefined ? "SchedulerError" : "Unschedulable",'
      to: 'reason: "SchedulerError",'

refuser-nameless:
  killed-by: filter.first
  mistake:
    en: Leaves the plugin's name out of the status, so the queue can't tell which events could help.
    zh: 状态里没有插件名，队列无法判断哪些事件有帮助。
  changes:
    - file: filter.ts
      from: if (!isSuccess(status)) return blame(plugin, "Filter", status);
      to: if (!isSuccess(status)) return status;

reserve-goes-on:
  killed-by: reserve.stops
  mistake:
    en: Keeps calling Reserve plugins after one has failed.
    zh: 有插件预留失败后，仍继续调用其他 Reserve 插件。
  changes:
    - file: reserve.ts
      from: |
        ): PluginStatus | undefined {
      to: |
        ): PluginStatus | undefined {
          let answer: PluginStatus | undefined;
    - file: reserve.ts
      from: if (!isSuccess(status)) return blame(plugin, "Reserve", status);
      to: if (!isSuccess(status)) answer ??= blame(plugin, "Reserve", status);
    - file: reserve.ts
      from: return undefined;
      to: return answer;

reserve-throws-through:
  killed-by: cycle.throws
  mistake:
    en: Doesn't catch exceptions from Reserve or Permit, so one broken plugin stops the scheduler.
    zh: 没有捕获 Reserve 或 Permit 的异常，一个插件出错就会让调度器停下。
  changes:
    - file: cycle.ts
      from: |2
          try {
            const reserved = framework.runReservePluginsReserve(state, assumed, nodeName);
      to: |2
          {
            const reserved = framework.runReservePluginsReserve(state, assumed, nodeName);
    - file: cycle.ts
      from: |2
            status = isSuccess(reserved) ? framework.runPermitPlugins(state, assumed, nodeName) : reserved;
          } catch (error) {
            status = errorStatus(error);
      to: |2
            status = isSuccess(reserved) ? framework.runPermitPlugins(state, assumed, nodeName) : reserved;

scale-forgotten:
  killed-by: extender.scores
  mistake:
    en: Doesn't multiply extender scores by 10, so they barely count.
    zh: Extender 的分数没有乘以 10，几乎不起作用。
  changes:
    - file: extender_algorithm.ts
      from: |
        /** Converts an extender's scores, 0 to 10, to the plugins' range of 0 to 100. */
        const extenderScale = 100 / 10;

        /**
      to: |
        /**
    - file: extender_algorithm.ts
      from: if (totals.has(name)) add(name, score * (extender.config.weight ?? 1) * extenderScale);
      to: if (totals.has(name)) add(name, score * (extender.config.weight ?? 1));

skip-is-a-refusal:
  killed-by: filter.skip
  mistake:
    en: Treats Skip as an error.
    zh: 把 Skip 当成了错误。
  changes:
    - file: pre_filter.ts
      from: |2
            if (isSkip(status)) {
              skipped.add(plugin.name);
              continue;
            }
      to: ""

skip-not-noted:
  killed-by: filter.skip
  mistake:
    en: Doesn't record which plugins returned Skip, so their Filter runs without the state it needs.
    zh: 没有记录返回 Skip 的插件，它们的 Filter 会在缺少数据时运行。
  changes:
    - file: pre_filter.ts
      from: |2
              skipped.add(plugin.name);
      to: ""

state-shared:
  killed-by: filter.isolation
  mistake:
    en: Adds nominated pods to the original state instead of a clone.
    zh: 把被提名的 Pod 加进了原来的 state，而不是副本。
  changes:
    - file: filter.ts
      from: const [withState, withInfo] = [state.clone(), nodeInfo.snapshot()];
      to: const [withState, withInfo] = [state, nodeInfo.snapshot()];

still-waiting:
  killed-by: permit.allow
  mistake:
    en: Leaves the pod in waitingPods after its wait has ended.
    zh: 等待结束后，没有把 Pod 移出等待列表。
  changes:
    - file: permit.ts
      from: |2
          waitingPods.remove(uid);
      to: ""

throws-through:
  killed-by: cycle.bind-fails
  mistake:
    en: Doesn't catch exceptions in the binding cycle, so the pod keeps its node and is never retried.
    zh: 没有捕获绑定周期里的异常，Pod 一直占着节点，也不会重试。
  changes:
    - file: cycle.ts
      from: |2
            if (isSuccess(status)) status = await framework.runBindPlugins(state, assumed, nodeName);
          } catch (error) {
            status = errorStatus(error);
      to: |2
            if (isSuccess(status)) status = await framework.runBindPlugins(state, assumed, nodeName);
          } catch {
            return;

timeout-allows:
  killed-by: permit.timeout
  mistake:
    en: Allows the pod on a timeout instead of rejecting it.
    zh: 超时后放行了 Pod，而不是拒绝。
  changes:
    - file: waiting_pods.ts
      from: |2
                clock.setTimer(timeout, () =>
                  this.reject(
                    plugin,
                    `rejected due to timeout after waiting ${timeout}ms at plugin ${plugin}`,
                  ),
                ),
      to: |2
                clock.setTimer(timeout, () => this.allow(plugin)),

unreserve-forwards:
  killed-by: reserve.reverse
  mistake:
    en: Calls Unreserve in forward order instead of reverse.
    zh: Unreserve 按正序调用，而不是倒序。
  changes:
    - file: reserve.ts
      from: for (const plugin of [...plugins].reverse()) plugin.unreserve(state, pod, nodeName);
      to: for (const plugin of plugins) plugin.unreserve(state, pod, nodeName);

unreserve-in-place:
  killed-by: reserve.reverse
  mistake:
    en: Reverses the plugin list in place, so the next pod runs Reserve in the wrong order.
    zh: 就地反转了插件列表，下一个 Pod 的 Reserve 顺序就错了。
  changes:
    - file: reserve.ts
      from: |2
          for (const plugin of [...plugins].reverse()) plugin.unreserve(state, pod, nodeName);
      to: |2
          for (const plugin of (plugins as ReservePlugin[]).reverse())
            plugin.unreserve(state, pod, nodeName);

wait-outweighs-no:
  killed-by: permit.answers
  mistake:
    en: Makes the pod wait even if another plugin has rejected it.
    zh: 已有其他插件拒绝，却仍让 Pod 等待。
  changes:
    - file: permit.ts
      from: else if (!isSuccess(status)) return blame(plugin, "Permit", status);
      to: else if (!isSuccess(status) && timeouts.size === 0) return blame(plugin, "Permit", status);

wait-passes:
  killed-by: filter.error
  mistake:
    en: Treats an invalid Filter status, such as Wait, as a rejection instead of an Error.
    zh: 把 Filter 返回的无效状态（比如 Wait）当成了拒绝，而不是 Error。
  changes:
    - file: filter.ts
      from: |2
            if (!isSuccess(status)) return blame(plugin, "Filter", status);
      to: |2
            if (!isSuccess(status))
              return status?.code === "Wait"
                ? { ...status, plugin: plugin.name }
                : blame(plugin, "Filter", status);

waits-in-the-loop:
  killed-by: cycle.parallel
  mistake:
    en: Waits for Permit in the scheduling cycle, which blocks all other pods.
    zh: 在调度周期里等待 Permit，挡住了其他所有 Pod。
  changes:
    - file: cycle.ts
      from: |2
          if (isSuccess(status) || status?.code === "Wait") return placed;
      to: |2
          if (status?.code === "Wait") await framework.waitOnPermit(assumed);
          if (isSuccess(status) || status?.code === "Wait") return placed;

weight-forgotten:
  killed-by: extender.scores
  mistake:
    en: Ignores the extender's weight.
    zh: 忽略了 Extender 的权重。
  changes:
    - file: extender_algorithm.ts
      from: if (totals.has(name)) add(name, score * (extender.config.weight ?? 1) * extenderScale);
      to: if (totals.has(name)) add(name, score * extenderScale);
