acks-before-sync:
  killed-by: once.crash
  mistake:
    en: An event is acknowledged before it is synced, so a crash can lose it.
    zh: 事件还没落盘就确认了，崩溃会丢失用量。
  changes:
    - file: meter.ts
      from: |2
            this.#disk.write(keyOf("usage", event.customer, period), total);
            this.#disk.sync();
      to: |2
            this.#disk.write(keyOf("usage", event.customer, period), total);

always-worst:
  killed-by: licenses.category
  mistake:
    en: OR takes the worse category, although you are free to choose the better one.
    zh: OR 取了较差的类别，而你本可以选较好的。
  changes:
    - file: licenses.ts
      from: 'return expression.conjunction === "or" ? better : worse;'
      to: return worse;

and-is-a-choice:
  killed-by: licenses.choice
  mistake:
    en: AND is treated like OR, so one approved license is enough.
    zh: 把 AND 当成了 OR，有一个许可证在白名单里就算通过。
  changes:
    - file: licenses.ts
      from: 'return expression.conjunction === "or" ? left || right : left && right;'
      to: return left || right;

audit-stops-at-unlicensed-package:
  killed-by: licenses.none
  mistake:
    en: The audit skips the dependencies of a package with no license, so they go unreported.
    zh: 没有检查无许可证的包的依赖，它们会被漏报。
  changes:
    - file: licenses.ts
      from: |2
          for (const name of reachable)
            for (const dependency of packages.get(name)?.dependencies ?? []) reachable.add(dependency);
      to: |2
          for (const name of reachable) {
            const found = packages.get(name);
            if (found?.license === undefined) continue;
            for (const dependency of found.dependencies) reachable.add(dependency);
          }

compares-text:
  killed-by: licenses.versions
  mistake:
    en: License identifiers are compared as strings, which ignores "or later".
    zh: 许可证标识符按字符串比较，忽略了 or-later。
  changes:
    - file: licenses.ts
      from: (each) => overlaps(expression, each) && each.exception === expression.exception,
      to: (each) => expression.license === each.license && each.exception === expression.exception,

counts-retries:
  killed-by: once.retry
  mistake:
    en: Event ids are not stored, so every retry is billed.
    zh: 没有记住事件的 id，每次重试都会计费。
  changes:
    - file: meter.ts
      from: |2
            this.#disk.write(seen, true);
      to: ""

forgets-on-close:
  killed-by: late.retry
  mistake:
    en: Ids are forgotten when a period closes, so a slow retry is billed again.
    zh: 关账时清除了事件的 id，迟到的重试会再次计费。
  changes:
    - file: meter.ts
      from: const seen = keyOf("seen", event.source, event.id);
      to: const seen = keyOf("seen", this.#firstOpen(), event.source, event.id);

id-alone:
  killed-by: once.sources
  mistake:
    en: Events are identified by id alone, so the same id from another source is dropped.
    zh: 只按 id 识别事件，别的发送方用了相同的 id 就会被丢弃。
  changes:
    - file: meter.ts
      from: const seen = keyOf("seen", event.source, event.id);
      to: const seen = keyOf("seen", event.id);

ignores-exception:
  killed-by: licenses.exception
  mistake:
    en: The exception is ignored, so the plain GPL passes when only the GPL with an exception is approved.
    zh: 没有比较例外条款，白名单里只有带例外的 GPL 时，普通的 GPL 也能通过。
  changes:
    - file: licenses.ts
      from: (each) => overlaps(expression, each) && each.exception === expression.exception,
      to: (each) => overlaps(expression, each),

locks-out:
  killed-by: plans.limit
  mistake:
    en: The limit blocks more than writes, which locks customers out of their own data.
    zh: 达到上限后拦住的不只是写入，客户拿不到自己的数据。
  changes:
    - file: plans.ts
      from: return operation !== "write" || plan.unitPrice !== undefined || used < plan.included;
      to: return plan.unitPrice !== undefined || used < plan.included;

nearest-period:
  killed-by: once.sums
  mistake:
    en: The period is rounded to the nearest integer, so the second half of each period is billed in the next.
    zh: 账期按四舍五入计算，每期的后一半被计入了下一期。
  changes:
    - file: meter.ts
      from: const own = Math.floor(event.time / this.#calendar.periodLength);
      to: const own = Math.round(event.time / this.#calendar.periodLength);

negative-overage:
  killed-by: plans.overage
  mistake:
    en: The overage can be negative, which pays customers for unused units.
    zh: 超额费用可能为负，等于为没用完的额度退钱。
  changes:
    - file: plans.ts
      from: "return { fee, included, overage: Math.max(0, units - included) * unitPrice };"
      to: "return { fee, included, overage: (units - included) * unitPrice };"

next-period:
  killed-by: late.carried
  mistake:
    en: Late usage moves forward by only one period, which may be closed too.
    zh: 迟到的用量只顺延一期，而那一期可能也已关账。
  changes:
    - file: meter.ts
      from: const period = Math.max(own, this.#firstOpen());
      to: "const period = own < this.#firstOpen() ? own + 1 : own;"

no-grace:
  killed-by: late.grace
  mistake:
    en: close ignores the grace period, so a period closes while events are still arriving.
    zh: close 忽略了宽限期，事件还在路上就关账了。
  changes:
    - file: meter.ts
      from: if (now < (period + 1) * periodLength + grace) return false;
      to: if (now < (period + 1) * periodLength) return false;

old-price:
  killed-by: plans.upgrade
  mistake:
    en: The old plan's unit price is charged after an upgrade.
    zh: 升级套餐后仍按旧套餐的单价收费。
  changes:
    - file: plans.ts
      from: const unitPrice = phases.at(-1)?.plan.unitPrice ?? 0;
      to: const unitPrice = phases.at(0)?.plan.unitPrice ?? 0;

one-level:
  killed-by: licenses.transitive
  mistake:
    en: The audit stops one level below the direct dependencies.
    zh: 只检查到直接依赖的下一层。
  changes:
    - file: licenses.ts
      from: for (const name of reachable)
      to: for (const name of direct)

overage-uses-last-priced-plan:
  killed-by: plans.upgrade
  mistake:
    en: The overage uses the last plan that has a unit price, instead of the last plan.
    zh: 超额费用用的是最后一个有单价的套餐，而不是最后一个套餐。
  changes:
    - file: plans.ts
      from: const unitPrice = phases.at(-1)?.plan.unitPrice ?? 0;
      to: const unitPrice = phases.findLast(({ plan }) => plan.unitPrice !== undefined)?.plan.unitPrice ?? 0;

reopens:
  killed-by: late.stays-closed
  mistake:
    en: Repeating close for an older period reopens later periods.
    zh: 重复执行较早的 close 会重新打开之后的账期。
  changes:
    - file: meter.ts
      from: this.#disk.write("firstOpen", Math.max(period + 1, this.#firstOpen()));
      to: this.#disk.write("firstOpen", period + 1);

seen-key-joined-with-separator:
  killed-by: once.sources
  mistake:
    en: Disk keys are joined with a slash, so different events can collide and be dropped as duplicates.
    zh: 用斜杠拼接磁盘上的键，不同的事件可能得到相同的键，被当作重复丢弃。
  changes:
    - file: meter.ts
      from: "const keyOf = (...parts: (string | number)[]) => JSON.stringify(parts);"
      to: 'const keyOf = (...parts: (string | number)[]) => parts.join("/");'

thirty-days:
  killed-by: plans.rounding
  mistake:
    en: Every period is assumed to have 30 days.
    zh: 假定每个账期都是 30 天。
  changes:
    - file: plans.ts
      from: phases.reduce((sum, { plan, days }) => sum + plan[field] * days, 0) / periodDays;
      to: phases.reduce((sum, { plan, days }) => sum + plan[field] * days, 0) / 30;

two-syncs:
  killed-by: once.atomic
  mistake:
    en: The id is synced before the units, so a crash in between loses the units.
    zh: id 先于用量落盘，两步之间崩溃就会丢失用量。
  changes:
    - file: meter.ts
      from: |2
            this.#disk.write(seen, true);
      to: |2
            this.#disk.write(seen, true);
            this.#disk.sync();

unlicensed-is-free:
  killed-by: licenses.none
  mistake:
    en: A package without a license is treated as usable.
    zh: 没有许可证的包被当作可以使用。
  changes:
    - file: licenses.ts
      from: return license === undefined || !satisfies(license, approved);
      to: return license !== undefined && !satisfies(license, approved);
