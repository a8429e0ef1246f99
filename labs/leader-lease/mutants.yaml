acquires-anew:
  killed-by: acquire.renew
  mistake:
    en: Every renewal resets acquireTime, so the lease no longer shows when the leader took over.
    zh: 每次续约都重置 acquireTime，无法看出 Leader 何时上任。
  changes:
    - file: leader_elector.ts
      from: |2
              ...(own ? before : {}),
      to: ""
    - file: leader_elector.ts
      from: "acquireTime: (own && before.acquireTime) || now,"
      to: "acquireTime: now,"

adds-first:
  killed-by: quorum.add
  mistake:
    en: A member can be added while another is down, so the connected members may no longer form a quorum.
    zh: 有成员连不上时仍允许添加成员，可能导致凑不够多数派。
  changes:
    - file: etcd_members.ts
      from: return members.every(({ connected }) => connected);
      to: return hasQuorum(members);

all-at-once:
  killed-by: lead.waits
  mistake:
    en: Retries have no jitter, so all candidates poll at the same moment.
    zh: 重试没有抖动，所有候选者会同时发出请求。
  changes:
    - file: leader_elector.ts
      from: import { jitterFactor, type LeaderElectionConfig } from "./config";
      to: import type { LeaderElectionConfig } from "./config";
    - file: leader_elector.ts
      from: const { clock, random, retryPeriod } = this.#config;
      to: const { clock, retryPeriod } = this.#config;
    - file: leader_elector.ts
      from: await this.#stopping.sleep(clock, retryPeriod * (1 + random.next() * jitterFactor));
      to: await this.#stopping.sleep(clock, retryPeriod);

always-reads:
  killed-by: acquire.one-request
  mistake:
    en: The leader reads the lease before every renewal, which doubles its requests.
    zh: 每次续约前都先读取 Lease，请求数翻倍。
  changes:
    - file: leader_elector.ts
      from: |2
            // The leader assumes that the lease is unchanged since its last write, and skips the read. If
            // it has changed, the update fails with a conflict.
            if (this.isLeader() && this.#isLeaseValid(now)) {
              if (await this.#write("update", this.observedRecord)) return true;
            }
      to: ""

always-reelects:
  killed-by: versions.reelect
  mistake:
    en: shouldReelect is true whenever another candidate exists, so the leader keeps changing.
    zh: 只要有别的候选者就重新选举，Leader 会不断更换。
  changes:
    - file: lease_candidates.ts
      from: return best !== undefined && compareCandidates(leader, best) > 0;
      to: return best !== undefined && candidates.some(({ name }) => name !== leader.name);

always-releases:
  killed-by: release.only-if-asked
  mistake:
    en: The lease is released even when releaseOnCancel is not set.
    zh: 没有设置 releaseOnCancel 也释放了 Lease。
  changes:
    - file: leader_elector.ts
      from: const { callbacks, releaseOnCancel } = this.#config;
      to: const { callbacks } = this.#config;
    - file: leader_elector.ts
      from: if (acquired && releaseOnCancel) await this.release();
      to: if (acquired) await this.release();

any-times:
  killed-by: cluster.times
  mistake:
    en: Validation accepts a lease that can expire before the leader steps down.
    zh: 校验接受了不安全的设置：Leader 还没退位，Lease 就可能到期。
  changes:
    - file: election_times.ts
      from: if (leaseDuration <= renewDeadline)
      to: if (leaseDuration < renewDeadline)

asks-rarely:
  killed-by: lead.take-over
  mistake:
    en: Waiting candidates retry only every 20 to 30 s, so failover can take a minute.
    zh: 候选者每 20～30 s 才重试一次，故障切换可能要一分钟。
  changes:
    - file: leader_elector.ts
      from: |2
              await this.#stopping.sleep(clock, retryPeriod * (1 + random.next() * jitterFactor));
      to: |2
              const pause = this.getLeader() === "cm-0" ? retryPeriod : 10 * retryPeriod;
              await this.#stopping.sleep(clock, pause * (1 + random.next() * jitterFactor));

awaits-the-work:
  killed-by: lead.renews
  mistake:
    en: run awaits onStartedLeading, so the leader never renews its lease while it works.
    zh: run 等待 onStartedLeading 结束，所以 Leader 工作期间从不续约。
  changes:
    - file: leader_elector.ts
      from: void callbacks.onStartedLeading();
      to: await callbacks.onStartedLeading();

clings-to-power:
  killed-by: versions.own-and-valid
  mistake:
    en: The leader renews despite preferredHolder, so the preferred candidate never gets the lease.
    zh: 设置了 preferredHolder 仍然续约，被指定的候选者永远拿不到 Lease。
  changes:
    - file: leader_elector.ts
      from: |2
            // The API server prefers another candidate, so stop renewing and let the lease expire.
            if (record.preferredHolder) return false;
      to: ""

conflict-is-fine:
  killed-by: acquire.race
  mistake:
    en: A rejected write counts as success, so there can be two leaders.
    zh: 写入被拒绝也算成功，可能出现两个 Leader。
  changes:
    - file: leader_elector.ts
      from: |2
              return this.#failed(verb, error);
      to: |2
              if (isConflict(error)) return true;
              return this.#failed(verb, error);

conflict-is-the-end:
  killed-by: acquire.outrun
  mistake:
    en: A conflict on renewal is treated as losing the lease, even if someone only added a label.
    zh: 续约遇到冲突就当作失去了 Lease，哪怕别人只是加了个标签。
  changes:
    - file: leader_elector.ts
      from: if (await this.#write("update", this.observedRecord)) return true;
      to: return this.#write("update", this.observedRecord);

coordinated-renews-expired-lease:
  killed-by: versions.own-and-valid
  mistake:
    en: tryCoordinatedRenew does not check for expiry, so it revives an expired lease.
    zh: tryCoordinatedRenew 没有检查是否到期，会为已过期的 Lease 续约。
  changes:
    - file: leader_elector.ts
      from: |2
          async tryCoordinatedRenew(): Promise<boolean> {
            const now = this.#config.clock.now();
      to: |2
          async tryCoordinatedRenew(): Promise<boolean> {
    - file: leader_elector.ts
      from: if (!this.isLeader() || !this.#isLeaseValid(now)) return false;
      to: if (!this.isLeader()) return false;

counts-creation:
  killed-by: acquire.first
  mistake:
    en: Creating the lease counts as a transition.
    zh: 创建 Lease 也被算作一次 Leader 更换。
  changes:
    - file: leader_elector.ts
      from: "const changes = before === undefined || own ? 0 : 1;"
      to: "const changes = own ? 0 : 1;"

create-swallows:
  killed-by: lock.create
  mistake:
    en: create swallows AlreadyExists, so both candidates become leader.
    zh: create 吞掉了 AlreadyExists 错误，两个候选者都成了 Leader。
  changes:
    - file: lease_lock.ts
      from: |2
            this.#lease = await client.create({ metadata: { name }, spec: record });
      to: |2
            try {
              this.#lease = await client.create({ metadata: { name }, spec: record });
            } catch {
              this.#lease = await client.get(name);
            }

errors-escape:
  killed-by: acquire.errors
  mistake:
    en: An API error escapes from the attempt and ends the candidate's run.
    zh: API 错误没有被捕获，候选者因此退出。
  changes:
    - file: leader_elector.ts
      from: |2
              return isNotFound(error) ? this.#write("create") : this.#failed("read", error);
      to: |2
              if (!isNotFound(error)) throw error;
              return this.#write("create");

first-failure-ends:
  killed-by: lead.hiccup
  mistake:
    en: The leader steps down after one failed renewal, so any API hiccup causes a failover.
    zh: 一次续约失败就退位，API Server 稍有抖动就会切换 Leader。
  changes:
    - file: leader_elector.ts
      from: while (!renewed && !deadline.stopped) {
      to: for (let tries = 0; tries < 1; tries++) {

first-sight-only:
  killed-by: acquire.watching
  mistake:
    en: Renewals do not reset observedTime, so a live lease is taken over.
    zh: 看到续约时没有更新 observedTime，仍然有效的 Lease 会被抢走。
  changes:
    - file: leader_elector.ts
      from: import { deepEqual, isConflict, isNotFound, type LeaseSpec } from "@reconcile/api";
      to: import { isConflict, isNotFound, type LeaseSpec } from "@reconcile/api";
    - file: leader_elector.ts
      from: if (!deepEqual(record, this.observedRecord)) this.#setObservedRecord(record);
      to: if (record.holderIdentity !== this.getLeader()) this.#setObservedRecord(record);

first-strategy:
  killed-by: versions.strategy
  mistake:
    en: The first candidate's strategy is used, regardless of version.
    zh: 不看版本，直接采用第一个候选者的策略。
  changes:
    - file: lease_candidates.ts
      from: |2
            if (order < 0) newest = candidate;
            else if (order === 0 && newest.strategy !== candidate.strategy)
      to: |2
            if (order === 0 && newest.strategy !== candidate.strategy)

forgets-new-version:
  killed-by: lock.again
  mistake:
    en: The lock does not keep the new resourceVersion after a write, so every other renewal conflicts.
    zh: 写入后没有保存新的 resourceVersion，每隔一次续约就会冲突。
  changes:
    - file: lease_lock.ts
      from: "this.#lease = await this.#config.client.update({ ...this.#lease, spec: record });"
      to: "await this.#config.client.update({ ...this.#lease, spec: record });"

forgets-transitions:
  killed-by: release.gives-back
  mistake:
    en: Releasing the lease resets leaseTransitions.
    zh: 释放 Lease 时重置了 leaseTransitions。
  changes:
    - file: leader_elector.ts
      from: leaseTransitions,
      to: "leaseTransitions: leaseTransitions * 0,"

half-is-enough:
  killed-by: quorum.majority
  mistake:
    en: Exactly half counts as a quorum, so both sides of a partition can elect a leader.
    zh: 恰好半数也算多数派，分区的两侧会各选出一个 Leader。
  changes:
    - file: etcd_members.ts
      from: return Math.floor(members / 2) + 1;
      to: return Math.ceil(members / 2);

leads-after-release:
  killed-by: release.gives-back
  mistake:
    en: The candidate still considers itself the leader after releasing the lease.
    zh: 释放 Lease 之后仍认为自己是 Leader。
  changes:
    - file: leader_elector.ts
      from: |2
                this.#setObservedRecord(free);
      to: ""

leaves-work:
  killed-by: cluster.work-ends
  mistake:
    en: The work is not awaited, so the lease is released too early.
    zh: 没有等待工作结束，过早释放了 Lease。
  changes:
    - file: elected_work.ts
      from: async onStoppedLeading() {
      to: onStoppedLeading() {
    - file: elected_work.ts
      from: await working;
      to: void working;

milliseconds:
  killed-by: acquire.first
  mistake:
    en: leaseDurationSeconds is written in milliseconds, so the others wait four hours.
    zh: leaseDurationSeconds 写成了毫秒数，其他候选者要等四个小时。
  changes:
    - file: leader_elector.ts
      from: "leaseDurationSeconds: Math.floor(leaseDuration / 1000),"
      to: "leaseDurationSeconds: leaseDuration,"

missing-is-empty:
  killed-by: lock.get
  mistake:
    en: get returns an empty spec for a missing lease, so the lease is never created.
    zh: Lease 不存在时 get 返回空内容，于是没有人去创建它。
  changes:
    - file: lease_lock.ts
      from: |2
            this.#lease = await this.#config.client.get(this.#config.name);
      to: |2
            try {
              this.#lease = await this.#config.client.get(this.#config.name);
            } catch {
              return {};
            }

never-expires:
  killed-by: acquire.expired
  mistake:
    en: Every read resets observedTime, so a dead leader is never replaced.
    zh: 每次读取都重置 observedTime，已崩溃的 Leader 永远不会被接替。
  changes:
    - file: leader_elector.ts
      from: import { deepEqual, isConflict, isNotFound, type LeaseSpec } from "@reconcile/api";
      to: import { isConflict, isNotFound, type LeaseSpec } from "@reconcile/api";
    - file: leader_elector.ts
      from: if (!deepEqual(record, this.observedRecord)) this.#setObservedRecord(record);
      to: this.#setObservedRecord(record);

never-releases:
  killed-by: release.hand-over
  mistake:
    en: releaseOnCancel is ignored, so the others must wait for the lease to expire.
    zh: 忽略了 releaseOnCancel，其他候选者只能等 Lease 到期。
  changes:
    - file: leader_elector.ts
      from: if (acquired && releaseOnCancel) await this.release();
      to: if (acquired && releaseOnCancel === undefined) await this.release();

never-starts:
  killed-by: lead.starts
  mistake:
    en: The leader holds the lease but never starts its work.
    zh: Leader 持有 Lease，却没有启动工作。
  changes:
    - file: leader_elector.ts
      from: |2
              void callbacks.onStartedLeading();
      to: ""

new-object:
  killed-by: lock.metadata
  mistake:
    en: update sends a new object, which drops the labels and annotations.
    zh: update 发送的是新建的对象，丢掉了标签和注解。
  changes:
    - file: lease_lock.ts
      from: |2
            this.#lease = await this.#config.client.update({ ...this.#lease, spec: record });
      to: |2
            const { name = "", resourceVersion = "" } = this.#lease.metadata ?? {};
            const metadata = { name, resourceVersion };
            this.#lease = await this.#config.client.update({ metadata, spec: record });

newest-leads:
  killed-by: versions.oldest
  mistake:
    en: The newest version is picked, and may write data that older ones cannot read.
    zh: 选出了最新的版本，它写入的数据旧版本可能无法读取。
  changes:
    - file: lease_candidates.ts
      from: if (best === undefined || compareCandidates(best, candidate) > 0) best = candidate;
      to: if (best === undefined || compareCandidates(best, candidate) < 0) best = candidate;

no-grace:
  killed-by: cluster.health
  mistake:
    en: check ignores maxTolerableExpiredLease, so a leader that could recover is restarted.
    zh: check 忽略了 maxTolerableExpiredLease，本可恢复的 Leader 会被重启。
  changes:
    - file: leader_elector.ts
      from: if (this.isLeader() && age > leaseDuration + maxTolerableExpiredLease)
      to: if (this.isLeader() && age > Math.max(leaseDuration, maxTolerableExpiredLease))

no-time-for-two:
  killed-by: cluster.times
  mistake:
    en: Validation ignores jitterFactor, so it accepts a renewDeadline with no time to retry.
    zh: 校验没有考虑 jitterFactor，接受了来不及重试的 renewDeadline。
  changes:
    - file: election_times.ts
      from: import { jitterFactor, type ElectionTimes } from "./config";
      to: import type { ElectionTimes } from "./config";
    - file: election_times.ts
      from: if (renewDeadline <= retryPeriod * jitterFactor)
      to: if (renewDeadline <= retryPeriod)

no-transition-report-while-renewing:
  killed-by: lead.told-always
  mistake:
    en: onNewLeader is called only while acquiring, so a leader never reports its successor.
    zh: 只在获取阶段调用 onNewLeader，Lease 被别人拿走时不会报告。
  changes:
    - file: leader_elector.ts
      from: |2
              renewed = (await deadline.orStopped(this.#try())) ?? false;
              this.#reportTransition();
      to: |2
              renewed = (await deadline.orStopped(this.#try())) ?? false;

no-transition:
  killed-by: acquire.free
  mistake:
    en: leaseTransitions is not incremented when the leader changes.
    zh: Leader 更换时没有增加 leaseTransitions。
  changes:
    - file: leader_elector.ts
      from: "leaseTransitions: (before?.leaseTransitions ?? 0) + changes,"
      to: "leaseTransitions: before?.leaseTransitions ?? 0,"

old-size:
  killed-by: quorum.remove
  mistake:
    en: A removal is checked against the old cluster's quorum, so a dead member cannot be replaced.
    zh: 按移除前的集群大小计算多数派，故障成员无法替换。
  changes:
    - file: etcd_members.ts
      from: |2
          return hasQuorum(members) && hasQuorum(members.filter((member) => member.name !== name));
      to: |2
          return (
            hasQuorum(members) &&
            members.filter((member) => member.name !== name && member.connected).length >=
              quorum(members.length)
          );

one-try-to-release:
  killed-by: release.conflict
  mistake:
    en: release gives up at the first conflict, so the next leader has to wait 15 s.
    zh: release 一遇到冲突就放弃，下一个 Leader 只能等 15 s。
  changes:
    - file: leader_elector.ts
      from: if (!isConflict(error)) return this.#failed("release", error);
      to: 'return this.#failed(isConflict(error) ? "release in time" : "release", error);'

own-duration:
  killed-by: acquire.duration
  mistake:
    en: Expiry uses the candidate's own leaseDuration instead of the one in the lease.
    zh: 判断到期时用了自己的 leaseDuration，而不是 Lease 里的期限。
  changes:
    - file: leader_elector.ts
      from: |2
            const { leaseDurationSeconds = 0 } = this.observedRecord;
            return this.observedTime + leaseDurationSeconds * 1000 > now;
      to: |2
            return this.observedTime + this.#config.leaseDuration > now;

reads-before-writing:
  killed-by: lock.conflict
  mistake:
    en: update fetches the latest version first, so it overwrites changes that the candidate has not seen.
    zh: update 之前先取最新版本，会覆盖候选者没看到的改动。
  changes:
    - file: lease_lock.ts
      from: |2
            this.#lease = await this.#config.client.update({ ...this.#lease, spec: record });
      to: |2
            const latest = await this.#config.client.get(this.#config.name);
            this.#lease = await this.#config.client.update({ ...latest, spec: record });

releases-anothers:
  killed-by: release.not-anothers
  mistake:
    en: release clears another leader's lease, so a second leader can start.
    zh: release 清空了别人的 Lease，可能出现两个 Leader。
  changes:
    - file: leader_elector.ts
      from: |2
                const { leaseTransitions = 0, holderIdentity } = await lock.get();
                if (holderIdentity !== lock.identity) return true;
      to: |2
                const { leaseTransitions = 0 } = await lock.get();
                if (!this.isLeader()) return true;

releases-first:
  killed-by: release.after-work
  mistake:
    en: The lease is released before the work stops, so two leaders can work at once.
    zh: 工作还没结束就释放了 Lease，两个 Leader 可能同时工作。
  changes:
    - file: leader_elector.ts
      from: |2
            await callbacks.onStoppedLeading();
      to: ""
    - file: leader_elector.ts
      from: |2
            if (acquired && releaseOnCancel) await this.release();
      to: |2
            if (acquired && releaseOnCancel) await this.release();
            await callbacks.onStoppedLeading();

removes-without-quorum:
  killed-by: quorum.lost
  mistake:
    en: mayRemoveMember does not check that the current cluster has a quorum to approve the removal.
    zh: mayRemoveMember 没有检查现有集群是否构成多数派。
  changes:
    - file: etcd_members.ts
      from: |2
          return hasQuorum(members) && hasQuorum(members.filter((member) => member.name !== name));
      to: |2
          return (
            members.some((member) => member.name === name && !member.connected) ||
            hasQuorum(members.filter((member) => member.name !== name))
          );

renewal-is-a-change:
  killed-by: acquire.renew
  mistake:
    en: Every renewal increments leaseTransitions.
    zh: 每次续约都增加了 leaseTransitions。
  changes:
    - file: leader_elector.ts
      from: "const changes = before === undefined || own ? 0 : 1;"
      to: "const changes = before === undefined ? 0 : 1;"

renews-rarely:
  killed-by: lead.renews
  mistake:
    en: The leader renews only every 10 s, so one failure can cost it the lease.
    zh: 每 10 s 才续约一次，一次失败就可能失去 Lease。
  changes:
    - file: leader_elector.ts
      from: |2
            const { clock, retryPeriod } = this.#config;
            while (await this.#renewInTime()) await this.#stopping.sleep(clock, retryPeriod);
      to: |2
            const { clock, renewDeadline } = this.#config;
            while (await this.#renewInTime()) await this.#stopping.sleep(clock, renewDeadline);

sleep-not-awaited:
  killed-by: lead.starts
  mistake:
    en: The sleep between renewals is not awaited, so the leader renews without a pause.
    zh: 两次续约之间的 sleep 没有 await，Leader 不停地续约。
  changes:
    - file: leader_elector.ts
      from: while (await this.#renewInTime()) await this
      to: while (await this.#renewInTime()) this

sorts-given-candidates:
  killed-by: versions.oldest
  mistake:
    en: pickBestLeader sorts the caller's list in place.
    zh: pickBestLeader 直接对调用方的列表排序。
  changes:
    - file: lease_candidates.ts
      from: of candidates.filter(isValidCandidate))
      to: of (candidates as LeaseCandidate[]).sort(compareCandidates).filter(isValidCandidate))

takes-at-once:
  killed-by: acquire.held
  mistake:
    en: The candidate takes another candidate's lease without waiting for it to expire.
    zh: 不等到期就抢走别人的 Lease。
  changes:
    - file: leader_elector.ts
      from: |2
            if (record.holderIdentity && this.#isLeaseValid(now) && !this.isLeader()) return false;
      to: ""

takes-what-is-free:
  killed-by: versions.waits
  mistake:
    en: A coordinated candidate takes a free lease instead of waiting for the API server.
    zh: 协调选主时自行获取空闲的 Lease，没有等 API Server 分配。
  changes:
    - file: leader_elector.ts
      from: if (!this.isLeader() || !this.#isLeaseValid(now)) return false;
      to: if (record.holderIdentity && (!this.isLeader() || !this.#isLeaseValid(now))) return false;

tells-every-time:
  killed-by: lead.told
  mistake:
    en: onNewLeader is called after every attempt, even when the leader has not changed.
    zh: Leader 没有变化，每次尝试后也调用了 onNewLeader。
  changes:
    - file: leader_elector.ts
      from: if (leader === this.#reportedLeader) return;
      to: if (leader === "" || this.#reportedLeader === "-") return;

tolerates-half:
  killed-by: quorum.tolerance
  mistake:
    en: failureTolerance says that four members survive two failures, but two of four is not a quorum.
    zh: 认为四个成员能承受两个故障，但剩下的两个不构成多数派。
  changes:
    - file: etcd_members.ts
      from: return members - quorum(members);
      to: return Math.floor(members / 2);

tries-for-ever:
  killed-by: lead.gives-up
  mistake:
    en: The leader retries forever, so it keeps working after another candidate has taken over.
    zh: Leader 无限重试，别人接管之后仍在工作。
  changes:
    - file: leader_elector.ts
      from: const deadline = withTimeout(this.#stopping, clock, renewDeadline);
      to: const deadline = withTimeout(this.#stopping, clock, 100 * renewDeadline);

trusts-their-clock:
  killed-by: acquire.clocks
  mistake:
    en: Expiry compares the local clock with renewTime, which came from another machine's clock.
    zh: 拿另一台机器写下的 renewTime 与本地时钟比较。
  changes:
    - file: leader_elector.ts
      from: |
        import { Stop } from "./stop";
      to: |
        import { Stop } from "./stop";
        import { timeOf } from "./timestamp";
    - file: leader_elector.ts
      from: return this.observedTime + leaseDurationSeconds * 1000 > now;
      to: return timeOf(this.observedRecord.renewTime ?? "") + leaseDurationSeconds * 1000 > now;

unreadable-is-oldest:
  killed-by: versions.unreadable
  mistake:
    en: An invalid version counts as 0.0.0, so that candidate wins every election.
    zh: 无效的版本号被当作 0.0.0，每次都会当选。
  changes:
    - file: lease_candidates.ts
      from: for (const candidate of candidates.filter(isValidCandidate))
      to: for (const candidate of candidates)

versions-as-text:
  killed-by: versions.oldest
  mistake:
    en: Versions are compared as strings, so 1.10 counts as older than 1.9.
    zh: 版本号按字符串比较，1.10 被认为比 1.9 旧。
  changes:
    - file: lease_candidates.ts
      from: compareVersions(a.emulationVersion, b.emulationVersion) ||
      to: (a.emulationVersion ?? "").localeCompare(b.emulationVersion ?? "") ||
    - file: lease_candidates.ts
      from: "return order || (a.created > b.created ? 1 : -1);"
      to: "return order < 0 || (order === 0 && a.created <= b.created) ? -1 : 1;"

waiting-is-ill:
  killed-by: cluster.health
  mistake:
    en: check fails for waiting candidates too, so the kubelet keeps restarting them.
    zh: 等待中的候选者也通不过 check，会被 kubelet 反复重启。
  changes:
    - file: leader_elector.ts
      from: if (this.isLeader() && age > leaseDuration + maxTolerableExpiredLease)
      to: if (age > leaseDuration + maxTolerableExpiredLease)

waits-for-answers:
  killed-by: lead.gives-up
  mistake:
    en: The deadline is checked only between requests, so a hanging request keeps the leader working too long.
    zh: 只在两次请求之间检查时限，请求卡住时 Leader 不能及时停下。
  changes:
    - file: leader_elector.ts
      from: renewed = (await deadline.orStopped(this.#try())) ?? false;
      to: renewed = await this.#try();

waits-for-nobody:
  killed-by: acquire.free
  mistake:
    en: The candidate waits for a lease with no holder to expire.
    zh: 没有持有者的 Lease 也要等它到期。
  changes:
    - file: leader_elector.ts
      from: if (record.holderIdentity && this.#isLeaseValid(now) && !this.isLeader()) return false;
      to: if (this.#isLeaseValid(now) && !this.isLeader()) return false;

waits-on:
  killed-by: lead.ends
  mistake:
    en: stop does not interrupt a waiting candidate.
    zh: stop 无法停止等待中的候选者。
  changes:
    - file: leader_elector.ts
      from: |2
            while (!this.#stopping.stopped) {
              const acquired = await this.#stopping.orStopped(this.#try());
      to: |2
            for (;;) {
              const acquired = await this.#try();
    - file: leader_elector.ts
      from: await this.#stopping.sleep(clock, retryPeriod * (1 + random.next() * jitterFactor));
      to: await clock.sleep(retryPeriod * (1 + random.next() * jitterFactor));
    - file: leader_elector.ts
      from: |2
              await clock.sleep(retryPeriod * (1 + random.next() * jitterFactor));
            }
            return false;
      to: |2
              await clock.sleep(retryPeriod * (1 + random.next() * jitterFactor));
            }

works-anyway:
  killed-by: cluster.gap
  mistake:
    en: The work starts before the lease is acquired, so every replica runs it.
    zh: 还没获取 Lease 就启动了工作，所有副本同时运行。
  changes:
    - file: elected_work.ts
      from: "let working: Promise<void> | undefined;"
      to: "let working: Promise<void> | undefined = work(stop);"
    - file: elected_work.ts
      from: |2
              onStartedLeading() {
                working = work(stop);
              },
      to: |2
              onStartedLeading() {},
