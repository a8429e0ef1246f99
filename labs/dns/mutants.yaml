absent-means-unready:
  killed-by: zone.headless
  mistake:
    en: Takes an endpoint without conditions for one that is not ready.
    zh: 把没有 conditions 的端点当成未就绪。
  changes:
    - file: zone.ts
      from: if (endpoint.conditions?.ready === false) continue;
      to: if (!endpoint.conditions?.ready) continue;

alias-only-on-request:
  killed-by: zone.alias
  mistake:
    en: Returns an alias only to a client that asks for CNAME.
    zh: 只有客户端明确查询 CNAME 时才返回别名。
  changes:
    - file: zone.ts
      from: const answers = records.filter((one) => one.type === type || one.type === "CNAME");
      to: const answers = records.filter((one) => one.type === type);

changes-upstream-response:
  killed-by: cache.hit
  mistake:
    en: Sets the ttl on the upstream's response instead of a copy.
    zh: 直接修改了上游响应的 ttl，没有先复制。
  changes:
    - file: cache.ts
      from: "{ ...received, ttl: this.#lifetimeOf(received) }"
      to: "Object.assign(received, { ttl: this.#lifetimeOf(received) })"

counts-labels:
  killed-by: search.short
  mistake:
    en: Counts a name's labels instead of its dots.
    zh: 数的是名字的段数，而不是点数。
  changes:
    - file: resolver.ts
      from: const dots = name.split(".").length - 1;
      to: const dots = name.split(".").length;

denial-not-refreshed:
  killed-by: stale.refresh
  mistake:
    en: Refreshes a stale entry only if it has answers.
    zh: 只刷新带有记录的过期条目。
  changes:
    - file: cache.ts
      from: void this.#fetch(key, question);
      to: if (entry.response.answers.length > 0) void this.#fetch(key, question);

denies-before-sync:
  killed-by: zone.unsynced
  mistake:
    en: Denies names before its caches are filled, and clients cache the denial.
    zh: 缓存还没填好就否认名字，而客户端会把这个否认缓存下来。
  changes:
    - file: zone.ts
      from: |2
          if (!zone.hasSynced()) return { rcode: "SERVFAIL", answers: [], ttl: 0 };
      to: ""

expires-late:
  killed-by: cache.expiry
  mistake:
    en: Still serves an entry at the moment of its expiry.
    zh: 到了过期的那一刻，仍然返回条目。
  changes:
    - file: cache.ts
      from: "if (left > 0) return { ...entry.response, ttl: Math.ceil(left) };"
      to: "if (left >= 0) return { ...entry.response, ttl: Math.ceil(left) };"

failure-hides-timeout:
  killed-by: search.timeout
  mistake:
    en: Reports a server failure for a timeout, if an earlier candidate got SERVFAIL.
    zh: 前面的候选得到过 SERVFAIL 时，把超时也报告成服务器故障。
  changes:
    - file: resolver.ts
      from: if (!response) return "timeout";
      to: 'if (!response) return failure === "server-failure" ? failure : "timeout";'

failure-is-negative:
  killed-by: cache.failure
  mistake:
    en: Treats SERVFAIL like a name that doesn't exist.
    zh: 把 SERVFAIL 当成名字不存在来缓存。
  changes:
    - file: cache.ts
      from: |2
            if (rcode === "SERVFAIL") return failureTtl;
      to: ""

failure-is-not-found:
  killed-by: search.server-failure
  mistake:
    en: Reports a server's failure as a name that doesn't exist.
    zh: 把服务器故障报告成名字不存在。
  changes:
    - file: resolver.ts
      from: if (response.rcode === "SERVFAIL") failure = "server-failure";
      to: if (response.rcode === "SERVFAIL") failure = "not-found";

first-copy-decides:
  killed-by: zone.slices
  mistake:
    en: Skips an address that it has seen before, even if that first copy was not ready.
    zh: 跳过已经见过的地址，哪怕第一次见到它时它并未就绪。
  changes:
    - file: zone.ts
      from: |2
          const found = new Set<string>();
      to: |2
          const found = new Set<string>();
          const seen = new Set<string>();
    - file: zone.ts
      from: |2
              if (endpoint.conditions?.ready === false) continue;
      to: ""
    - file: zone.ts
      from: |2
              for (const address of endpoint.addresses) {
      to: |2
              for (const address of endpoint.addresses) {
                if (seen.has(address)) continue;
                seen.add(address);
                if (endpoint.conditions?.ready === false) continue;

full-ttl:
  killed-by: cache.two-caches
  mistake:
    en: Returns the original TTL on a hit, so that the next cache starts the count again.
    zh: 命中时返回原始的 TTL，下一层缓存于是从头计时。
  changes:
    - file: cache.ts
      from: "if (left > 0) return { ...entry.response, ttl: Math.ceil(left) };"
      to: if (left > 0) return entry.response;

ignores-hostname:
  killed-by: zone.hostname
  mistake:
    en: Answers a member's name with the addresses of all members.
    zh: 查询某一个成员的名字，却返回了所有成员的地址。
  changes:
    - file: zone.ts
      from: if (!hostname || hostname === own) found.add(address);
      to: if (!hostname || own) found.add(address);

ipv6-as-a:
  killed-by: zone.slices
  mistake:
    en: Puts IPv6 addresses into A records.
    zh: 把 IPv6 地址放进了 A 记录。
  changes:
    - file: zone.ts
      from: |2
            if (slice.addressType !== "IPv4") continue;
      to: ""

key-without-type:
  killed-by: cache.key
  mistake:
    en: Keeps one entry for all types, so that an empty AAAA response hides the address.
    zh: 所有类型共用一个条目，空的 AAAA 响应会盖住地址。
  changes:
    - file: cache.ts
      from: const key = `${question.type} ${question.name.toLowerCase()}`;
      to: const key = question.name.toLowerCase();

lists-unready:
  killed-by: zone.headless
  mistake:
    en: Lists endpoints that are not ready.
    zh: 把未就绪的端点也列了出来。
  changes:
    - file: zone.ts
      from: |2
              if (endpoint.conditions?.ready === false) continue;
      to: ""

more-than-ndots:
  killed-by: search.ndots
  mistake:
    en: Needs more than ndots dots to try a name as it is first.
    zh: 点数要超过 ndots 才先按原样尝试。
  changes:
    - file: resolver.ts
      from: "return dots >= ndots ? [`${name}.`, ...searched] : [...searched, `${name}.`];"
      to: "return dots > ndots ? [`${name}.`, ...searched] : [...searched, `${name}.`];"

never-refreshes:
  killed-by: stale.refresh
  mistake:
    en: Serves the stale entry without asking the upstream.
    zh: 返回过期条目，却不去问上游。
  changes:
    - file: cache.ts
      from: |2
                void this.#fetch(key, question);
      to: ""

no-data-is-nxdomain:
  killed-by: zone.no-data
  mistake:
    en: Denies a name that only lacks a record of the requested type.
    zh: 名字只是没有所查类型的记录，却被说成不存在。
  changes:
    - file: zone.ts
      from: 'return { rcode: "NOERROR", answers, ttl: zone.ttl };'
      to: 'return { rcode: answers.length > 0 ? "NOERROR" : "NXDOMAIN", answers, ttl: zone.ttl };'

no-data-is-positive:
  killed-by: cache.limits
  mistake:
    en: Keeps an empty response as long as one with answers.
    zh: 没有记录的响应和有记录的响应保留得一样久。
  changes:
    - file: cache.ts
      from: "return Math.min(Math.max(ttl, minTtl), answers.length > 0 ? maxTtl : maxNegativeTtl);"
      to: 'return Math.min(Math.max(ttl, minTtl), rcode === "NOERROR" ? maxTtl : maxNegativeTtl);'

no-negative-ttl:
  killed-by: zone.unknown
  mistake:
    en: Gives NXDOMAIN no TTL, so that no cache can keep it.
    zh: NXDOMAIN 不带 TTL，任何缓存都留不住它。
  changes:
    - file: zone.ts
      from: 'return { rcode: "NXDOMAIN", answers: [], ttl: zone.ttl };'
      to: 'return { rcode: "NXDOMAIN", answers: [], ttl: 0 };'

one-address-per-hostname:
  killed-by: zone.hostname
  mistake:
    en: Returns only the first endpoint that has the hostname.
    zh: 只返回第一个使用该主机名的端点。
  changes:
    - file: zone.ts
      from: |2
                if (!hostname || hostname === own) found.add(address);
      to: |2
                if (hostname === own) return [address];
                if (!hostname) found.add(address);

only-positive:
  killed-by: cache.negative
  mistake:
    en: Caches no negative responses, which are most of the queries.
    zh: 不缓存否定响应，而它们占了查询的大多数。
  changes:
    - file: cache.ts
      from: "this.#entries.set(key, { response, expiresAt: this.#clock.now() + response.ttl * 1_000 });"
      to: "if (response.answers.length > 0) this.#entries.set(key, { response, expiresAt: this.#clock.now() + response.ttl * 1_000 });"

rounds-down:
  killed-by: cache.countdown
  mistake:
    en: Rounds the remaining TTL down.
    zh: 剩余的 TTL 向下取整了。
  changes:
    - file: cache.ts
      from: "if (left > 0) return { ...entry.response, ttl: Math.ceil(left) };"
      to: "if (left > 0) return { ...entry.response, ttl: Math.floor(left) };"

searches-absolute:
  killed-by: search.absolute
  mistake:
    en: Drops the final dot, and searches anyway.
    zh: 去掉了末尾的点，照样走搜索路径。
  changes:
    - file: resolver.ts
      from: if (name.endsWith(".")) return [name];
      to: name = name.replace(/\.$/, "");

second-opinion:
  killed-by: search.first-answer
  mistake:
    en: Asks again after NXDOMAIN, which multiplies the queries.
    zh: 收到 NXDOMAIN 之后还要再问，查询数成倍增加。
  changes:
    - file: resolver.ts
      from: if (last && last.rcode !== "SERVFAIL") return last;
      to: if (last && last.rcode === "NOERROR") return last;

silence-evicts:
  killed-by: stale.serves
  mistake:
    en: Deletes the stale entry when the refresh gets no response.
    zh: 刷新没有得到响应时，删掉了过期条目。
  changes:
    - file: cache.ts
      from: if (!received) return undefined;
      to: if (!received) return void this.#entries.delete(key);

skips-silent-name:
  killed-by: search.timeout
  mistake:
    en: Goes on after a timeout, and may return the address of another name.
    zh: 超时之后继续搜索，可能返回另一个名字的地址。
  changes:
    - file: resolver.ts
      from: if (!response) return "timeout";
      to: if (!response) continue;

stale-forever:
  killed-by: stale.window
  mistake:
    en: Serves a stale entry without a time limit.
    zh: 无限期地返回过期条目。
  changes:
    - file: cache.ts
      from: if (-left < this.#options.serveStale) {
      to: if (this.#options.serveStale > 0) {

stops-at-no-data:
  killed-by: search.no-data
  mistake:
    en: Ends the search at a name that has no record of the type.
    zh: 遇到没有所查类型记录的名字，就结束了搜索。
  changes:
    - file: resolver.ts
      from: if (response.answers.length > 0) return response.answers;
      to: if (response.rcode === "NOERROR") return response.answers;

trusts-servfail:
  killed-by: search.next-server
  mistake:
    en: Doesn't ask another server after a SERVFAIL.
    zh: 收到 SERVFAIL 之后不再问其他服务器。
  changes:
    - file: resolver.ts
      from: if (last && last.rcode !== "SERVFAIL") return last;
      to: if (last) return last;

waits-for-refresh:
  killed-by: stale.no-wait
  mistake:
    en: Makes each client wait for the upstream's timeout.
    zh: 让每个客户端都等到上游超时。
  changes:
    - file: cache.ts
      from: void this.#fetch(key, question);
      to: await this.#fetch(key, question);
