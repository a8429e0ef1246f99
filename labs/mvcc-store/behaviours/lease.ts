import { Reader } from "./reader";
import { Scene, all } from "./scene";
import type { Builder, Context } from "./student";
import { eventText, refused } from "./words";

const plain = (t: Context) => new Scene(t, (config) => new t.student.lease.LeaseStore(config));

export function leaseTests(lab: Builder): void {
  lab.test(
    "lease.expires",
    {
      en: "When a lease expires, its keys are deleted with a single revision",
      zh: "租约到期，它的 key 全部删除，只用一个 revision",
    },
    async (t) => {
      const scene = plain(t);
      const reader = new Reader(scene, { ...all });
      const id = scene.act("grant(5 s)", (store) => store.grant(5_000));
      scene.put("b", "1", id);
      scene.put("a", "2", id);
      scene.put("c", "3");
      scene.expectKvs({ key: "a" }, [`a=2 · created 3 · modified 3 · version 1 · lease ${id}`], {
        en: "A key that was put with a lease",
        zh: "带租约写入的 key",
      });
      await scene.sim.advance(4_999);
      scene.expectValues(all, ["a=2", "b=1", "c=3"], {
        en: "a and b belong to a lease of 5 s, c to none. Everything in the store after 4.999 s",
        zh: "a、b 绑定 5 s 的租约，c 没有租约。4.999 s 之后的全部内容",
      });
      await scene.sim.advance(1_001);
      scene.expectValues(all, ["c=3"], { en: "The same after 6 s", zh: "6 s 之后的全部内容" });
      scene.expectRevision(5, {
        en: "after three puts and the end of the lease",
        zh: "三次写入、租约到期之后",
      });
      // The order of the deletions within their revision is left open.
      const responses = reader.responses.map(({ events }) =>
        events.map(eventText).sort().join(", "),
      );
      t.expect(responses, {
        en: "Responses to a watch of everything: one for each of the three puts, and one for the end of the lease",
        zh: "watch 全部 key 时收到的各个响应：三次写入各一个，租约到期一个",
      }).toEqual(["2: PUT b=1", "3: PUT a=2", "4: PUT c=3", "5: DELETE a, 5: DELETE b"]);
    },
  );

  lab.test(
    "lease.keep-alive",
    {
      en: "A keep-alive restarts the full duration of the lease",
      zh: "续约之后，租约重新计时",
    },
    async (t) => {
      const scene = plain(t);
      const id = scene.act("grant(5 s)", (store) => store.grant(5_000));
      scene.put("a", "1", id);
      for (let i = 0; i < 3; i++) {
        await scene.sim.advance(4_000);
        scene.act("keepAliveOnce", (store) => store.keepAliveOnce(id));
      }
      await scene.sim.advance(4_500);
      scene.expectValues(all, ["a=1"], {
        en: "A lease of 5 s, kept alive at 4, 8 and 12 s. Everything in the store after 16.5 s",
        zh: "5 s 的租约，在 4、8、12 s 续约。16.5 s 时的全部内容",
      });
      await scene.sim.advance(1_500);
      scene.expectValues(all, [], {
        en: "The same after 18 s: the lease expired at 17 s",
        zh: "同上，18 s 时：租约已在 17 s 到期",
      });
    },
  );

  lab.test(
    "lease.revoke",
    { en: "Revoking a lease ends it at once", zh: "撤销租约立即生效" },
    async (t) => {
      const scene = plain(t);
      const id = scene.act("grant(60 s)", (store) => store.grant(60_000));
      const empty = scene.act("grant(60 s)", (store) => store.grant(60_000));
      scene.put("a", "1", id);
      scene.put("b", "2", id);
      scene.act("revoke", (store) => store.revoke(id));
      scene.expectValues(all, [], {
        en: "a and b belonged to the lease that was revoked. Everything in the store",
        zh: "a、b 绑定的租约已撤销。全部内容",
      });
      scene.act("revoke the empty lease", (store) => store.revoke(empty));
      scene.expectRevision(4, {
        en: "after two puts and two revoked leases, one with two keys, one without any",
        zh: "两次写入，撤销一个有两个 key 的租约、一个没有 key 的租约",
      });
      t.expect(scene.store.leases(), { en: "leases() afterwards", zh: "之后的 leases()" }).toEqual(
        [],
      );
      scene.put("a", "3");
      await scene.sim.advance(120_000);
      scene.expectValues(all, ["a=3"], {
        en: "a was put again without a lease. Everything in the store after the revoked lease would have expired",
        zh: "重新写入 a，不指定租约。到了已撤销租约原定的到期时间之后，全部内容",
      });
    },
  );

  lab.test(
    "lease.on-time",
    {
      en: "A lease expires at most half a second late, and only its own keys are deleted",
      zh: "租约最多晚半秒到期，而且只删除它自己的 key",
    },
    async (t) => {
      const scene = plain(t);
      const long = scene.act("grant(9 s)", (store) => store.grant(9_000));
      const short = scene.act("grant(1.2 s)", (store) => store.grant(1_200));
      scene.act("txn: put(a=1) with the short lease", (store) =>
        store.txn({ success: [{ requestPut: { key: "a", value: "1", lease: short } }] }),
      );
      scene.put("a/1", "2", long);
      await scene.sim.advance(1_000);
      scene.act("keepAliveOnce of the long lease", (store) => store.keepAliveOnce(long));
      await scene.sim.advance(701);
      scene.expectValues(all, ["a/1=2"], {
        en: "A transaction put a with a lease of 1.2 s. a/1 has a lease of 9 s, which was kept alive at 1 s. Everything in the store just after 1.7 s",
        zh: "事务用 1.2 s 的租约写入 a；a/1 绑定 9 s 的租约，并在 1 s 时续约。刚过 1.7 s 时的全部内容",
      });
      t.expect(scene.store.leases(), {
        en: "leases() after the short lease has expired",
        zh: "短租约到期之后的 leases()",
      }).toEqual([long]);
    },
  );

  lab.test(
    "lease.id-reused",
    {
      en: "A new lease with the id of a revoked one starts from scratch",
      zh: "新租约沿用已撤销租约的 id 时，与旧租约无关",
    },
    async (t) => {
      const scene = plain(t);
      scene.act("grant(1 s, id 7)", (store) => store.grant(1_000, 7));
      scene.put("old", "1", 7);
      scene.act("revoke(7)", (store) => store.revoke(7));
      scene.act("grant(60 s, id 7)", (store) => store.grant(60_000, 7));
      scene.put("new", "2", 7);
      await scene.sim.advance(2_000);
      scene.expectValues(all, ["new=2"], {
        en: "Lease 7 was granted for 1 s, revoked, and granted again for 60 s. The old lease's timer must not end the new one. Everything in the store after 2 s",
        zh: "租约 7 先授予 1 s，撤销后又授予 60 s。旧租约的定时器不应结束新租约。2 s 之后的全部内容",
      });
      t.expect(scene.store.timeToLive(7).keys, {
        en: "The keys of the new lease 7",
        zh: "新的租约 7 绑定的 key",
      }).toEqual(["new"]);
    },
  );

  lab.test(
    "lease.unknown",
    {
      en: "Naming a lease that does not exist is an error, and nothing is put",
      zh: "租约不存在就报错，写入也不会发生",
    },
    async (t) => {
      const scene = plain(t);
      scene.expectRefused(
        "ErrLeaseNotFound",
        (store) => store.put({ key: "a", value: "1", lease: 77 }),
        { en: "put(a) with the unknown lease 77", zh: "用不存在的租约 77 写入 a" },
      );
      scene.expectRefused("ErrLeaseNotFound", (store) => store.revoke(77), {
        en: "revoke(77)",
        zh: "revoke(77)",
      });
      scene.expectRefused("ErrLeaseNotFound", (store) => store.keepAliveOnce(77), {
        en: "keepAliveOnce(77)",
        zh: "keepAliveOnce(77)",
      });
      scene.expectRefused("ErrLeaseNotFound", (store) => store.timeToLive(77), {
        en: "timeToLive(77)",
        zh: "timeToLive(77)",
      });
      t.expect(
        refused(() =>
          scene.act("txn: put(a), put(b) with lease 77", (store) =>
            store.txn({
              success: [
                { requestPut: { key: "a", value: "1" } },
                { requestPut: { key: "b", value: "1", lease: 77 } },
              ],
            }),
          ),
        ),
        {
          en: "A transaction: put(a), then put(b) with the unknown lease 77",
          zh: "事务：put(a)，然后用不存在的租约 77 写入 b",
        },
      ).toBe("ErrLeaseNotFound");
      scene.expectValues(all, [], {
        en: "Everything in the store after these refused requests",
        zh: "这些请求都被拒绝之后的全部内容",
      });
      const id = scene.act("grant(1 s)", (store) => store.grant(1_000));
      await scene.sim.advance(3_000);
      scene.expectRefused(
        "ErrLeaseNotFound",
        (store) => store.put({ key: "a", value: "1", lease: id }),
        { en: "put(a) with a lease that has expired", zh: "用已到期的租约写入 a" },
      );
    },
  );

  lab.test(
    "lease.moves",
    {
      en: "A key belongs only to the lease of its last put",
      zh: "key 只绑定最后一次写入时指定的租约",
    },
    async (t) => {
      const scene = plain(t);
      const first = scene.act("grant(5 s)", (store) => store.grant(5_000));
      const second = scene.act("grant(20 s)", (store) => store.grant(20_000));
      scene.put("moved", "1", first);
      scene.put("moved", "2", second);
      scene.put("freed", "1", first);
      scene.put("freed", "2");
      scene.put("reborn", "1", first);
      scene.del("reborn");
      scene.put("reborn", "2");
      scene.put("stays", "1", first);
      scene.put("stays", "2", first);
      await scene.sim.advance(10_000);
      scene.expectValues(all, ["freed=2", "moved=2", "reborn=2"], {
        en: "The leases with which four keys were put. moved: one of 5 s, then one of 20 s; freed: one of 5 s, then none; reborn: one of 5 s, then deleted and put with none; stays: the one of 5 s, twice. Everything in the store after 10 s",
        zh: "moved 先绑定 5 s 的租约，后改为 20 s 的；freed 先绑定 5 s 的，后来不绑定；reborn 绑定 5 s 的，删除后重新写入，不绑定；stays 两次写入都绑定 5 s 的。10 s 时的全部内容",
      });
      await scene.sim.advance(20_000);
      scene.expectValues(all, ["freed=2", "reborn=2"], {
        en: "The same after 30 s",
        zh: "同上，30 s 时",
      });
    },
  );

  lab.test(
    "lease.status",
    {
      en: "timeToLive returns the time left and the lease's keys",
      zh: "timeToLive 返回剩余时间和绑定的 key",
    },
    async (t) => {
      const scene = plain(t);
      const id = scene.act("grant(10 s)", (store) => store.grant(10_000));
      scene.put("b", "1", id);
      scene.put("a", "1", id);
      scene.put("c", "1", id);
      scene.del("c");
      await scene.sim.advance(4_000);
      t.expect(scene.store.timeToLive(id), {
        en: "4 s after a lease of 10 s was granted. b and a belong to it; c did, but was deleted",
        zh: "10 s 的租约，过了 4 s；绑定了 b、a，c 已删除",
      }).toEqual({ id, ttl: 6_000, grantedTTL: 10_000, keys: ["a", "b"] });
      scene.act("keepAliveOnce", (store) => store.keepAliveOnce(id));
      t.expect(scene.store.timeToLive(id).ttl, {
        en: "ttl right after a keep-alive",
        zh: "刚续约之后的 ttl",
      }).toBe(10_000);
    },
  );

  lab.test(
    "lease.refused",
    {
      en: "A refused request leaves existing leases as they are",
      zh: "被拒绝的请求不影响已有的租约",
    },
    async (t) => {
      const scene = plain(t);
      scene.act("grant(10 s, id 7)", (store) => store.grant(10_000, 7));
      scene.put("a", "1", 7);
      scene.expectRefused(
        "ErrLeaseNotFound",
        (store) => store.put({ key: "a", value: "2", lease: 77 }),
        { en: "put(a) with the unknown lease 77", zh: "用不存在的租约 77 写入 a" },
      );
      scene.expectRefused("ErrEmptyKey", (store) => store.put({ key: "", value: "2", lease: 7 }), {
        en: "A put of the empty key with lease 7",
        zh: "用租约 7 写入空 key",
      });
      scene.expectRefused("ErrLeaseExist", (store) => store.grant(1_000, 7), {
        en: "grant(1 s, id 7)",
        zh: "grant(1 s, id 7)",
      });
      await scene.sim.advance(2_000);
      t.expect(scene.store.timeToLive(7), {
        en: "Lease 7 was granted for 10 s and has the key a. Its status 2 s after three refused requests",
        zh: "租约 7 的时长是 10 s，绑定了 a。三个请求被拒绝之后再过 2 s，它的状态",
      }).toEqual({ id: 7, ttl: 8_000, grantedTTL: 10_000, keys: ["a"] });
    },
  );

  lab.test(
    "lease.ids",
    {
      en: "A lease gets an unused id, or the one that was asked for",
      zh: "租约有自己的 id，也可以指定",
    },
    (t) => {
      const scene = plain(t);
      t.expect(scene.store.grant(60_000, 7), {
        en: "grant(60 s, id 7)",
        zh: "grant(60 s, id 7)",
      }).toBe(7);
      scene.expectRefused("ErrLeaseExist", (store) => store.grant(60_000, 7), {
        en: "grant(60 s, id 7) once more",
        zh: "再次 grant(60 s, id 7)",
      });
      scene.expectRefused("ErrLeaseTTLTooLarge", (store) => store.grant(9_000_000_000_001), {
        en: "grant of more than 9,000,000,000 s",
        zh: "grant 超过 9 000 000 000 s",
      });
      const ids = Array.from({ length: 10 }, () => scene.store.grant(60_000));
      t.expect(
        { different: new Set([...ids, 7]).size, zero: ids.includes(0) },
        {
          en: "Ten more grants without an id: the number of different ids, including 7, and whether any is 0",
          zh: "再 grant 十次、不指定 id：连同 7 在内有几个不同的 id，其中有没有 0",
        },
      ).toEqual({ different: 11, zero: false });
      t.expect(scene.store.leases(), {
        en: "leases(), sorted by id",
        zh: "leases()，按 id 排序",
      }).toEqual([...ids, 7].sort((a, b) => a - b));
      t.expect(
        refused(() => scene.store.grant(9_000_000_000_000)),
        {
          en: "grant of exactly 9,000,000,000 s, the longest that is allowed",
          zh: "grant 恰好 9 000 000 000 s，即允许的最大时长",
        },
      ).toBe("no error");
    },
  );

  lab.test(
    "lease.ids-taken",
    {
      en: "A generated id skips all ids that clients have chosen",
      zh: "自动分配的 id 要避开客户端指定过的所有 id",
    },
    (t) => {
      const { store } = plain(t);
      for (const id of [10, 2, 1, 3]) store.grant(60_000, id);
      t.expect(store.leases(), {
        en: "leases() after grants with the ids 10, 2, 1 and 3",
        zh: "依次以 id 10、2、1、3 授予租约之后的 leases()",
      }).toEqual([1, 2, 3, 10]);
      t.expect(
        refused(() => store.grant(60_000)),
        {
          en: "A grant without an id while 1, 2, 3 and 10 are taken",
          zh: "1、2、3、10 已被占用时，不指定 id 的 grant",
        },
      ).toBe("no error");
      t.expect(store.leases().length, {
        en: "The number of leases after that",
        zh: "之后的租约数",
      }).toBe(5);
    },
  );
}
