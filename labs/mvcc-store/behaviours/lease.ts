import { frozen } from "@/labs/world/testing/given";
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
        en: "A key that was put with a lease should record that lease",
        zh: "带租约写入的 key 应记下该租约",
      });
      await scene.sim.advance(4_999);
      scene.expectValues(all, ["a=2", "b=1", "c=3"], {
        en: 'Keys "a" and "b" have a 5 s lease, and "c" has none. All three should still exist after 4.999 s',
        zh: "a、b 绑定 5 s 的租约，c 没有租约。4.999 s 时三者都应还在",
      });
      await scene.sim.advance(1_001);
      scene.expectValues(all, ["c=3"], {
        en: "After 6 s, the 5 s lease should have expired and its keys should be gone",
        zh: "6 s 之后，5 s 的租约应已到期，它的 key 应被删除",
      });
      scene.expectRevision(5, {
        en: "after three puts and the lease's expiration",
        zh: "三次写入、租约到期之后",
      });
      // The order of the deletions within their revision is left open.
      const responses = reader.responses.map(({ events }) =>
        events.map(eventText).sort().join(", "),
      );
      t.expect(responses, {
        en: "A watch on all keys should get one response for each of the three puts, and one for the lease's expiration",
        zh: "watch 全部 key 时，三次写入应各有一个响应，租约到期再有一个",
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
        scene.expectValues(all, ["a=1"], {
          en: `A 5 s lease is renewed every 4 s, so its key should still exist at ${4 * i + 4} s. A keep-alive must cancel the earlier expiry`,
          zh: `5 秒的租约每 4 秒续期一次，所以它的键在第 ${4 * i + 4} 秒应仍然存在。续期必须取消原来的到期时间`,
        });
        scene.act("keepAliveOnce", (store) => store.keepAliveOnce(id));
      }
      await scene.sim.advance(4_500);
      scene.expectValues(all, ["a=1"], {
        en: "A 5 s lease was renewed at 4, 8 and 12 s. Its key should still exist at 16.5 s",
        zh: "5 s 的租约在 4、8、12 s 续约。16.5 s 时它的 key 应当还在",
      });
      await scene.sim.advance(1_500);
      scene.expectValues(all, [], {
        en: "A 5 s lease was last renewed at 12 s. Its key should be gone by 18 s",
        zh: "5 s 的租约最后一次续约在 12 s。18 s 时它的 key 应已删除",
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
        en: 'Revoking the lease should delete its keys, "a" and "b". Remaining keys',
        zh: "撤销租约应删除它绑定的 a 和 b。剩下的 key",
      });
      scene.act("revoke the empty lease", (store) => store.revoke(empty));
      scene.expectRevision(4, {
        en: "after two puts and two revocations, of which only one deleted keys",
        zh: "两次写入、两次撤销之后（只有一次撤销删除了 key）",
      });
      t.expect(scene.store.leases(), {
        en: "Revoked leases should not appear in leases()",
        zh: "已撤销的租约不应出现在 leases() 里",
      }).toEqual([]);
      scene.put("a", "3");
      await scene.sim.advance(120_000);
      scene.expectValues(all, ["a=3"], {
        en: 'Key "a" was put again without a lease, so it should outlive the revoked lease\'s original deadline',
        zh: "key a 重新写入时没有指定租约，所以过了旧租约原定的到期时间也应还在",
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
        store.txn(frozen({ success: [{ requestPut: { key: "a", value: "1", lease: short } }] })),
      );
      scene.put("a/1", "2", long);
      await scene.sim.advance(1_000);
      scene.act("keepAliveOnce of the long lease", (store) => store.keepAliveOnce(long));
      await scene.sim.advance(701);
      scene.expectValues(all, ["a/1=2"], {
        en: 'A transaction put key "a" with a 1.2 s lease. Key "a/1" has a 9 s lease. Just after 1.7 s, only "a" should have been deleted. Remaining keys',
        zh: "事务用 1.2 s 的租约写入 a，a/1 绑定 9 s 的租约。刚过 1.7 s 时，应当只有 a 被删除。剩下的 key",
      });
      t.expect(scene.store.leases(), {
        en: "After the short lease expires, leases() should list only the long one",
        zh: "短租约到期后，leases() 只应列出长租约",
      }).toEqual([long]);
    },
  );

  lab.test(
    "lease.id-reused",
    {
      en: "A new lease that reuses a revoked lease's id is independent of it",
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
        en: "Lease 7 was granted for 1 s, revoked, and granted again for 60 s. The old timer should not end the new lease. Keys after 2 s",
        zh: "先创建时长 1 s 的租约 7，撤销后又用同一个 id 创建时长 60 s 的租约。旧租约的定时器不应结束新租约。2 s 后剩下的 key",
      });
      t.expect(scene.store.timeToLive(7).keys, {
        en: "The new lease 7 should not inherit the old lease's keys",
        zh: "新的租约 7 不应继承旧租约的 key",
      }).toEqual(["new"]);
    },
  );

  lab.test(
    "lease.unknown",
    {
      en: "Using an unknown lease throws and writes nothing",
      zh: "租约不存在就报错，写入也不会发生",
    },
    async (t) => {
      const scene = plain(t);
      scene.expectRefused(
        "ErrLeaseNotFound",
        (store) => store.put({ key: "a", value: "1", lease: 77 }),
        { en: "put(a) with unknown lease 77", zh: "用不存在的租约 77 写入 a" },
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
            store.txn(
              frozen({
                success: [
                  { requestPut: { key: "a", value: "1" } },
                  { requestPut: { key: "b", value: "1", lease: 77 } },
                ],
              }),
            ),
          ),
        ),
        {
          en: "A transaction ran put(a), then put(b) with the unknown lease 77. It should throw",
          zh: "事务先 put(a)，再用不存在的租约 77 写入 b，应当抛出错误",
        },
      ).toBe("ErrLeaseNotFound");
      scene.expectValues(all, [], {
        en: "Requests with an unknown lease should leave the store unchanged",
        zh: "使用不存在的租约的请求不应改变 store",
      });
      const id = scene.act("grant(1 s)", (store) => store.grant(1_000));
      await scene.sim.advance(3_000);
      scene.expectRefused(
        "ErrLeaseNotFound",
        (store) => store.put({ key: "a", value: "1", lease: id }),
        { en: "put(a) with an expired lease", zh: "用已到期的租约写入 a" },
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
        en: 'Four keys were put with a 5 s lease. Then "moved" was put with a 20 s lease, "freed" was put without a lease, "reborn" was deleted and put without a lease, and "stays" was put with the same lease. After 10 s, only "stays" should be gone',
        zh: "四个 key 都绑定了 5 s 的租约，随后再次写入：moved 改用 20 s 的租约，freed 不带租约，reborn 先删除再不带租约写入，stays 仍用原租约。10 s 时应当只有 stays 被删除",
      });
      await scene.sim.advance(20_000);
      scene.expectValues(all, ["freed=2", "reborn=2"], {
        en: 'After 30 s, "moved" should be gone too, because its 20 s lease has expired',
        zh: "30 s 时，moved 的 20 s 租约已到期，它也应被删除",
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
        en: 'A 10 s lease was granted 4 s ago, and has the keys "b" and "a" ("c" was deleted). timeToLive should report the remaining time and the sorted keys',
        zh: "10 s 的租约已过去 4 s，绑定了 b 和 a（c 已删除）。timeToLive 应返回剩余时间和排好序的 key",
      }).toEqual({ id, ttl: 6_000, grantedTTL: 10_000, keys: ["a", "b"] });
      scene.act("keepAliveOnce", (store) => store.keepAliveOnce(id));
      t.expect(scene.store.timeToLive(id).ttl, {
        en: "A keep-alive should reset ttl to the full duration",
        zh: "续约之后，ttl 应恢复为完整的时长",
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
        { en: "put(a) with unknown lease 77", zh: "用不存在的租约 77 写入 a" },
      );
      scene.expectRefused("ErrEmptyKey", (store) => store.put({ key: "", value: "2", lease: 7 }), {
        en: "A put with an empty key and lease 7",
        zh: "用租约 7 写入空 key",
      });
      scene.expectRefused("ErrLeaseExist", (store) => store.grant(1_000, 7), {
        en: "grant(1 s, id 7)",
        zh: "grant(1 s, id 7)",
      });
      await scene.sim.advance(2_000);
      t.expect(scene.store.timeToLive(7), {
        en: 'Lease 7 was granted for 10 s and has the key "a". Three rejected requests should not affect it. Status after 2 s',
        zh: "租约 7 的时长是 10 s，绑定了 a。三个被拒绝的请求不应影响它。2 s 后的状态",
      }).toEqual({ id: 7, ttl: 8_000, grantedTTL: 10_000, keys: ["a"] });
    },
  );

  lab.test(
    "lease.ids",
    {
      en: "A lease gets an unused id, or the one that was asked for",
      zh: "租约使用空闲的 id，或者调用方指定的 id",
    },
    (t) => {
      const scene = plain(t);
      t.expect(scene.store.grant(60_000, 7), {
        en: "grant should return the requested id, 7",
        zh: "grant 应返回指定的 id 7",
      }).toBe(7);
      scene.expectRefused("ErrLeaseExist", (store) => store.grant(60_000, 7), {
        en: "A second grant(60 s, id 7)",
        zh: "再次 grant(60 s, id 7)",
      });
      scene.expectRefused("ErrLeaseTTLTooLarge", (store) => store.grant(9_000_000_000_001), {
        en: "A grant of more than 9,000,000,000 s",
        zh: "授予超过 9 000 000 000 s 的租约",
      });
      const ids = Array.from({ length: 10 }, () => scene.store.grant(60_000));
      t.expect(
        { different: new Set([...ids, 7]).size, zero: ids.includes(0) },
        {
          en: "Ten more grants without an id should each get an id that is unique and not 0",
          zh: "再 grant 十次且不指定 id，每次都应得到不重复且不为 0 的 id",
        },
      ).toEqual({ different: 11, zero: false });
      t.expect(scene.store.leases(), {
        en: "leases() should return all ids in ascending order",
        zh: "leases() 应按从小到大的顺序返回所有 id",
      }).toEqual([...ids, 7].sort((a, b) => a - b));
      t.expect(
        refused(() => scene.store.grant(9_000_000_000_000)),
        {
          en: "A grant of exactly 9,000,000,000 s, the maximum, should succeed",
          zh: "恰好 9 000 000 000 s（上限）的 grant 应当成功",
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
        en: "Leases 10, 2, 1 and 3 were granted. leases() should sort them numerically",
        zh: "依次授予了租约 10、2、1、3，leases() 应按数值排序",
      }).toEqual([1, 2, 3, 10]);
      t.expect(
        refused(() => store.grant(60_000)),
        {
          en: "Ids 1, 2, 3 and 10 are taken. A grant without an id should find a free one",
          zh: "id 1、2、3、10 已被占用，不指定 id 的 grant 应找到空闲的 id",
        },
      ).toBe("no error");
      t.expect(store.leases().length, {
        en: "There should now be five leases",
        zh: "此时应有五个租约",
      }).toBe(5);
    },
  );
}
