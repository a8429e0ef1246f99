any-newer-version:
  killed-by: ledger.other-writes
  mistake:
    en: Takes any newer version for its own allocation, even the one that only adds the finalizer.
    zh: 把任何更新的版本都当成自己写入的分配，哪怕那个版本只是加了 finalizer。
  changes:
    - file: ledger.ts
      from: "this.#entries.set(uidOf(claim), { claim, until: Infinity });"
      to: "this.#entries.set(uidOf(claim), { claim, until: versionOf(claim) + 1 });"

any-node:
  killed-by: devices.local
  mistake:
    en: Offers every node's devices to every pod, although a GPU can be used only on its own node.
    zh: 把所有节点的设备都提供给每个 Pod，可 GPU 只能在它所在的节点上使用。
  changes:
    - file: devices.ts
      from: return spec.allNodes === true || spec.nodeName === nameOf(node);
      to: return spec.allNodes === true || nameOf(node) !== "";

any-selector:
  killed-by: devices.selectors
  mistake:
    en: Accepts a device that passes any one selector.
    zh: 设备只要通过任意一个选择器就被接受。
  changes:
    - file: devices.ts
      from: return selectors.every(({ cel }) => evaluate(cel.expression, device));
      to: return selectors.some(({ cel }) => evaluate(cel.expression, device));

assumes-nothing:
  killed-by: ledger.burst
  mistake:
    en: Drops an assumed allocation at once, so pods that arrive together get the same GPU.
    zh: assume 的分配立刻就被丢弃，同时到来的 Pod 因此拿到同一块 GPU。
  changes:
    - file: ledger.ts
      from: "this.#entries.set(uidOf(claim), { claim, until: Infinity });"
      to: "this.#entries.set(uidOf(claim), { claim, until: versionOf(claim) });"

binds-what-fits:
  killed-by: gangs.deadlock
  mistake:
    en: Binds whichever members fit, so two half-placed jobs wait for each other forever.
    zh: 放得下几个成员就绑定几个，两个只调度了一半的作业于是永远互相等待。
  changes:
    - file: gangs.ts
      from: isComplete = reserved.length >= missing;
      to: isComplete = reserved.length > 0 || missing <= 0;

constraint-per-request:
  killed-by: search.shared
  mistake:
    en: Applies a constraint to each request separately, instead of across them.
    zh: 约束只在各个请求内部生效，没有跨请求检查。
  changes:
    - file: search.ts
      from: const earlier = chosen.find((one) => one.demand.constraints.includes(constraint));
      to: const earlier = chosen.find((one) => one.demand === demand);

counts-existing-pods:
  killed-by: gangs.nothing
  mistake:
    en: Waits until enough pods exist, but not until enough of them fit.
    zh: 只等到 Pod 的数量够了，却不管它们是否都放得下。
  changes:
    - file: gangs.ts
      from: isComplete = reserved.length >= missing;
      to: isComplete = waiting.length >= missing;

counts-leaving-pods:
  killed-by: gangs.members
  mistake:
    en: Counts failed and terminating pods as members, so a gang starts with too few.
    zh: 把已失败和正在终止的 Pod 也算作成员，gang 人数不够就启动了。
  changes:
    - file: gangs.ts
      from: const members = pods.filter((pod) => gangOf(pod)?.key === gang.key && !isLeaving(pod));
      to: const members = pods.filter((pod) => gangOf(pod)?.key === gang.key);

every-generation:
  killed-by: devices.generation
  mistake:
    en: Keeps a pool's previous generation, so a device that was removed is still allocated.
    zh: 保留了资源池的上一代 slice，已经移除的设备仍会被分配。
  changes:
    - file: devices.ts
      from: poolOf(other) === poolOf(slice) && other.spec.pool.generation > slice.spec.pool.generation,
      to: poolOf(other) === poolOf(slice) && other.spec.pool.generation > slice.spec.pool.generation + 1,

first-device-only:
  killed-by: ledger.taken
  mistake:
    en: Counts only the first device of each claim as taken.
    zh: 每个 claim 只有第一个设备被算作已占用。
  changes:
    - file: ledger.ts
      from: const results = claims.flatMap(({ status }) => status?.allocation?.devices.results ?? []);
      to: const results = claims.flatMap(({ status }) => status?.allocation?.devices.results?.[0] ?? []);

forgets-by-name:
  killed-by: ledger.deleted
  mistake:
    en: Forgets by name, so a deleted claim's failed write frees the GPU of a new claim with that name.
    zh: 按名字 forget，于是已删除的 claim 写入失败时，同名新 claim 的 GPU 也被释放了。
  changes:
    - file: ledger.ts
      from: |2
            this.#entries.delete(uidOf(claim));
      to: |2
            for (const [uid, entry] of this.#entries)
              if (entry.claim.metadata?.name === claim.metadata?.name) this.#entries.delete(uid);

forgets-when-written:
  killed-by: ledger.stale
  mistake:
    en: Trusts the cache as soon as the write returns, although the cache hasn't seen it yet.
    zh: 写入一返回就转而相信缓存，可缓存还没看到这次写入。
  changes:
    - file: ledger.ts
      from: "this.#entries.set(uidOf(claim), { claim, until: versionOf(claim) });"
      to: this.forget(claim);

greedy:
  killed-by: search.backtrack
  mistake:
    en: Never takes a choice back, so a pod waits although its devices are free.
    zh: 从不撤回已做的选择，设备明明空着，Pod 却只能等待。
  changes:
    - file: search.ts
      from: if (complete) return complete;
      to: if (complete !== false) return complete;

hides-selector-error:
  killed-by: devices.errors
  mistake:
    en: Treats a selector that throws as one that rejects, so a typo looks like a full cluster.
    zh: 把选择器抛出的错误当成不匹配，拼写错误看起来就像集群已满。
  changes:
    - file: devices.ts
      from: return selectors.every(({ cel }) => evaluate(cel.expression, device));
      to: |-
        try {
          return selectors.every(({ cel }) => evaluate(cel.expression, device));
        } catch {
          return false;
        }

ignores-bound:
  killed-by: gangs.half-bound
  mistake:
    en: Doesn't count members that have a node, so a half-bound gang is never completed.
    zh: 没有计入已有节点的成员，绑定了一半的 gang 永远补不齐。
  changes:
    - file: gangs.ts
      from: const missing = gang.minCount - (members.length - waiting.length);
      to: const missing = gang.minCount;

ignores-selectors:
  killed-by: search.count
  mistake:
    en: Chooses devices that the demand doesn't accept.
    zh: 选出了需求不接受的设备。
  changes:
    - file: search.ts
      from: if (chosen.some((one) => one.device === device) || !demand.accepts(device)) continue;
      to: if (chosen.some((one) => one.device === device)) continue;

ignores-values:
  killed-by: search.fragmented
  mistake:
    en: Checks only that the attribute exists, so a job gets GPUs that aren't wired together.
    zh: 只检查属性是否存在，作业因此拿到了互不直连的 GPU。
  changes:
    - file: search.ts
      from: return !earlier || attributeOf(earlier.device, constraint.matchAttribute) === value;
      to: return !earlier || attributeOf(earlier.device, constraint.matchAttribute) !== undefined;

leaks-on-error:
  killed-by: gangs.errors
  mistake:
    en: Keeps its reservations when a later one throws, so those GPUs stay blocked.
    zh: 后面的预留抛出异常时没有撤销前面的，这些 GPU 一直被占着。
  changes:
    - file: gangs.ts
      from: let isComplete = false;
      to: let isComplete = true;

local-only:
  killed-by: devices.network
  mistake:
    en: Ignores slices with allNodes, so their devices are never allocated.
    zh: 忽略了设置 allNodes 的 slice，其中的设备永远分不出去。
  changes:
    - file: devices.ts
      from: return spec.allNodes === true || spec.nodeName === nameOf(node);
      to: return spec.nodeName === nameOf(node);

missing-matches:
  killed-by: search.missing
  mistake:
    en: Treats two devices that lack the attribute as matching.
    zh: 把两个都缺少该属性的设备当成了取值相同。
  changes:
    - file: search.ts
      from: |2
            if (value === undefined) return false;
      to: ""

needs-every-pod:
  killed-by: gangs.minimum
  mistake:
    en: Needs room for every member, although the minimum would be enough.
    zh: 要求所有成员都放得下，其实达到下限就够了。
  changes:
    - file: gangs.ts
      from: isComplete = reserved.length >= missing;
      to: isComplete = reserved.length >= Math.max(missing, waiting.length);

never-forgets:
  killed-by: ledger.forget
  mistake:
    en: Keeps an allocation that was never written, so its GPUs stay blocked.
    zh: 保留了从未写入的分配，这些 GPU 一直被占着。
  changes:
    - file: ledger.ts
      from: this.#entries.delete(uidOf(claim));
      to: this.#entries.get(uidOf(claim));

permutations:
  killed-by: search.effort
  mistake:
    en: Tries every set in every order, so a claim that doesn't fit stalls the scheduler.
    zh: 把每个组合按所有顺序各试一遍，一个放不下的 claim 就能拖住调度器。
  changes:
    - file: search.ts
      from: "const start = last?.demand === demand ? free.indexOf(last.device) + 1 : 0;"
      to: "const start = last?.demand === demand ? 0 : 0;"

pool-by-name:
  killed-by: devices.pools
  mistake:
    en: Identifies a pool by its name alone, so one driver's update hides another driver's devices.
    zh: 只按名字识别资源池，一个驱动的更新会遮住另一个驱动的设备。
  changes:
    - file: devices.ts
      from: "const poolOf = ({ spec }: ResourceSlice): string => `${spec.driver}/${spec.pool.name}`;"
      to: "const poolOf = ({ spec }: ResourceSlice): string => spec.pool.name;"

request-first:
  killed-by: devices.errors
  mistake:
    en: Evaluates the request's selectors before the class's, so they throw on other drivers' devices.
    zh: 先求请求的选择器，再求 DeviceClass 的，遇到其他驱动的设备就会抛出异常。
  changes:
    - file: devices.ts
      from: const selectors = [...(deviceClass.spec.selectors ?? []), ...(request.selectors ?? [])];
      to: const selectors = [...(request.selectors ?? []), ...(deviceClass.spec.selectors ?? [])];

shares-devices:
  killed-by: search.exclusive
  mistake:
    en: Gives one device to two requests of the same pod.
    zh: 把同一个设备分给了同一个 Pod 的两个请求。
  changes:
    - file: search.ts
      from: if (chosen.some((one) => one.device === device) || !demand.accepts(device)) continue;
      to: if (!demand.accepts(device)) continue;

sorts-given-devices:
  killed-by: search.count
  mistake:
    en: Sorts the caller's list of free devices in place.
    zh: 直接对调用方的空闲设备列表排序。
  changes:
    - file: search.ts
      from: const slots =
      to: |-
        (free as Device[]).sort((a, b) => (a.id < b.id ? -1 : 1));
        const slots =

sorts-given-slices:
  killed-by: devices.local
  mistake:
    en: Sorts the cache's list of slices in place.
    zh: 直接对缓存里的 ResourceSlice 列表排序。
  changes:
    - file: devices.ts
      from: slices.filter((slice) => reaches(slice, node))
      to: |-
        (slices as ResourceSlice[])
          .sort((a, b) => b.spec.pool.generation - a.spec.pool.generation)
          .filter((slice) => reaches(slice, node))

waits-for-its-version:
  killed-by: ledger.release
  mistake:
    en: Waits for exactly the version that it wrote. If it misses that one, the GPU is never freed.
    zh: 非要等到自己写入的那个版本不可。一旦错过，这块 GPU 就再也不会释放。
  changes:
    - file: ledger.ts
      from: if ((versions.get(uid) ?? Infinity) >= until) this.#entries.delete(uid);
      to: if ((versions.get(uid) ?? until) === until) this.#entries.delete(uid);
