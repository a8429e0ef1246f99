account-prefix:
  killed-by: classify.subjects
  mistake:
    en: Compares a service account's namespace as a prefix, so kube-system2 matches kube-system.
    zh: 按前缀比较 ServiceAccount 的命名空间，kube-system2 也被当成了 kube-system。
  changes:
    - file: classify.ts
      from: |2
              const account = `system:serviceaccount:${namespace}:`;
              return name === "*" ? username.startsWith(account) : username === account + name;
      to: |2
              const account = `system:serviceaccount:${namespace}`;
              return name === "*" ? username.startsWith(account) : username === `${account}:${name}`;

always-by-user:
  killed-by: classify.flow
  mistake:
    en: Always distinguishes flows by user, even if the schema says ByNamespace.
    zh: 总是按用户区分流，即使 schema 设置的是 ByNamespace。
  changes:
    - file: classify.ts
      from: 'return method === "ByNamespace" ? info.namespace : "";'
      to: 'return method === "ByNamespace" ? (user.username ?? "") : "";'

always-possible:
  killed-by: borrow.impossible
  mistake:
    en: Returns an allocation even when no allocation within the bounds adds up to the total.
    zh: 上下限之内凑不出总数时，仍然返回了分配结果。
  changes:
    - file: borrowing.ts
      from: if (end === undefined || sumAt(0) > total + rounding) return undefined;
      to: if (end === undefined) return seatsAt(Infinity);

any-subject:
  killed-by: classify.together
  mistake:
    en: Matches the subject and the request in different entries of spec.rules.
    zh: 允许主体和请求在 rules 的不同项里分别匹配。
  changes:
    - file: classify.ts
      from: |2
          return (spec?.rules ?? []).some(
            ({ subjects, resourceRules = [], nonResourceRules = [] }) =>
              subjects.some((subject) => isSubject(subject, user)) &&
      to: |2
          const rules = spec?.rules ?? [];
          return rules.some(
            ({ resourceRules = [], nonResourceRules = [] }) =>
              rules.some(({ subjects }) => subjects.some((subject) => isSubject(subject, user))) &&

claims-all:
  killed-by: borrow.claim
  mistake:
    en: Lets a claim's lower bound exceed the level's nominal seats, so the busiest level takes everything.
    zh: 申请的下限可以超过级别自有的席位，最忙的级别会拿走全部。
  changes:
    - file: borrowing.ts
      from: const lower = Math.max(min, Math.min(nominal, demand.peak));
      to: const lower = Math.max(min, demand.peak + 0 * nominal);

counts-requests:
  killed-by: fair.duration
  mistake:
    en: Charges every request the same duration, so a flow of slow requests gets most of the server.
    zh: 每个请求都按相同的耗时计算，慢请求多的流会占去大部分资源。
  changes:
    - file: queue_set.ts
      from: const took = this.#clock.now() - start;
      to: const took = 10 + 0 * start;

cut-to-bounds:
  killed-by: borrow.bounds
  mistake:
    en: Clamps each share to its bounds without redistributing the difference, so seats go unused.
    zh: 把每份席位截到上下限之内后没有重新分配差额，导致席位闲置。
  changes:
    - file: borrowing.ts
      from: |2
          return seatsAt(rise === 0 ? end : start + ((end - start) * (total - sumAt(start))) / rise);
      to: |2
          const wanted = claims.reduce((sum, { target }) => sum + positive(target), 0);
          return seatsAt(total / wanted + 0 * rise);

endless-queue:
  killed-by: queues.full
  mistake:
    en: Never treats a queue as full, so waiting requests can exhaust memory.
    zh: 从不认为队列已满，等待的请求会耗尽内存。
  changes:
    - file: queue_set.ts
      from: |2
            if (
              this.seatsInUse >= this.concurrencyLimit &&
              queue.requestsWaiting.length >= this.#config.queueLengthLimit
            )
              return "queue-full";
      to: ""

equal-parts:
  killed-by: borrow.proportion
  mistake:
    en: Divides the seats equally, ignoring the targets.
    zh: 平均分配席位，忽略了 target。
  changes:
    - file: borrowing.ts
      from: return Math.max(target, 0.001);
      to: "return target > 1e9 ? target : 1;"

exact-path:
  killed-by: classify.paths
  mistake:
    en: Requires an exact path match, so a rule for /readyz does not cover /readyz/etcd.
    zh: 要求路径完全相同，/readyz 的规则覆盖不了 /readyz/etcd。
  changes:
    - file: classify.ts
      from: |2
                url === info.path ||
                info.path.startsWith(`${url.replace(/\*$/, "").replace(/\/$/, "")}/`),
      to: |2
                url === info.path,

failure-keeps-seat:
  killed-by: queues.failure
  mistake:
    en: Releases seats only on success, so every failed request leaks its seats.
    zh: 只在成功时释放席位，每个失败的请求都会泄漏席位。
  changes:
    - file: queue_set.ts
      from: |2
            try {
              await execute();
              return "executed";
            } finally {
      to: |2
            await execute();
            {
    - file: queue_set.ts
      from: |2
              else this.#free(queue, seatsOf(work));
            }
      to: |2
              else this.#free(queue, seatsOf(work));
            }
            return "executed";

final-seats-ignored:
  killed-by: seats.linger
  mistake:
    en: Releases all seats with the response, ignoring additionalLatency.
    zh: 一响应就释放全部席位，忽略了 additionalLatency。
  changes:
    - file: queue_set.ts
      from: if (work.additionalLatency > 0)
      to: if (work.additionalLatency < 0)

first-come:
  killed-by: fair.mouse
  mistake:
    en: Serves requests in arrival order across all queues, so everyone waits behind the heaviest flow.
    zh: 所有队列的请求都按到达顺序执行，大家都得排在请求最多的流后面。
  changes:
    - file: queue_set.ts
      from: const finishR = nextDispatchR + totalWork(request.work);
      to: const finishR = request.arrivalR;

first-match:
  killed-by: classify.precedence
  mistake:
    en: Takes the first matching schema in the list, ignoring matchingPrecedence.
    zh: 直接取列表里第一个匹配的 schema，忽略了 matchingPrecedence。
  changes:
    - file: classify.ts
      from: |2
            .sort(byPrecedence)
      to: ""

first-of-hand:
  killed-by: queues.shortest
  mistake:
    en: Always uses the first queue in the hand, so the others stay empty.
    zh: 总是使用分到的第一个队列，其余队列一直空着。
  changes:
    - file: queue_set.ts
      from: const first = this.#arrivals++ % hand.length;
      to: const first = 0 * this.#arrivals++;
    - file: queue_set.ts
      from: ".reduce((best, queue) => (workWaiting(queue) < workWaiting(best) ? queue : best));"
      to: ".reduce((best, queue) => (workWaiting(queue) < 0 ? queue : best));"

group-by-username:
  killed-by: classify.subjects
  mistake:
    en: Compares a Group subject with the username, so schemas for groups never match.
    zh: 拿 Group 主体与用户名比较，针对组的 schema 永远匹配不上。
  changes:
    - file: classify.ts
      from: return subject.group !== undefined && ["*", ...groups].includes(subject.group.name);
      to: return subject.group !== undefined && ["*", username].includes(subject.group.name);

hash-as-number:
  killed-by: shard.even
  mistake:
    en: Converts the hash to a number and loses its low digits, so some queues are rarely used.
    zh: 先把哈希转成 number，丢掉了低位，有些队列几乎用不到。
  changes:
    - file: shuffle_sharding.ts
      from: let rest = hash;
      to: let rest = Number(hash);
    - file: shuffle_sharding.ts
      from: |2
            const left = BigInt(deck.length);
            hand.push(...deck.splice(Number(rest % left), 1));
            rest /= left;
      to: |2
            const left = deck.length;
            hand.push(...deck.splice(rest % left, 1));
            rest = Math.floor(rest / left);

headers-lost:
  killed-by: filter.headers
  mistake:
    en: Replaces the handler's response headers instead of adding to them.
    zh: 替换了处理器的响应头，而不是在其上添加。
  changes:
    - file: priority_and_fairness.ts
      from: |2
                ...response.headers,
      to: ""

highest-precedence:
  killed-by: classify.precedence
  mistake:
    en: Prefers the highest matchingPrecedence instead of the lowest, so catch-all gets every request.
    zh: 选了 matchingPrecedence 最大而不是最小的 schema，所有请求都归到 catch-all。
  changes:
    - file: classify.ts
      from: const difference = precedenceOf(a) - precedenceOf(b);
      to: const difference = precedenceOf(b) - precedenceOf(a);

is-503:
  killed-by: filter.rejects
  mistake:
    en: Rejects requests with 503 instead of 429, so clients think the server is down.
    zh: 拒绝请求时返回 503 而不是 429，客户端会以为服务器宕机了。
  changes:
    - file: priority_and_fairness.ts
      from: "status: 429,"
      to: "status: 503,"

lends-all:
  killed-by: borrow.limits
  mistake:
    en: Ignores lendablePercent, so a level can lend out seats that it must keep.
    zh: 忽略了 lendablePercent，级别必须保留的席位也被借了出去。
  changes:
    - file: borrowing.ts
      from: "min: nominal - percent(lendablePercent),"
      to: "min: 0 * lendablePercent,"

lets-all-in:
  killed-by: filter.waits
  mistake:
    en: Calls the handler without waiting for seats.
    zh: 没有申请席位就调用了处理器。
  changes:
    - file: priority_and_fairness.ts
      from: |2
            await flowControl.handle(classification, { info, url: request.url, waitLimit }, async () => {
              response = await next(request, context);
            });
      to: |2
            response = await next({ ...request, url: request.url }, waitLimit > 0 ? context : context);
            if (response.status === 0) response = undefined;

limit-unnoticed:
  killed-by: queues.limit
  mistake:
    en: Does not start waiting requests when the limit rises, so the new seats stay empty until a request finishes.
    zh: 上限提高后没有启动等待的请求，新增的席位要等有请求结束才用得上。
  changes:
    - file: queue_set.ts
      from: |2
            this.concurrencyLimit = limit;
            this.#dispatch();
      to: |2
            this.concurrencyLimit = limit;

logs-take-seats:
  killed-by: filter.long-running
  mistake:
    en: Makes long-running requests hold seats, so a few users following logs block everyone else.
    zh: 长时间运行的请求也占席位，几个查看日志的用户就能挡住所有人。
  changes:
    - file: priority_and_fairness.ts
      from: if (info === undefined || (isLongRunning(info) && info.verb !== "watch"))
      to: if (info === undefined || (isLongRunning(info) && info.verb === "proxy"))

modest-saves-up:
  killed-by: fair.trickle
  mistake:
    en: Lets a flow build up credit for its unused share as long as it has a request in flight.
    zh: 只要一个流始终有请求在执行，它没用完的份额就会一直累积。
  changes:
    - file: queue_set.ts
      from: if (oldest !== undefined) queue.nextDispatchR = Math.max(queue.nextDispatchR, oldest.arrivalR);
      to: if (oldest === undefined) queue.nextDispatchR += 0;

names-told:
  killed-by: filter.headers
  mistake:
    en: Puts the names of the schema and level in the headers instead of their UIDs.
    zh: 响应头里写的是 schema 和级别的名称，而不是 UID。
  changes:
    - file: priority_and_fairness.ts
      from: '"x-kubernetes-pf-flowschema-uid": schema.metadata?.uid ?? "",'
      to: '"x-kubernetes-pf-flowschema-uid": schema.metadata?.name ?? "",'

neighbours:
  killed-by: shard.apart
  mistake:
    en: Deals adjacent queues, so a heavy flow shares most of its queues with many others.
    zh: 总是分配相邻的队列，大流量的流会与许多流共用大部分队列。
  changes:
    - file: shuffle_sharding.ts
      from: |2
          const deck = Array.from({ length: queues }, (_, queue) => queue);
          const hand: number[] = [];
          let rest = hash;
          while (hand.length < handSize) {
            const left = BigInt(deck.length);
            hand.push(...deck.splice(Number(rest % left), 1));
            rest /= left;
          }
          return hand;
      to: |2
          const first = Number(hash % BigInt(queues));
          return Array.from({ length: handSize }, (_, i) => (first + i) % queues);

never-back:
  killed-by: borrow.claim
  mistake:
    en: Ignores a level's own demand in its lower bound, so it cannot reclaim the seats it has lent.
    zh: 计算下限时没有考虑级别自己的需求，借出的席位收不回来。
  changes:
    - file: borrowing.ts
      from: const lower = Math.max(min, Math.min(nominal, demand.peak));
      to: const lower = min + 0 * nominal;

never-forgives:
  killed-by: fair.debt
  mistake:
    en: Keeps charging a flow for past usage after it has gone idle.
    zh: 流空闲之后，仍然计入它之前多用的份额。
  changes:
    - file: queue_set.ts
      from: |2
              if (!this.#active.has(queue)) queue.nextDispatchR = this.#currentR;
      to: ""

never-waits:
  killed-by: queues.waits
  mistake:
    en: Starts every request immediately, ignoring the concurrency limit.
    zh: 所有请求都立即开始，并发上限形同虚设。
  changes:
    - file: queue_set.ts
      from: while (this.#seatsWaiting > 0 && this.seatsInUse < this.concurrencyLimit) {
      to: while (this.#seatsWaiting > 0) {
    - file: queue_set.ts
      from: return this.seatsInUse + seats <= this.concurrencyLimit;
      to: return true;

no-time-out:
  killed-by: queues.time-out
  mistake:
    en: Ignores waitLimit, so requests wait long after their clients have given up.
    zh: 忽略了 waitLimit，客户端早已放弃，请求却还在等待。
  changes:
    - file: queue_set.ts
      from: |2
                this.#remove(queue, waiting);
      to: ""
    - file: queue_set.ts
      from: |2
                resolve(false);
      to: ""

nominal-from-float-fraction:
  killed-by: borrow.limits
  mistake:
    en: Divides before multiplying, so a floating-point error is rounded up to an extra seat.
    zh: 先除后乘，浮点误差在向上取整后变成了多出的一个席位。
  changes:
    - file: borrowing.ts
      from: "const nominal = sum === 0 ? 0 : Math.ceil((serverLimit * shares[i]!) / sum);"
      to: "const nominal = sum === 0 ? 0 : Math.ceil(serverLimit * (shares[i]! / sum));"

one-limit-for-all:
  killed-by: queues.full
  mistake:
    en: Applies queueLengthLimit to all queues together, so a heavy flow causes light flows' requests to be rejected.
    zh: 把所有队列的请求合起来与 queueLengthLimit 比较，大流量的流会导致其他流被拒绝。
  changes:
    - file: queue_set.ts
      from: queue.requestsWaiting.length >= this.#config.queueLengthLimit
      to: this.#seatsWaiting >= this.#config.queueLengthLimit

one-seat-each:
  killed-by: seats.wide
  mistake:
    en: Starts a multi-seat request as soon as one seat is free, so large lists overload the server.
    zh: 只空出一个席位就启动多席位的请求，大的 list 会让服务器过载。
  changes:
    - file: queue_set.ts
      from: if (request === undefined || !this.#hasRoomFor(seatsOf(request.work))) return;
      to: if (request === undefined || !this.#hasRoomFor(1)) return;

one-second:
  killed-by: filter.retry-after
  mistake:
    en: "Always sends Retry-After: 1, so rejected clients all retry too soon."
    zh: Retry-After 总是 1，被拒绝的客户端会很快一起重试。
  changes:
    - file: priority_and_fairness.ts
      from: 'headers: { "content-type": "text/plain; charset=utf-8", "retry-after": String(retryAfter) },'
      to: 'headers: { "content-type": "text/plain; charset=utf-8", "retry-after": String(Math.min(1, retryAfter)) },'

queue-full-with-free-seats:
  killed-by: queues.no-room-needed
  mistake:
    en: Rejects a request when its queue is full, even if seats are free.
    zh: 队列一满就拒绝请求，即使还有空闲席位。
  changes:
    - file: queue_set.ts
      from: |2
            if (
              this.seatsInUse >= this.concurrencyLimit &&
              queue.requestsWaiting.length >= this.#config.queueLengthLimit
            )
              return "queue-full";
      to: |2
            if (queue.requestsWaiting.length >= this.#config.queueLengthLimit) return "queue-full";

retry-after-by-schema-name:
  killed-by: filter.any-refusal
  mistake:
    en: Calls retryAfter with the schema's name instead of the level's.
    zh: 调用 retryAfter 时传的是 schema 的名称，而不是级别的名称。
  changes:
    - file: priority_and_fairness.ts
      from: response ??= tooManyRequests(dropped.retryAfter(level.configuration.metadata?.name ?? ""));
      to: response ??= tooManyRequests(dropped.retryAfter(schema.metadata?.name ?? ""));

rounds-down:
  killed-by: borrow.nominal
  mistake:
    en: Rounds nominal seats down, so a small level can end up with none.
    zh: nominal 向下取整，份额小的级别可能一个席位也没有。
  changes:
    - file: borrowing.ts
      from: "const nominal = sum === 0 ? 0 : Math.ceil((serverLimit * shares[i]!) / sum);"
      to: "const nominal = sum === 0 ? 0 : Math.floor((serverLimit * shares[i]!) / sum);"

runs-after-time-out:
  killed-by: queues.time-out
  mistake:
    en: Leaves a timed-out request in its queue, so it later takes a seat for nothing.
    zh: 超时的请求没有移出队列，之后还会白白占用席位。
  changes:
    - file: queue_set.ts
      from: |2
                this.#remove(queue, waiting);
                catchUp(queue);
      to: ""

same-card-twice:
  killed-by: shard.hand
  mistake:
    en: Can deal the same queue twice, so a flow gets fewer than handSize queues.
    zh: 同一个队列可能被选中两次，流分到的队列少于 handSize。
  changes:
    - file: shuffle_sharding.ts
      from: hand.push(...deck.splice(Number(rest % left), 1));
      to: hand.push(deck[Number(rest % left)]!);

saves-up:
  killed-by: fair.idle
  mistake:
    en: Lets an idle queue build up credit, so it starves the others when it becomes active.
    zh: 空闲的队列会累积份额，再次活跃时其他队列就得不到席位。
  changes:
    - file: queue_set.ts
      from: |2
              if (!this.#active.has(queue)) queue.nextDispatchR = this.#currentR;
      to: ""
    - file: queue_set.ts
      from: if (oldest !== undefined) queue.nextDispatchR = Math.max(queue.nextDispatchR, oldest.arrivalR);
      to: if (oldest === undefined) queue.nextDispatchR += 0;

scope-ignored:
  killed-by: classify.namespaces
  mistake:
    en: Lets the namespace * match requests without a namespace, instead of requiring clusterScope.
    zh: 命名空间 * 也匹配了没有命名空间的请求，而没有要求 clusterScope。
  changes:
    - file: classify.ts
      from: |2
            (info.namespace === ""
              ? rule.clusterScope === true
              : includes(rule.namespaces ?? [], info.namespace))
      to: |2
            (includes(rule.namespaces ?? [], info.namespace) ||
              (info.namespace === "" && rule.clusterScope === true))

small-overtake:
  killed-by: seats.no-overtaking
  mistake:
    en: Gives free seats to any request that fits, so multi-seat requests starve on a busy server.
    zh: 空闲席位谁放得下就给谁，服务器繁忙时多席位的请求永远轮不到。
  changes:
    - file: queue_set.ts
      from: |2
              const queue = this.queues[index]!;
      to: |2
              const queue = this.queues[index];
              if (queue === undefined) return;
    - file: queue_set.ts
      from: if (request === undefined) continue;
      to: if (request === undefined || !this.#hasRoomFor(seatsOf(request.work))) continue;

subresource-ignored:
  killed-by: classify.resources
  mistake:
    en: Ignores the subresource, so a rule for pods also matches pods/status.
    zh: 忽略了子资源，pods 的规则也匹配 pods/status。
  changes:
    - file: classify.ts
      from: 'const resource = info.subresource === "" ? info.resource : `${info.resource}/${info.subresource}`;'
      to: const resource = info.resource;

timer-left:
  killed-by: queues.timer
  mistake:
    en: Does not stop a request's timer when it starts, so the request stays in memory for 15 s.
    zh: 请求开始后没有停止定时器，它会在内存里多留 15 秒。
  changes:
    - file: queue_set.ts
      from: |2
              const timer = this.#clock.setTimer(request.waitLimit, () => {
      to: |2
              void this.#clock.setTimer(request.waitLimit, () => {
                if (!queue.requestsWaiting.includes(waiting)) return;
    - file: queue_set.ts
      from: |2
                  timer.stop();
      to: ""

too-wide-waits:
  killed-by: seats.all
  mistake:
    en: Waits for more seats than the level has, so a large list always times out.
    zh: 等待的席位数超过了级别的总数，大的 list 总是超时。
  changes:
    - file: queue_set.ts
      from: |2
            if (seats > this.concurrencyLimit) return this.#requestsExecuting === 0;
      to: ""

waits-without-queue:
  killed-by: queues.none
  mistake:
    en: Runs a request even if no seat is free, when the level has no queues.
    zh: 级别没有队列时，即使没有空闲席位也执行请求。
  changes:
    - file: queue_set.ts
      from: |2
              if (!this.#hasRoomFor(seats)) return "concurrency-limit";
      to: ""

watch-keeps-seat:
  killed-by: filter.long-running
  mistake:
    en: Lets watches start without a seat, so a burst of them overloads the server.
    zh: watch 不占席位就能建立，大量 watch 同时到来会让服务器过载。
  changes:
    - file: priority_and_fairness.ts
      from: if (info === undefined || (isLongRunning(info) && info.verb !== "watch"))
      to: if (info === undefined || isLongRunning(info))

wide-is-cheap:
  killed-by: seats.cost
  mistake:
    en: Charges a multi-seat request like a small one, so a flow of large lists gets most of the server.
    zh: 多席位的请求按小请求计算代价，发送大 list 的流会占去大部分资源。
  changes:
    - file: queue_set.ts
      from: queue.nextDispatchR -= work.initialSeats * (estimatedServiceDuration - took);
      to: queue.nextDispatchR -= (estimatedServiceDuration - took);
    - file: queue_set.ts
      from: return initialSeats * estimatedServiceDuration + finalSeats * additionalLatency;
      to: return Math.min(1, initialSeats) * estimatedServiceDuration + finalSeats * additionalLatency;
