affinity-any-term:
  killed-by: affinity.every-term
  mistake:
    en: Accepts a node that meets only one of the affinity terms.
    zh: 只满足一条亲和规则就让节点通过。
  changes:
    - file: affinity_rules.ts
      from: |2
            terms.every(
      to: |2
            terms.length === 0 ||
            terms.some(

affinity-anywhere-if-none:
  killed-by: affinity.first
  mistake:
    en: Applies the first-pod exception to a pod that doesn't match its own terms, so the pod is placed far from the pods it needs.
    zh: 对不符合自身规则的 Pod 也使用了“第一个 Pod”的例外，它会被放到远离目标的节点上。
  changes:
    - file: affinity_rules.ts
      from: return counts.affinity.isEmpty && counts.matchesAllAffinityTerms(counts.podInfo.pod);
      to: return counts.affinity.isEmpty;

affinity-first-without-label:
  killed-by: affinity.missing-label
  mistake:
    en: Lets the first pod of a group use a node without the topology label, where no other pod can join it.
    zh: 允许一组 Pod 中的第一个放到没有拓扑标签的节点上，后续的 Pod 无法与它放在同一个域。
  changes:
    - file: affinity_rules.ts
      from: |2
          if (terms.some(({ topologyKey }) => nodeInfo.labels[topologyKey] === undefined)) return false;
      to: ""

affinity-no-first:
  killed-by: affinity.first
  mistake:
    en: Has no exception for the first pod of a group, so none of the group's pods can ever be scheduled.
    zh: 缺少“第一个 Pod”的例外，整组 Pod 都无法调度。
  changes:
    - file: affinity_rules.ts
      from: |
        /**
         * Every term must match a pod in the node's domain. The first pod of a group with affinity to
         * itself has no match yet, so it may start in any domain.
         */
      to: |
        /** Every term must match a pod in the node's domain. */
    - file: affinity_rules.ts
      from: |2
          if (
            terms.every(
              ({ topologyKey }) => counts.affinity.get(topologyKey, nodeInfo.labels[topologyKey]) > 0,
            )
          )
            return true;
          return counts.affinity.isEmpty && counts.matchesAllAffinityTerms(counts.podInfo.pod);
      to: |2
          return terms.every(
            ({ topologyKey }) => counts.affinity.get(topologyKey, nodeInfo.labels[topologyKey]) > 0,
          );

affinity-others-first:
  killed-by: affinity.order
  mistake:
    en: Checks other pods' anti-affinity before the pod's own terms, so it reports the wrong reason.
    zh: 先检查了其他 Pod 的反亲和，再检查自己的规则，报告的原因不对。
  changes:
    - file: affinity_rules.ts
      from: |2
          if (!satisfyPodAntiAffinity(counts, nodeInfo))
            return unschedulable("node(s) didn't match pod anti-affinity rules");
      to: ""
    - file: affinity_rules.ts
      from: |2
            return unschedulable("node(s) didn't satisfy existing pods anti-affinity rules");
      to: |2
            return unschedulable("node(s) didn't satisfy existing pods anti-affinity rules");
          if (!satisfyPodAntiAffinity(counts, nodeInfo))
            return unschedulable("node(s) didn't match pod anti-affinity rules");

always-from-the-first:
  killed-by: choose.goes-on
  mistake:
    en: Starts every search at the first node, so the last nodes of a large cluster stay empty.
    zh: 每次都从第一个节点开始查找，大集群里靠后的节点一直空着。
  changes:
    - file: feasible_nodes.ts
      from: |2
          #nextStartNodeIndex = 0;
      to: ""
    - file: feasible_nodes.ts
      from: |2
          /**
           * Checks nodes, starting where the last search ended, until enough have passed. Throws on an
           * Error status.
           */
      to: |2
          /** Checks nodes until enough have passed. Throws on an Error status. */
    - file: feasible_nodes.ts
      from: const nodeInfo = nodes[(this.#nextStartNodeIndex + looked) % nodes.length] as NodeInfo;
      to: const nodeInfo = nodes[looked] as NodeInfo;
    - file: feasible_nodes.ts
      from: |2
            if (nodes.length > 0)
              this.#nextStartNodeIndex = (this.#nextStartNodeIndex + looked) % nodes.length;
      to: ""

anti-affinity-one-sided:
  killed-by: affinity.existing
  mistake:
    en: Checks only the new pod's terms, so existing pods' anti-affinity is violated.
    zh: 只检查新 Pod 的规则，违反了已有 Pod 的反亲和。
  changes:
    - file: affinity_rules.ts
      from: |2
          if (!satisfyExistingPodsAntiAffinity(counts, nodeInfo))
            return unschedulable("node(s) didn't satisfy existing pods anti-affinity rules");
      to: ""
    - file: affinity_rules.ts
      from: |
        
        /** Anti-affinity works both ways: an existing pod's terms can also reject the new pod. */
        function satisfyExistingPodsAntiAffinity(counts: AffinityCounts, nodeInfo: NodeInfo): boolean {
          return !counts.existingAntiAffinity.hasAnyOf(nodeInfo);
        }
      to: ""

anti-affinity-unlabelled:
  killed-by: affinity.away
  mistake:
    en: Treats a node without the topology label as violating anti-affinity, although it is in no domain.
    zh: 节点没有拓扑标签、不属于任何域，却因反亲和被拒绝。
  changes:
    - file: affinity_rules.ts
      from: /** No term may match a pod in the node's domain. A node without the label is in no domain. */
      to: /** No term may match a pod in the node's domain. */
    - file: affinity_rules.ts
      from: |2
            ({ topologyKey }) => counts.antiAffinity.get(topologyKey, nodeInfo.labels[topologyKey]) === 0,
      to: |2
            ({ topologyKey }) =>
              nodeInfo.labels[topologyKey] !== undefined &&
              counts.antiAffinity.get(topologyKey, nodeInfo.labels[topologyKey]) === 0,

any-of-them:
  killed-by: choose.best
  mistake:
    en: Picks a node at random, weighted by score, so the best node doesn't always win.
    zh: 按分数加权随机选节点，最高分的节点不一定被选中。
  changes:
    - file: select_host.ts
      from: |2
          let selected: string | undefined;
          let highest = -Infinity;
          let ties = 0;
          for (const { name, totalScore } of scores) {
            if (totalScore > highest) {
              highest = totalScore;
              selected = name;
              ties = 1;
            } else if (totalScore === highest) {
              ties += 1;
              if (random.int(1, ties) === 1) selected = name;
            }
          }
      to: |2
          let ticket = random.int(
            1,
            scores.reduce((sum, { totalScore }) => sum + totalScore + 1, 0),
          );
          const selected = scores.find(({ totalScore }) => (ticket -= totalScore + 1) <= 0)?.name;

any-score:
  killed-by: score.out-of-range
  mistake:
    en: Doesn't check the score range, so a plugin that returns 1000 outweighs all the others.
    zh: 没有检查分数范围，一个给 1000 分的插件就能压倒其他插件。
  changes:
    - file: run_score.ts
      from: |
        import { maxNodeScore, minNodeScore } from "./score_range";
      to: ""
    - file: run_score.ts
      from: |2
              // Stage 8: a score out of range would outweigh the other plugins.
              if (score < minNodeScore || score > maxNodeScore) {
                throw new Error(
                  `plugin "${name}" returns an invalid score ${score}, it should in the range of [${minNodeScore}, ${maxNodeScore}] after normalizing`,
                );
              }
      to: ""

balanced-not-capped:
  killed-by: score.balanced
  mistake:
    en: Doesn't cap fractions at 1, so an overcommitted node gets too low a score.
    zh: 占用比例没有限制在 1 以内，超额的节点得分过低。
  changes:
    - file: scorers.ts
      from: if (capacity !== 0) shares.push(Math.min(1, (requested[i] ?? 0) / capacity));
      to: if (capacity !== 0) shares.push((requested[i] ?? 0) / capacity);

balanced-of-a-sample:
  killed-by: score.balanced
  mistake:
    en: Uses the sample standard deviation (dividing by n - 1) instead of the population standard deviation.
    zh: 用了样本标准差（除以 n - 1），而不是总体标准差。
  changes:
    - file: scorers.ts
      from: /** The standard deviation of two numbers is half their difference. For fewer numbers, it is 0. */
      to: /** The standard deviation of fewer than two numbers is 0. */
    - file: scorers.ts
      from: |2
          if (shares.length === 2) return Math.abs(((shares[0] ?? 0) - (shares[1] ?? 0)) / 2);
      to: ""
    - file: scorers.ts
      from: return Math.sqrt(squares / shares.length);
      to: return Math.sqrt(squares / (shares.length - 1));

balanced-of-nothing:
  killed-by: score.balanced-nothing
  mistake:
    en: Takes the mean of an empty list when the node has no resources, so the score is NaN.
    zh: 节点没有任何资源时对空列表求平均，得分成了 NaN。
  changes:
    - file: scorers.ts
      from: |2
          if (shares.length < 2) return 0;
      to: ""

balanced-shares-cut:
  killed-by: score.balanced-shares
  mistake:
    en: Rounds the fractions down to whole percentages before computing the standard deviation.
    zh: 计算标准差之前，就把占用比例取整成了百分数。
  changes:
    - file: scorers.ts
      from: |2
            if (capacity !== 0) shares.push(Math.min(1, (requested[i] ?? 0) / capacity));
      to: |2
            if (capacity !== 0)
              shares.push(Math.trunc(Math.min(1, (requested[i] ?? 0) / capacity) * 100) / 100);

balanced-weighted:
  killed-by: score.balanced-shares
  mistake:
    en: Applies the weights to the fractions, so a balanced node looks unbalanced.
    zh: 给占用比例加了权，均衡的节点也显得不均衡。
  changes:
    - file: scorers.ts
      from: "export const balancedAllocation: ResourceScorer = (requested, allocatable) => {"
      to: "export const balancedAllocation: ResourceScorer = (requested, allocatable, weights) => {"
    - file: scorers.ts
      from: |2
            if (capacity !== 0) shares.push(Math.min(1, (requested[i] ?? 0) / capacity));
      to: |2
            if (capacity !== 0)
              shares.push(Math.min(1, ((requested[i] ?? 0) / capacity) * (weights[i] ?? 0)));

best-first:
  killed-by: score.total
  mistake:
    en: Sorts the results by total, although callers expect them in the order of the nodes.
    zh: 按总分给结果排了序，而调用方要求保持节点的顺序。
  changes:
    - file: run_score.ts
      from: return results;
      to: return results.sort((a, b) => b.totalScore - a.totalScore);

coin-for-each:
  killed-by: choose.ties
  mistake:
    en: Flips a coin for each tied node, so the last one wins half of the time.
    zh: 每遇到一个同分节点就以一半的概率替换，最后一个节点被选中的概率偏高。
  changes:
    - file: select_host.ts
      from: |2
          let ties = 0;
      to: ""
    - file: select_host.ts
      from: |2
              ties = 1;
      to: ""
    - file: select_host.ts
      from: |2
              ties += 1;
              if (random.int(1, ties) === 1) selected = name;
      to: |2
              if (random.int(0, 1) === 1) selected = name;

enough-exceeds-all:
  killed-by: choose.enough
  mistake:
    en: Asks for 100 nodes even if the cluster has fewer.
    zh: 即使集群不足 100 个节点，也要求找到 100 个。
  changes:
    - file: feasible_nodes.ts
      from: "numAllNodes < minFeasibleNodesToFind || "
      to: ""

enough-is-few:
  killed-by: choose.enough
  mistake:
    en: Omits the minimum of 100 nodes, so a search of 150 nodes stops after 73.
    zh: 漏掉了至少 100 个节点的下限，150 个节点只找 73 个就停了。
  changes:
    - file: feasible_nodes.ts
      from: return Math.max(Math.trunc((numAllNodes * percentage) / 100), minFeasibleNodesToFind);
      to: return Math.trunc((numAllNodes * percentage) / 100);

enough-looked-at:
  killed-by: choose.stops
  mistake:
    en: Counts checked nodes instead of feasible ones, so a pod can stay pending although a node has room.
    zh: 按检查过的节点数而不是通过的节点数停止，明明有节点放得下，Pod 却一直 Pending。
  changes:
    - file: feasible_nodes.ts
      from: while (looked < nodes.length && feasible.length < enough) {
      to: while (looked < nodes.length && looked < enough) {

enough-not-cut-off:
  killed-by: choose.enough
  mistake:
    en: Lowers the percentage continuously instead of by one for every full 125 nodes.
    zh: 百分比是连续下降的，而不是每满 125 个节点减 1。
  changes:
    - file: feasible_nodes.ts
      from: ": Math.max(50 - Math.trunc(numAllNodes / 125), minFeasibleNodesPercentageToFind);"
      to: ": Math.max(50 - numAllNodes / 125, minFeasibleNodesPercentageToFind);"

enough-rounded-up:
  killed-by: choose.enough
  mistake:
    en: Rounds the number of nodes up instead of down.
    zh: 节点数向上取整了，应当向下取整。
  changes:
    - file: feasible_nodes.ts
      from: return Math.max(Math.trunc((numAllNodes * percentage) / 100), minFeasibleNodesToFind);
      to: return Math.max(Math.ceil((numAllNodes * percentage) / 100), minFeasibleNodesToFind);

error-is-a-no:
  killed-by: choose.error
  mistake:
    en: Treats an Error status as a rejection, so a broken plugin looks like a full cluster.
    zh: 把 Error 当成拒绝，插件出故障看起来就像集群满了。
  changes:
    - file: feasible_nodes.ts
      from: |2
              else if (status.code === "Error") throw new Error(status.reasons.join(", "));
      to: ""

first-of-equals:
  killed-by: choose.ties
  mistake:
    en: Always picks the first of the tied nodes.
    zh: 同分时总是选第一个节点。
  changes:
    - file: select_host.ts
      from: "export function selectHost(scores: readonly TotalScore[], random: Random): string {"
      to: "export function selectHost(scores: readonly TotalScore[], _random: Random): string {"
    - file: select_host.ts
      from: |2
          let ties = 0;
      to: ""
    - file: select_host.ts
      from: |2
              ties = 1;
            } else if (totalScore === highest) {
              ties += 1;
              if (random.int(1, ties) === 1) selected = name;
      to: ""

fit-always-unresolvable:
  killed-by: filter.fit
  mistake:
    en: Decides whether a status is unresolvable from the free amount instead of the node's total, so preemption is never tried.
    zh: 判断 unresolvable 时用了剩余量而不是节点总量，导致永远不会尝试抢占。
  changes:
    - file: fit.ts
      from: "missing.push({ ...shortage, unresolvable: request > capacity });"
      to: "missing.push({ ...shortage, unresolvable: request > capacity - used });"

fit-changes-the-node:
  killed-by: filter.fit
  mistake:
    en: Subtracts from the node's own `allocatable`, so the node shrinks with every call.
    zh: 直接在节点的 `allocatable` 上做减法，每调用一次，节点就变小一点。
  changes:
    - file: fit.ts
      from: check(missing, "cpu", requests.milliCPU, requested.milliCPU, allocatable.milliCPU);
      to: "check(missing, \"cpu\", requests.milliCPU, requested.milliCPU, allocatable.milliCPU);\n  const free: { milliCPU: number } = allocatable;\n  free.milliCPU -= requested.milliCPU;"

fit-checks-all:
  killed-by: filter.fit-not-requested
  mistake:
    en: Checks resources that the pod doesn't request, so an overcommitted node rejects pods that would fit.
    zh: 检查了 Pod 没有请求的资源，超额的节点会拒绝本来放得下的 Pod。
  changes:
    - file: fit.ts
      from: if (request === 0 || request <= capacity - used) return;
      to: if (request <= capacity - used) return;

fit-containers-only:
  killed-by: filter.fit-init
  mistake:
    en: Adds up only the regular containers, so a pod can be placed where its init container doesn't fit.
    zh: 只累加了普通容器的请求，Pod 可能被放到 Init 容器无法运行的节点上。
  changes:
    - file: fit.ts
      from: podResource,
      to: resourceOf,
    - file: fit.ts
      from: state.write(preFilterStateKey, new Fixed(podResource(pod)));
      to: state.write(preFilterStateKey, new Fixed(requestsOf(pod)));
    - file: fit.ts
      from: const requests = state.read<Fixed<Resource>>(preFilterStateKey)?.value ?? podResource(pod);
      to: const requests = state.read<Fixed<Resource>>(preFilterStateKey)?.value ?? requestsOf(pod);
    - file: fit.ts
      from: |
        function check(
      to: |
        function requestsOf(pod: Pod): Resource {
          const sum = {
            milliCPU: 0,
            memory: 0,
            ephemeralStorage: 0,
            allowedPodNumber: 0,
            scalarResources: new Map<string, number>(),
          };
          for (const { resources } of pod.spec?.containers ?? []) {
            const one = resourceOf(resources?.requests);
            sum.milliCPU += one.milliCPU;
            sum.memory += one.memory;
            sum.ephemeralStorage += one.ephemeralStorage;
            for (const [name, amount] of one.scalarResources)
              sum.scalarResources.set(name, (sum.scalarResources.get(name) ?? 0) + amount);
          }
          return sum;
        }

        function check(

fit-exact-is-too-much:
  killed-by: filter.fit
  mistake:
    en: Rejects a pod that requests exactly the amount that is left.
    zh: Pod 的请求恰好等于剩余量时被拒绝了。
  changes:
    - file: fit.ts
      from: if (request === 0 || request <= capacity - used) return;
      to: if (request === 0 || request < capacity - used) return;

fit-first-reason:
  killed-by: filter.fit-unresolvable
  mistake:
    en: Reports only the first insufficient resource.
    zh: 只报告了第一种不足的资源。
  changes:
    - file: fit.ts
      from: ...insufficient.map(({ reason }) => reason),
      to: insufficient[0]?.reason ?? "",

fit-in-the-plugin:
  killed-by: filter.fit-states
  mistake:
    en: Stores the requests in the plugin instead of the state, so one pod is checked against another's requests.
    zh: 把请求量存在插件而不是 state 里，判断一个 Pod 时用了另一个的请求量。
  changes:
    - file: fit.ts
      from: |2
          readonly #args: FitArgs;
      to: |2
          readonly #args: FitArgs;
          #requests: Resource | undefined;
    - file: fit.ts
      from: |2
          preFilter(state: CycleState, pod: Pod): undefined {
            state.write(preFilterStateKey, new Fixed(podResource(pod)));
      to: |2
          preFilter(_state: CycleState, pod: Pod): undefined {
            this.#requests = podResource(pod);
    - file: fit.ts
      from: |2
          filter(state: CycleState, pod: Pod, nodeInfo: NodeInfo): PluginStatus | undefined {
            const requests = state.read<Fixed<Resource>>(preFilterStateKey)?.value ?? podResource(pod);
      to: |2
          filter(_state: CycleState, pod: Pod, nodeInfo: NodeInfo): PluginStatus | undefined {
            const requests = this.#requests ?? podResource(pod);

fit-last-reason-decides:
  killed-by: filter.fit-unresolvable
  mistake:
    en: Takes the status code from the last insufficient resource, so preemption may be tried on a node that is too small.
    zh: 只按最后一种不足的资源决定状态码，可能在根本放不下的节点上抢占。
  changes:
    - file: fit.ts
      from: const unresolvable = insufficient.some((resource) => resource.unresolvable);
      to: const unresolvable = insufficient.at(-1)?.unresolvable;

fit-memory-not-to-the-last-byte:
  killed-by: filter.fit
  mistake:
    en: Rejects a pod that requests exactly the memory that is left.
    zh: Pod 请求的内存正好等于剩余量时，也被拒绝了。
  changes:
    - file: fit.ts
      from: check(missing, "memory", requests.memory, requested.memory, allocatable.memory);
      to: "const memory = requests.memory > 0 ? requests.memory + 1 : 0;\n  check(missing, \"memory\", memory, requested.memory, allocatable.memory);"

fit-never-unresolvable:
  killed-by: filter.fit-unresolvable
  mistake:
    en: Never returns an unresolvable status, so preemption is tried on nodes that are too small.
    zh: 从不返回 unresolvable，会在根本放不下的节点上尝试抢占。
  changes:
    - file: fit.ts
      from: |2
            const unresolvable = insufficient.some((resource) => resource.unresolvable);
            return newStatus(
              unresolvable ? "UnschedulableAndUnresolvable" : "Unschedulable",
              ...insufficient.map(({ reason }) => reason),
            );
      to: |2
            return newStatus("Unschedulable", ...insufficient.map(({ reason }) => reason));

fit-nothing-fits-anywhere:
  killed-by: filter.fit-pods
  mistake:
    en: Accepts a pod without requests before checking the pod limit, so it can be placed on a full node.
    zh: 没有请求资源的 Pod 未检查 Pod 数上限就直接通过，可能被放到已满的节点上。
  changes:
    - file: fit.ts
      from: |2
          const missing: InsufficientResource[] = [];
      to: |2
          const missing: InsufficientResource[] = [];
          if (
            requests.milliCPU === 0 &&
            requests.memory === 0 &&
            requests.ephemeralStorage === 0 &&
            requests.scalarResources.size === 0
          )
            return missing;

fit-pods-off-by-one:
  killed-by: filter.fit-pods
  mistake:
    en: Allows one more pod than the node's pod limit.
    zh: 允许的 Pod 数比节点的上限多了一个。
  changes:
    - file: fit.ts
      from: if (pods.length + 1 > allocatable.allowedPodNumber) {
      to: if (pods.length > allocatable.allowedPodNumber) {

fit-unknown-resource:
  killed-by: filter.fit-unknown-resource
  mistake:
    en: Skips a resource that the node doesn't list, so GPU pods are placed on nodes without a GPU.
    zh: 跳过了节点没有列出的资源，需要 GPU 的 Pod 会被放到没有 GPU 的节点上。
  changes:
    - file: fit.ts
      from: |2
          for (const [name, request] of requests.scalarResources) {
      to: |2
          for (const [name, request] of requests.scalarResources) {
            if (!allocatable.scalarResources.has(name)) continue;

least-below-zero:
  killed-by: score.least
  mistake:
    en: Gives an overcommitted resource a negative score in leastAllocated.
    zh: leastAllocated 给超额的资源打了负分。
  changes:
    - file: scorers.ts
      from: "request > capacity ? 0 : Math.trunc(((capacity - request) * maxNodeScore) / capacity),"
      to: Math.trunc(((capacity - request) * maxNodeScore) / capacity),

least-cut-once:
  killed-by: score.least
  mistake:
    en: Rounds down only the mean, not each resource's score.
    zh: 只对平均值取整，没有对每种资源的得分取整。
  changes:
    - file: scorers.ts
      from: "request > capacity ? 0 : Math.trunc(((capacity - request) * maxNodeScore) / capacity),"
      to: "request > capacity ? 0 : ((capacity - request) * maxNodeScore) / capacity,"

message-absent-nodes:
  killed-by: choose.message-absent
  mistake:
    en: Ignores absentNodesStatus, so the message leaves out the nodes that weren't checked.
    zh: 忽略了 absentNodesStatus，消息里漏掉了没有检查过的节点。
  changes:
    - file: fit_error.ts
      from: const { nodeToStatus, absentNodesStatus, preFilterMsg, postFilterMsg } = diagnosis;
      to: const { nodeToStatus, preFilterMsg, postFilterMsg } = diagnosis;
    - file: fit_error.ts
      from: |2
            // Nodes excluded by a PreFilterResult were never checked.
            if (absentNodesStatus !== undefined && nodeToStatus.size < numAllNodes)
              count(absentNodesStatus.reasons, numAllNodes - nodeToStatus.size);
      to: ""

message-by-number:
  killed-by: choose.message-order
  mistake:
    en: Sorts the parts of the message by count instead of as strings.
    zh: 消息的各部分按数值排序，而不是按字符串排序。
  changes:
    - file: fit_error.ts
      from: |2
            // Sorted as strings, as in Kubernetes: "10 …" comes before "3 …".
            const histogram = [...counts].map(([reason, nodes]) => `${nodes} ${reason}`).sort(byText);
      to: |2
            const histogram = [...counts]
              .sort(([, a], [, b]) => a - b)
              .map(([reason, nodes]) => `${nodes} ${reason}`);
    - file: fit_error.ts
      from: |
        /** Compares UTF-16 code units, which matches Go's order for ASCII. */
        function byText(a: string, b: string): number {
          return a < b ? -1 : a > b ? 1 : 0;
        }

        /** Thrown when no node fits. */
      to: |
        /** Thrown when no node fits. */

message-one-reason-a-node:
  killed-by: choose.message-every-reason
  mistake:
    en: Counts only one reason for each node.
    zh: 每个节点只统计了一个原因。
  changes:
    - file: fit_error.ts
      from: for (const status of nodeToStatus.values()) count(status.reasons, 1);
      to: for (const status of nodeToStatus.values()) count(status.reasons.slice(0, 1), 1);

message-prefilter-alone:
  killed-by: choose.message-postfilter
  mistake:
    en: Drops the postFilterMsg when there is a preFilterMsg.
    zh: 有 preFilterMsg 时丢掉了 postFilterMsg。
  changes:
    - file: fit_error.ts
      from: message += ` ${preFilterMsg}.`;
      to: return `${message} ${preFilterMsg}.`;

message-prefilter-twice:
  killed-by: choose.message-prefilter
  mistake:
    en: "Reports the PreFilter reason twice: once on its own, and once for the nodes."
    zh: PreFilter 的原因出现了两次：单独一次，按节点统计又一次。
  changes:
    - file: fit_error.ts
      from: |2
          if (preFilterMsg !== "") {
            message += ` ${preFilterMsg}.`;
          } else {
      to: |2
          if (preFilterMsg !== "") message += ` ${preFilterMsg}.`;
          if (nodeToStatus.size > 0 || absentNodesStatus !== undefined) {

message-zero-absent:
  killed-by: choose.message-absent
  mistake:
    en: Reports the reason from absentNodesStatus even when it applies to 0 nodes.
    zh: absentNodesStatus 对应 0 个节点时，仍然报告了它的原因。
  changes:
    - file: fit_error.ts
      from: if (absentNodesStatus !== undefined && nodeToStatus.size < numAllNodes)
      to: if (absentNodesStatus !== undefined)

missing-resource-counts:
  killed-by: score.weights-of-resources
  mistake:
    en: Counts a resource that the node doesn't have, which lowers the mean.
    zh: 计入了节点没有的资源，拉低了平均分。
  changes:
    - file: scorers.ts
      from: |2
            if (capacity === 0) continue;
      to: ""
    - file: scorers.ts
      from: sum += score(requested[i] ?? 0, capacity) * weight;
      to: if (capacity > 0) sum += score(requested[i] ?? 0, capacity) * weight;

most-above-hundred:
  killed-by: score.most
  mistake:
    en: Lets an overcommitted node score above 100, which the scheduler treats as an error.
    zh: 超额的节点得分超过 100，调度器会因此报错。
  changes:
    - file: scorers.ts
      from: Math.trunc((Math.min(request, capacity) * maxNodeScore) / capacity),
      to: Math.trunc((request * maxNodeScore) / capacity),

moves-by-feasible:
  killed-by: choose.goes-on
  mistake:
    en: Advances the starting point by the number of feasible nodes instead of checked nodes, so some are checked again.
    zh: 起点按通过的节点数而不是检查过的节点数前进，有些节点会被重复检查。
  changes:
    - file: feasible_nodes.ts
      from: this.#nextStartNodeIndex = (this.#nextStartNodeIndex + looked) % nodes.length;
      to: this.#nextStartNodeIndex = (this.#nextStartNodeIndex + feasible.length) % nodes.length;

normalize-by-zero:
  killed-by: score.normalize-zero
  mistake:
    en: Divides by the highest score even when it is 0, which gives NaN.
    zh: 最高分为 0 时仍用它作除数，得到 NaN。
  changes:
    - file: normalize_score.ts
      from: "const score = highest === 0 ? 0 : Math.trunc((maxScore * node.score) / highest);"
      to: const score = Math.trunc((maxScore * node.score) / highest);

normalize-divides-first:
  killed-by: score.normalize-exact
  mistake:
    en: Divides before multiplying when normalizing, so 29 out of 100 becomes 28.
    zh: 归一化时先除后乘，29 分变成了 28 分。
  changes:
    - file: normalize_score.ts
      from: "const score = highest === 0 ? 0 : Math.trunc((maxScore * node.score) / highest);"
      to: "const score = highest === 0 ? 0 : Math.trunc((node.score / highest) * maxScore);"

normalize-reverse-before:
  killed-by: score.normalize-reverse
  mistake:
    en: Reverses a score before rounding it down, which gives 66 instead of 67.
    zh: 先反向再取整，得到 66 而不是 67。
  changes:
    - file: normalize_score.ts
      from: |2
            const score = highest === 0 ? 0 : Math.trunc((maxScore * node.score) / highest);
            node.score = reverse ? maxScore - score : score;
      to: |2
            const score = highest === 0 ? 0 : (maxScore * node.score) / highest;
            node.score = Math.trunc(reverse ? maxScore - score : score);

normalize-rounds:
  killed-by: score.normalize
  mistake:
    en: Rounds scores to the nearest integer instead of down.
    zh: 分数四舍五入了，应当向下取整。
  changes:
    - file: normalize_score.ts
      from: "const score = highest === 0 ? 0 : Math.trunc((maxScore * node.score) / highest);"
      to: "const score = highest === 0 ? 0 : Math.round((maxScore * node.score) / highest);"

normalize-to-hundred:
  killed-by: score.normalize-max
  mistake:
    en: Always scales to 100 and ignores maxScore.
    zh: 总是按 100 换算，没有使用 maxScore。
  changes:
    - file: normalize_score.ts
      from: |2
            const score = highest === 0 ? 0 : Math.trunc((maxScore * node.score) / highest);
            node.score = reverse ? maxScore - score : score;
      to: |2
            const score = highest === 0 ? 0 : Math.trunc((100 * node.score) / highest);
            node.score = reverse ? 100 - score : score;

normalizing-never-fails:
  killed-by: score.normalize-fails
  mistake:
    en: Ignores the status that normalizeScore returns, so a broken plugin's scores still count.
    zh: 忽略了 normalizeScore 返回的状态，出错插件的分数仍被计入。
  changes:
    - file: run_score.ts
      from: |2
            const status = plugin.normalizeScore?.(state, pod, list);
            // Stage 8: without valid scores, no node can be chosen.
            if (status !== undefined && status.code !== "Success")
              throw new Error(`normalizing scores of ${name}: ${status.reasons.join(", ")}`);
      to: |2
            plugin.normalizeScore?.(state, pod, list);

raw-after-normalizing:
  killed-by: score.normalizes-first
  mistake:
    en: Reads the raw scores after normalizeScore has changed them.
    zh: 在 normalizeScore 修改分数之后才读取原始分数。
  changes:
    - file: run_score.ts
      from: |2
              results[i]?.rawScores.push({ name, score });
      to: ""
    - file: run_score.ts
      from: |2
              if (result === undefined) continue;
      to: |2
              if (result === undefined) continue;
              result.rawScores.push({ name, score });

score-divides-first:
  killed-by: score.exact
  mistake:
    en: Divides before multiplying by 100, so 29% gets a score of 28.
    zh: 先除后乘 100，29% 只得了 28 分。
  changes:
    - file: scorers.ts
      from: "request > capacity ? 0 : Math.trunc(((capacity - request) * maxNodeScore) / capacity),"
      to: "request > capacity ? 0 : Math.trunc(((capacity - request) / capacity) * maxNodeScore),"
    - file: scorers.ts
      from: Math.trunc((Math.min(request, capacity) * maxNodeScore) / capacity),
      to: Math.trunc((Math.min(request, capacity) / capacity) * maxNodeScore),

skip-ignored:
  killed-by: score.skipped
  mistake:
    en: Calls a plugin even though its PreScore returned Skip.
    zh: 插件的 PreScore 返回了 Skip，却仍被调用打分。
  changes:
    - file: run_score.ts
      from: |2
            if (state.skipScorePlugins.has(name)) continue;
      to: ""

spread-all-nodes:
  killed-by: spread.eligible
  mistake:
    en: Counts domains that the pod can't use, so an empty one blocks the pod forever.
    zh: 统计了 Pod 不能使用的域，其中只要有空的，Pod 就永远无法调度。
  changes:
    - file: topology_spread.ts
      from: |2
                if (!constraint.includes(nodeInfo)) continue;
      to: ""

spread-at-most:
  killed-by: spread.skew
  mistake:
    en: Rejects a skew of exactly maxSkew.
    zh: skew 恰好等于 maxSkew 时被拒绝了。
  changes:
    - file: topology_spread.ts
      from: if (skew > constraint.maxSkew) return unschedulable(mismatch);
      to: if (skew >= constraint.maxSkew) return unschedulable(mismatch);

spread-counts-itself:
  killed-by: spread.self
  mistake:
    en: Counts the new pod even if it doesn't match its own selector.
    zh: 新 Pod 不符合自己的选择器，却仍被计入。
  changes:
    - file: topology_spread.ts
      from: |2
              // The new pod raises its domain's count only if it matches the constraint's selector.
              const self = constraint.matches(pod) ? 1 : 0;
              const skew = (spread.counts[i]?.get(domain) ?? 0) + self - spread.least(i);
      to: |2
              const skew = (spread.counts[i]?.get(domain) ?? 0) + 1 - spread.least(i);

spread-counts-strangers:
  killed-by: spread.counted
  mistake:
    en: Counts terminating pods and pods in other namespaces, so a zone looks fuller than it is.
    zh: 计入了正在终止的和其他命名空间的 Pod，高估了域里的 Pod 数。
  changes:
    - file: topology_spread.ts
      from: |2
          countPods,
      to: ""
    - file: topology_spread.ts
      from: |2
            const namespace = pod.metadata?.namespace ?? "";
      to: ""
    - file: topology_spread.ts
      from: countPods(nodeInfo.pods, constraint, namespace),
      to: nodeInfo.pods.filter((info) => constraint.matches(info.pod)).length,

spread-first-constraint:
  killed-by: spread.every-constraint
  mistake:
    en: Stops at the first constraint that is met, and skips the rest.
    zh: 满足第一条约束就停止，没有检查其余的约束。
  changes:
    - file: topology_spread.ts
      from: if (skew > constraint.maxSkew) return unschedulable(mismatch);
      to: "return skew > constraint.maxSkew ? unschedulable(mismatch) : undefined;"

spread-in-the-plugin:
  killed-by: spread.states
  mistake:
    en: Stores the counts in the plugin instead of the state, so one pod is checked against another's constraints.
    zh: 把统计结果存在插件而不是 state 里，判断一个 Pod 时用了另一个的约束。
  changes:
    - file: topology_spread.ts
      from: |2
          readonly name = "PodTopologySpread";
      to: |2
          readonly name = "PodTopologySpread";
          #spread: Spread | undefined;
    - file: topology_spread.ts
      from: "preFilter(state: CycleState, pod: Pod, nodes: readonly NodeInfo[]): PreFilterReturn | undefined {"
      to: "preFilter(_state: CycleState, pod: Pod, nodes: readonly NodeInfo[]): PreFilterReturn | undefined {"
    - file: topology_spread.ts
      from: state.write(preFilterStateKey, spread);
      to: this.#spread = spread;
    - file: topology_spread.ts
      from: |2
          filter(state: CycleState, pod: Pod, nodeInfo: NodeInfo): PluginStatus | undefined {
            const spread = state.read<Spread>(preFilterStateKey);
      to: |2
          filter(_state: CycleState, pod: Pod, nodeInfo: NodeInfo): PluginStatus | undefined {
            const spread = this.#spread;

spread-no-min-domains:
  killed-by: spread.min-domains
  mistake:
    en: Ignores minDomains, so pods fill two zones although three are required.
    zh: 忽略了 minDomains，要求三个区，Pod 却挤在两个区里。
  changes:
    - file: topology_spread.ts
      from: |2
          /**
           * Returns the lowest pod count of any domain, or 0 if there are fewer domains than `minDomains`.
           */
      to: |2
          /** Returns the lowest pod count of any domain. */
    - file: topology_spread.ts
      from: |2
            if (counts.size < (this.constraints[i] as SpreadConstraint).minDomains) return 0;
      to: ""

spread-own-label-only:
  killed-by: spread.all-labels
  mistake:
    en: Counts nodes that have only some of the topology labels, so an unusable empty domain blocks the pod forever.
    zh: 统计了只带部分拓扑标签的节点，一个无法使用的空域会让 Pod 永远无法调度。
  changes:
    - file: topology_spread.ts
      from: |2
              if (!hasAllTopologies(nodeInfo, constraints)) continue;
      to: ""
    - file: topology_spread.ts
      from: |2
                if (!constraint.includes(nodeInfo)) continue;
      to: |2
                if (nodeInfo.labels[constraint.topologyKey] === undefined || !constraint.includes(nodeInfo))
                  continue;

spread-unlabelled-domain:
  killed-by: spread.missing-label
  mistake:
    en: Treats nodes without the label as a domain, which always has the fewest pods.
    zh: 把没有标签的节点当成一个域，它的 Pod 数总是最少。
  changes:
    - file: topology_spread.ts
      from: |2
              if (!hasAllTopologies(nodeInfo, constraints)) continue;
      to: ""
    - file: topology_spread.ts
      from: |2
                  nodeInfo.labels[constraint.topologyKey] as string,
      to: |2
                  nodeInfo.labels[constraint.topologyKey] ?? "",

spread-used-domains:
  killed-by: spread.empty-domain
  mistake:
    en: Records only domains that have pods, so an empty zone never lowers the minimum.
    zh: 只记录了有 Pod 的域，空的区不会让最小值变成 0。
  changes:
    - file: topology_spread.ts
      from: |2
                // Record empty domains too, because they set the minimum to 0.
                spread.add(
                  i,
                  nodeInfo.labels[constraint.topologyKey] as string,
                  countPods(nodeInfo.pods, constraint, namespace),
                );
      to: |2
                const pods = countPods(nodeInfo.pods, constraint, namespace);
                if (pods > 0) spread.add(i, nodeInfo.labels[constraint.topologyKey] as string, pods);

starts-at-nan:
  killed-by: choose.other-nodes
  mistake:
    en: Takes the starting point modulo 0 when there are no nodes, so it becomes NaN and every later search fails.
    zh: 没有节点时对 0 取模，起点变成 NaN，之后的查找全部失败。
  changes:
    - file: feasible_nodes.ts
      from: |2
            if (nodes.length > 0)
              this.#nextStartNodeIndex = (this.#nextStartNodeIndex + looked) % nodes.length;
      to: |2
            this.#nextStartNodeIndex = (this.#nextStartNodeIndex + looked) % nodes.length;

starts-beyond-the-end:
  killed-by: choose.other-nodes
  mistake:
    en: Doesn't wrap the starting point when the list gets shorter, so it can be past the last node.
    zh: 节点变少后没有对起点取模，起点可能越界。
  changes:
    - file: feasible_nodes.ts
      from: |2
            let looked = 0;
      to: |2
            let looked = 0;
            let i = this.#nextStartNodeIndex;
    - file: feasible_nodes.ts
      from: const nodeInfo = nodes[(this.#nextStartNodeIndex + looked) % nodes.length] as NodeInfo;
      to: const nodeInfo = nodes[i] as NodeInfo;
    - file: feasible_nodes.ts
      from: |2
              looked += 1;
      to: |2
              looked += 1;
              i = i + 1 === nodes.length ? 0 : i + 1;
    - file: feasible_nodes.ts
      from: |2
            if (nodes.length > 0)
              this.#nextStartNodeIndex = (this.#nextStartNodeIndex + looked) % nodes.length;
      to: |2
            this.#nextStartNodeIndex = i;

success-is-a-no:
  killed-by: choose.sorts-out
  mistake:
    en: Treats a Success status as a rejection.
    zh: 把 Success 状态当成了拒绝。
  changes:
    - file: feasible_nodes.ts
      from: if (status === undefined || status.code === "Success") feasible.push(nodeInfo);
      to: if (status === undefined) feasible.push(nodeInfo);

taint-score-any-toleration:
  killed-by: score.taints-count
  mistake:
    en: Lets NoSchedule tolerations cover PreferNoSchedule taints.
    zh: 让 NoSchedule 的容忍也对 PreferNoSchedule 污点生效。
  changes:
    - file: taint_toleration.ts
      from: |2
            const tolerations = (pod.spec?.tolerations ?? []).filter(
              ({ effect = "" }) => effect === "" || effect === "PreferNoSchedule",
            );
      to: |2
            const tolerations = pod.spec?.tolerations ?? [];
    - file: taint_toleration.ts
      from: findMatchingUntoleratedTaint([taint], tolerations) !== undefined
      to: "!tolerations.some(({ key }) => key === undefined || key === taint.key)"

taint-score-not-reversed:
  killed-by: score.taints
  mistake:
    en: Doesn't reverse the taint score, so the node with the most untolerated taints wins.
    zh: 污点得分没有反向，污点最多的节点反而得分最高。
  changes:
    - file: taint_toleration.ts
      from: defaultNormalizeScore(maxNodeScore, true, scores);
      to: defaultNormalizeScore(maxNodeScore, false, scores);

taints-any-toleration:
  killed-by: filter.every-taint
  mistake:
    en: Accepts a node if the pod tolerates any one of its taints, instead of all of them.
    zh: 只要容忍了一个污点就让节点通过，而不是要求容忍全部。
  changes:
    - file: taint_toleration.ts
      from: |2
            const untolerated = findMatchingUntoleratedTaint(
              taints,
              pod.spec?.tolerations ?? [],
              ({ effect }) => effect !== "PreferNoSchedule",
            );
      to: |2
            const forbidding = taints.filter(({ effect }) => effect !== "PreferNoSchedule");
            const tolerated =
              forbidding.length === 0 ||
              forbidding.some(
                (taint) => findMatchingUntoleratedTaint([taint], pod.spec?.tolerations ?? []) === undefined,
              );
    - file: taint_toleration.ts
      from: 'return untolerated === undefined ? undefined : unresolvable("node(s) had untolerated taint(s)");'
      to: 'return tolerated ? undefined : unresolvable("node(s) had untolerated taint(s)");'

taints-no-execute-ignored:
  killed-by: filter.taints
  mistake:
    en: Ignores NoExecute taints, so the pod is placed on a node that evicts it at once.
    zh: 忽略了 NoExecute 污点，Pod 刚调度上去就会被驱逐。
  changes:
    - file: taint_toleration.ts
      from: ({ effect }) => effect !== "PreferNoSchedule",
      to: ({ effect }) => effect === "NoSchedule",

taints-only-the-first:
  killed-by: filter.taints-mixed
  mistake:
    en: Checks only the first untolerated taint, so a PreferNoSchedule taint hides the ones after it.
    zh: 只检查第一个不能容忍的污点，PreferNoSchedule 污点掩盖了后面的污点。
  changes:
    - file: taint_toleration.ts
      from: |2
            const untolerated = findMatchingUntoleratedTaint(
              taints,
              pod.spec?.tolerations ?? [],
              ({ effect }) => effect !== "PreferNoSchedule",
            );
      to: |2
            const untolerated = findMatchingUntoleratedTaint(taints, pod.spec?.tolerations ?? []);
    - file: taint_toleration.ts
      from: |2
            return untolerated === undefined ? undefined : unresolvable("node(s) had untolerated taint(s)");
      to: |2
            return untolerated === undefined || untolerated.effect === "PreferNoSchedule"
              ? undefined
              : unresolvable("node(s) had untolerated taint(s)");

taints-prefer-forbids:
  killed-by: filter.taints
  mistake:
    en: Rejects nodes with a PreferNoSchedule taint, so a pod may stay pending although there is room.
    zh: 拒绝了带 PreferNoSchedule 污点的节点，明明放得下，Pod 却可能一直 Pending。
  changes:
    - file: taint_toleration.ts
      from: |2
            const untolerated = findMatchingUntoleratedTaint(
              taints,
              pod.spec?.tolerations ?? [],
              ({ effect }) => effect !== "PreferNoSchedule",
            );
      to: |2
            const untolerated = findMatchingUntoleratedTaint(taints, pod.spec?.tolerations ?? []);

taints-resolvable:
  killed-by: filter.taints
  mistake:
    en: Returns Unschedulable instead of an unresolvable status for a taint, although preemption can't remove it.
    zh: 因污点拒绝时返回了 Unschedulable 而不是 unresolvable，但抢占无法消除污点。
  changes:
    - file: taint_toleration.ts
      from: import { unresolvable } from "./status";
      to: import { unschedulable } from "./status";
    - file: taint_toleration.ts
      from: |2
            return untolerated === undefined ? undefined : unresolvable("node(s) had untolerated taint(s)");
      to: |2
            return untolerated === undefined
              ? undefined
              : unschedulable("node(s) had untolerated taint(s)");

ties-of-the-lower:
  killed-by: choose.ties
  mistake:
    en: Doesn't reset the tie count at a new highest score, so the first of the best nodes wins too often.
    zh: 出现新的最高分时没有重置同分计数，第一个最高分节点被选中的概率偏高。
  changes:
    - file: select_host.ts
      from: ties = 1;
      to: ties += 1;

unweighted-mean:
  killed-by: score.weights-of-resources
  mistake:
    en: Ignores the weights of the resources.
    zh: 忽略了资源的权重。
  changes:
    - file: scorers.ts
      from: const weight = weights[i] ?? 0;
      to: const weight = Math.min(1, weights[i] ?? 0);

weighs-before-normalizing:
  killed-by: score.total
  mistake:
    en: Applies the weights before normalizing, which cancels them or pushes scores out of range.
    zh: 先加权再归一化，权重被抵消，或者分数超出范围。
  changes:
    - file: run_score.ts
      from: "list.push({ name: node.name, score });"
      to: "list.push({ name: node.name, score: score * weight });"
    - file: run_score.ts
      from: |2
              result.scores.push({ name, score: score * weight });
              result.totalScore += score * weight;
      to: |2
              result.scores.push({ name, score });
              result.totalScore += score;

weights-forgotten:
  killed-by: score.total
  mistake:
    en: Ignores the weights of the plugins.
    zh: 忽略了插件的权重。
  changes:
    - file: run_score.ts
      from: for (const { plugin, weight } of plugins) {
      to: for (const { plugin } of plugins) {
    - file: run_score.ts
      from: |2
              result.scores.push({ name, score: score * weight });
              result.totalScore += score * weight;
      to: |2
              result.scores.push({ name, score });
              result.totalScore += score;

zero-scalar-request-missing:
  killed-by: filter.fit-not-requested
  mistake:
    en: Checks a scalar resource whose request is 0, so the pod is rejected if that resource is overcommitted.
    zh: 请求量为 0 的标量资源也被检查，该资源超额时 Pod 会被拒绝。
  changes:
    - file: fit.ts
      from: |2
          if (request === 0 || request <= capacity - used) return;
      to: |2
          const isScalar = !["cpu", "memory", "ephemeral-storage"].includes(resourceName);
          if ((request === 0 && !isScalar) || request <= capacity - used) return;
