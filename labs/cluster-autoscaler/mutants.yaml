any-owner:
  killed-by: drain.unreplicated
  mistake:
    en: Assumes that any owner will replace an evicted pod, not only the known controllers.
    zh: 认为任何属主都会重建被驱逐的 Pod，而不只是已知的控制器。
  changes:
    - file: drain.ts
      from: if (!replicatedKinds.includes(getControllerOf(pod)?.kind ?? "")) return "NotReplicated";
      to: if (!getControllerOf(pod)) return "NotReplicated";

consolidates-without-fork:
  killed-by: karpenter.delete
  mistake:
    en: Removes the node from the original snapshot instead of a fork.
    zh: 从原快照里移除了节点，而不是从它的副本里。
  changes:
    - file: karpenter.ts
      from: snapshot.fork()
      to: snapshot

cpu-only:
  killed-by: down.utilization
  mistake:
    en: Computes utilization from CPU only, so a node with full memory looks idle.
    zh: 只按 CPU 计算利用率，内存已满的节点也被当成空闲。
  changes:
    - file: scale_down.ts
      from: return Math.max(share("cpu"), share("memory"));
      to: return share("cpu");

daemonset-do-not-disrupt-ignored:
  killed-by: karpenter.opt-out
  mistake:
    en: Skips DaemonSet pods before checking do-not-disrupt, so their annotation is ignored.
    zh: 检查 do-not-disrupt 之前就排除了 DaemonSet Pod，它们的注解不起作用。
  changes:
    - file: karpenter.ts
      from: const { pods } = snapshot.get(name);
      to: const pods = snapshot.get(name).pods.filter((pod) => !isDaemonSetPod(pod));
    - file: karpenter.ts
      from: for (const pod of pods) if (!isDaemonSetPod(pod) && !trial.schedule(pod)) leftOver.push(pod);
      to: for (const pod of pods) if (!trial.schedule(pod)) leftOver.push(pod);

drops-ties:
  killed-by: expand.most-pods
  mistake:
    en: Keeps only the first of equal options, so the next expander has no choice.
    zh: 并列的方案只留了第一个，后面的 expander 没得选。
  changes:
    - file: expanders.ts
      from: return options.filter((option) => score(option) === best);
      to: return options.filter((option) => score(option) === best).slice(0, 1);

each-on-its-own:
  killed-by: down.together
  mistake:
    en: Simulates each node's removal separately, so two nodes are removed by moving their pods to each other.
    zh: 各节点分开模拟，两个节点互相接收对方的 Pod，结果都被删除。
  changes:
    - file: scale_down.ts
      from: const trial = planned.fork();
      to: const trial = snapshot.fork();

empty-option:
  killed-by: up.no-help
  mistake:
    en: Reports a scale-up of zero nodes, which pauses scale-down forever.
    zh: 返回了增加 0 个节点的扩容方案，缩容会一直暂停。
  changes:
    - file: scale_up.ts
      from: .filter(({ nodeCount }) => nodeCount > 0);
      to: .filter(({ nodeCount }) => nodeCount >= 0);

endless-swap:
  killed-by: karpenter.keep
  mistake:
    en: Replaces a node with one of the same price, over and over.
    zh: 用同样价格的节点替换，会不停地换下去。
  changes:
    - file: karpenter.ts
      from: 'return type && type.price < price ? { action: "replace", type: type.name } : { action: "keep" };'
      to: 'return type && type.price <= price ? { action: "replace", type: type.name } : { action: "keep" };'

every-budget:
  killed-by: drain.budget
  mistake:
    en: Checks budgets that don't cover the pod, so one exhausted budget blocks every node.
    zh: 检查了与 Pod 无关的 PDB，一个额度用完就阻止了所有节点缩容。
  changes:
    - file: drain.ts
      from: const reason = blockingReason(pod, budgetsOf(pod, budgets), now);
      to: const reason = blockingReason(pod, budgets, now);

failure-shortens-pause:
  killed-by: timers.pauses
  mistake:
    en: Lets a failure cut short the pause after a scale-up.
    zh: 缩容失败缩短了扩容之后的暂停时间。
  changes:
    - file: timers.ts
      from: this.#pausedUntil = Math.max(this.#pausedUntil, now + config.scaleDownDelayAfterFailure);
      to: this.#pausedUntil = now + config.scaleDownDelayAfterFailure;

false-is-truthy:
  killed-by: drain.annotation
  mistake:
    en: Reads any value of safe-to-evict as permission, even "false".
    zh: 把 safe-to-evict 的任何取值都当成允许驱逐，连 "false" 也是。
  changes:
    - file: drain.ts
      from: else if (safeToEvict === "true" || isTerminal(pod)) plan.move.push(pod);
      to: else if (safeToEvict || isTerminal(pod)) plan.move.push(pod);

first-rule-wins:
  killed-by: expand.priority
  mistake:
    en: Uses the first matching priority rule instead of the highest.
    zh: 用了第一条匹配的规则，而不是优先级最高的。
  changes:
    - file: expanders.ts
      from: return -Math.max(...matching.map(({ priority }) => priority));
      to: return -Math.max(...matching.slice(0, 1).map(({ priority }) => priority));

first-that-fits:
  killed-by: karpenter.cheapest
  mistake:
    en: Takes the first type that fits, whatever it costs.
    zh: 选了第一个放得下的机型，没有比较价格。
  changes:
    - file: karpenter.ts
      from: |2
            .sort((a, b) => a.price - b.price)
      to: ""

ignores-blocker:
  killed-by: down.blocked
  mistake:
    en: Removes a node despite a blocking pod.
    zh: 有 Pod 阻止缩容，却仍删除节点。
  changes:
    - file: scale_down.ts
      from: |2
          if (blocking) return blocking.reason;
      to: ""

keeps-failed-trial:
  killed-by: down.rollback
  mistake:
    en: Keeps the changes from a failed simulated removal, so the node can't receive pods even though it stays.
    zh: 模拟删除失败后没有撤销改动，本该留下的节点不能再接收 Pod。
  changes:
    - file: scale_down.ts
      from: if (verdict === "Unneeded") planned = trial;
      to: if (verdict !== "NotUnderutilized") planned = trial;

last-expander-wins:
  killed-by: up.expanders
  mistake:
    en: Gives every expander all the options, so only the last one matters.
    zh: 每个 expander 收到的都是全部方案，只有最后一个起作用。
  changes:
    - file: scale_up.ts
      from: return random.pick(expanders.reduce((left, expander) => expander(left), options));
      to: return random.pick(expanders.reduce((left, expander) => expander(options), options));

last-node-only:
  killed-by: estimate.first-fit
  mistake:
    en: Tries only the newest node, so the gaps on earlier ones are wasted.
    zh: 只尝试最新的节点，浪费了前面节点的空隙。
  changes:
    - file: estimator.ts
      from: if (trial.schedule(pod, added)) {
      to: if (trial.schedule(pod, added.slice(-1))) {

memory-is-disk:
  killed-by: drain.storage
  mistake:
    en: Treats an in-memory emptyDir as local storage.
    zh: 把内存里的 emptyDir 当成了本地存储。
  changes:
    - file: drain.ts
      from: .some(({ hostPath, emptyDir }) => hostPath || (emptyDir && emptyDir.medium !== "Memory"));
      to: .some(({ hostPath, emptyDir }) => hostPath || emptyDir);

moves-daemons:
  killed-by: drain.sorts
  mistake:
    en: Tries to reschedule DaemonSet pods, although every other node already runs its own copy.
    zh: 为 DaemonSet Pod 寻找位置，而其他节点上已经各有一个。
  changes:
    - file: drain.ts
      from: if (isDaemonSetPod(pod)) plan.daemonSet.push(pod);
      to: if (isDaemonSetPod(pod)) plan.move.push(pod);

moves-to-itself:
  killed-by: down.unneeded
  mistake:
    en: Moves pods onto the node that is being removed.
    zh: 把 Pod 迁到了正要删除的节点上。
  changes:
    - file: scale_down.ts
      from: |2
          trial.removeNode(name);
      to: ""

never-forgets:
  killed-by: timers.resets
  mistake:
    en: Keeps old timers running when no node is unneeded.
    zh: 没有多余的节点时，没有清除旧的计时。
  changes:
    - file: timers.ts
      from: |2
            this.#unneededSince = new Map(
              unneeded.map((name) => [name, this.#unneededSince.get(name) ?? now]),
            );
      to: |2
            if (unneeded.length > 0)
              this.#unneededSince = new Map(
                unneeded.map((name) => [name, this.#unneededSince.get(name) ?? now]),
              );

no-fork:
  killed-by: estimate.packs
  mistake:
    en: Adds simulated nodes to the original snapshot instead of a fork.
    zh: 把模拟的节点加进了原快照，而不是副本。
  changes:
    - file: estimator.ts
      from: const trial = snapshot.fork();
      to: const trial = snapshot;

node-for-daemons:
  killed-by: karpenter.delete
  mistake:
    en: Adds a replacement node just for a DaemonSet pod.
    zh: 仅仅为了 DaemonSet Pod 就换了一个新节点。
  changes:
    - file: karpenter.ts
      from: for (const pod of pods) if (!isDaemonSetPod(pod) && !trial.schedule(pod)) leftOver.push(pod);
      to: for (const pod of pods) if (!trial.schedule(pod)) leftOver.push(pod);

one-too-many:
  killed-by: estimate.limit
  mistake:
    en: Adds one more node than maxNodes allows.
    zh: 比 maxNodes 多加了一个节点。
  changes:
    - file: estimator.ts
      from: "} else if (added.length < maxNodes) {"
      to: "} else if (added.length <= maxNodes) {"

orders-again:
  killed-by: up.booting
  mistake:
    en: Ignores nodes that are still booting, so it requests them again every round.
    zh: 忽略了正在启动的节点，每一轮都重复申请。
  changes:
    - file: scale_up.ts
      from: for (let count = nodes.length; count < targetSize; count++) trial.addNode(template);
      to: for (let count = nodes.length; count < nodes.length; count++) trial.addNode(template);

overhead-is-free:
  killed-by: down.overhead
  mistake:
    en: Doesn't subtract overhead pods from the node's allocatable resources.
    zh: 没有从节点的可分配量里扣除固定开销。
  changes:
    - file: scale_down.ts
      from: requests[resource] / (allocatable[resource] - overhead[resource]);
      to: requests[resource] / allocatable[resource];

past-the-maximum:
  killed-by: up.max-size
  mistake:
    en: Doesn't count booting nodes toward the group's maximum.
    zh: 检查节点组的上限时，没有算上正在启动的节点。
  changes:
    - file: scale_up.ts
      from: ...estimate(snapshot, pods, group.template, group.maxSize - group.targetSize),
      to: ...estimate(snapshot, pods, group.template, group.maxSize - group.nodes.length),

pays-for-filler:
  killed-by: up.unschedulable
  mistake:
    en: Adds nodes for expendable pods, which should use only spare capacity.
    zh: 为只该使用空闲资源的低优先级 Pod 加了节点。
  changes:
    - file: scale_up.ts
      from: if (!isUnschedulable(pod) || isExpendable(pod)) continue;
      to: if (!isUnschedulable(pod)) continue;

restarts-every-round:
  killed-by: timers.waits
  mistake:
    en: Restarts the wait in every round, so no node is ever removed.
    zh: 每一轮都重新计时，节点永远不会被删除。
  changes:
    - file: timers.ts
      from: |2
            this.#unneededSince = new Map(
              unneeded.map((name) => [name, this.#unneededSince.get(name) ?? now]),
            );
      to: |2
            this.#unneededSince = new Map(unneeded.map((name) => [name, now]));

same-gap-twice:
  killed-by: up.free-room
  mistake:
    en: Counts the same free room for every pending pod.
    zh: 同一块空闲资源被每个等待的 Pod 重复使用。
  changes:
    - file: scale_up.ts
      from: if (!trial.schedule(pod)) stuck.push(pod);
      to: if (!trial.fork().schedule(pod)) stuck.push(pod);

scale-down-without-fork:
  killed-by: down.unneeded
  mistake:
    en: Simulates removals on the original snapshot instead of a fork.
    zh: 在原快照上模拟移除节点，而不是在它的副本上。
  changes:
    - file: scale_down.ts
      from: planned.fork()
      to: planned

scale-up-without-fork:
  killed-by: up.unschedulable
  mistake:
    en: Adds the booting nodes to the original snapshot instead of a fork.
    zh: 把正在启动的节点加进了原快照，而不是它的副本。
  changes:
    - file: scale_up.ts
      from: snapshot.fork()
      to: snapshot

simulated-utilization:
  killed-by: down.real-utilization
  mistake:
    en: Computes utilization from the simulation instead of the original snapshot.
    zh: 按模拟的结果而不是原始快照计算利用率。
  changes:
    - file: scale_down.ts
      from: ineligibility(snapshot.get(name), now) ?? simulateRemoval(trial, name, budgets, now);
      to: ineligibility(trial.get(name), now) ?? simulateRemoval(trial, name, budgets, now);

size-is-cpu:
  killed-by: estimate.largest-first
  mistake:
    en: Sorts by CPU alone, which packs memory-heavy pods badly.
    zh: 只按 CPU 排序，内存需求大的 Pod 装箱效果差。
  changes:
    - file: estimator.ts
      from: return requests.cpu / cpu + requests.memory / memory;
      to: return requests.cpu / cpu;

sizes-for-all:
  killed-by: karpenter.replace
  mistake:
    en: Sizes the replacement node for all pods, including those that fit elsewhere.
    zh: 挑选新节点时，连已有去处的 Pod 也算上了。
  changes:
    - file: karpenter.ts
      from: const type = cheapestType(trial, leftOver, types);
      to: const type = cheapestType(trial, pods, types);

smallest-first:
  killed-by: estimate.first-fit
  mistake:
    en: Places small pods first, so none are left to fill the gaps that large pods leave.
    zh: 先放小的 Pod，最后没有小 Pod 可以填空隙。
  changes:
    - file: estimator.ts
      from: for (const pod of [...pods].sort((a, b) => sizeOf(b, template) - sizeOf(a, template))) {
      to: for (const pod of [...pods].sort((a, b) => sizeOf(a, template) - sizeOf(b, template))) {

sorts-given-pods:
  killed-by: estimate.packs
  mistake:
    en: Sorts the caller's list of pods in place.
    zh: 直接对调用方的 Pod 列表排序。
  changes:
    - file: estimator.ts
      from: "[...pods].sort"
      to: (pods as Pod[]).sort

sorts-given-types:
  killed-by: karpenter.cheapest
  mistake:
    en: Sorts the caller's list of instance types in place.
    zh: 直接对调用方的实例类型列表排序。
  changes:
    - file: karpenter.ts
      from: "[...types]"
      to: (types as InstanceType[])

substring-volume:
  killed-by: drain.disposable
  mistake:
    en: Matches volume names as substrings and discards data that wasn't listed.
    zh: 按子串匹配卷名，没有列出的卷也会被丢弃。
  changes:
    - file: drain.ts
      from: const disposable = metadata?.annotations?.[annotations.safeToEvictLocalVolumes]?.split(",") ?? [];
      to: const disposable = metadata?.annotations?.[annotations.safeToEvictLocalVolumes] ?? "";

system-ignores-budget:
  killed-by: drain.system
  mistake:
    en: Lets a kube-system pod block removal even though its budget allows eviction.
    zh: PDB 允许驱逐，kube-system 的 Pod 却仍阻止了缩容。
  changes:
    - file: drain.ts
      from: if (pod.metadata?.namespace === "kube-system" && budgets.length === 0)
      to: if (pod.metadata?.namespace === "kube-system")

unmatched-priority-is-zero:
  killed-by: expand.priority-low
  mistake:
    en: Gives an unmatched option priority 0, so it ties with or beats a match whose priority is 0 or negative.
    zh: 没有匹配任何规则的方案按优先级 0 计算，结果追平甚至胜过优先级为 0 或负数的方案。
  changes:
    - file: expanders.ts
      from: return -Math.max(...matching.map(({ priority }) => priority));
      to: return -Math.max(0, ...matching.map(({ priority }) => priority));

useless-node:
  killed-by: estimate.no-fit
  mistake:
    en: Adds a node for a pod that can't run on it.
    zh: 加了 Pod 用不上的节点。
  changes:
    - file: estimator.ts
      from: trial.removeNode(name);
      to: added.push(name);

uses-old-nodes:
  killed-by: estimate.new-only
  mistake:
    en: Places pods on existing nodes during the estimate.
    zh: 估算时把 Pod 放到了已有的节点上。
  changes:
    - file: estimator.ts
      from: if (trial.schedule(pod, added)) {
      to: if (trial.schedule(pod)) {

waste-of-one-node:
  killed-by: expand.least-waste
  mistake:
    en: Computes waste from one node instead of all the new nodes, so the smallest machine always wins.
    zh: 只按一个节点而不是全部新节点计算闲置比例，最小的机型总是胜出。
  changes:
    - file: expanders.ts
      from: "const unused = (requested: number, perNode: number) => 1 - requested / (perNode * nodeCount);"
      to: "const unused = (requested: number, perNode: number) => 1 - requested / perNode;"

zero-is-least:
  killed-by: expand.least-nodes
  mistake:
    en: Lets an option that adds no nodes win in leastNodes.
    zh: leastNodes 选中了不加节点的方案。
  changes:
    - file: expanders.ts
      from: return lowest(valid, ({ nodeCount }) => nodeCount);
      to: return lowest(options, ({ nodeCount }) => nodeCount);
