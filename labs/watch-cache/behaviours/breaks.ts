import { sceneOf } from "./lists";
import { keyOf, show } from "./pods";
import type { Builder } from "./student";

export function breakTests(lab: Builder): void {
  lab.test(
    "break.start",
    {
      en: "Requests that need the cache get a 429 until it is ready",
      zh: "缓存就绪之前，需要缓存的请求得到 429",
    },
    async (t) => {
      const scene = await sceneOf(t, ["web"]);
      scene.cut(4_000);
      scene.apiserver.crash();
      scene.apiserver.restart();
      await scene.sim.advance(100);
      const early = await scene.watch({ resourceVersion: "2" }, { name: "early" });
      t.expect(
        { list: await scene.list({ resourceVersion: "2" }), watch: early.lines[0] },
        {
          en: 'The API server has just started and cannot reach etcd. A list and a watch with version "2" should both get a 429',
          zh: 'API Server 刚启动，连不上 etcd。版本为 "2" 的 list 和 watch 都应得到 429',
        },
      ).toEqual({ list: "TooManyRequests (429)", watch: "refused: TooManyRequests (429)" });
      await scene.sim.advance(6_000);
      t.expect(await scene.list({ resourceVersion: "2" }), {
        en: 'Two seconds after etcd becomes reachable, a list with version "2" should succeed',
        zh: 'etcd 恢复 2 秒后，版本为 "2" 的 list 应成功',
      }).toBe("[web@2] as of 2");
    },
  );

  lab.test(
    "break.delegates",
    {
      en: "Until the cache is ready, only gets and paginated lists without a selector go to etcd",
      zh: "缓存就绪之前，只有 get 和不带选择器的分页 list 交给 etcd",
    },
    async (t) => {
      const scene = await sceneOf(t, ["web"]);
      scene.cut(200);
      scene.apiserver.crash();
      scene.apiserver.restart();
      await scene.sim.advance(300);
      const answers = [
        await scene.call(
          'get web of "0"',
          (cacher) => cacher.get(keyOf("web"), { resourceVersion: "0" }),
          show,
        ),
        await scene.list({ resourceVersion: "0", limit: 5 }),
        await scene.list({ resourceVersion: "0" }),
        await scene.list({ resourceVersion: "0", limit: 5, labelSelector: "color=red" }),
      ];
      t.expect(answers, {
        en: 'The cache is not ready. Four requests use version "0". The first two (a get, and a list with a limit) should go to etcd. The last two (a full list, and a limited list with a selector) should get a 429',
        zh: '缓存尚未就绪，四个请求的版本都是 "0"。前两个（get、带 limit 的 list）应交给 etcd；后两个（完整的 list、带 limit 和选择器的 list）应得到 429',
      }).toEqual(["web@2", "[web@2] as of 2", "TooManyRequests (429)", "TooManyRequests (429)"]);
    },
  );

  lab.test(
    "break.rewatch",
    {
      en: "A broken etcd watch resumes from the last version without affecting clients",
      zh: "对 etcd 的 watch 断开后从最后的版本恢复，客户端不受影响",
    },
    async (t) => {
      const scene = await sceneOf(t, ["web"]);
      const reader = await scene.watch({ resourceVersion: "2" });
      await scene.put("web");
      await scene.sim.advance(100);
      scene.cut(3_000);
      await scene.put("web");
      await scene.put("db");
      await scene.remove("web");
      await scene.sim.advance(8_000);
      await scene.put("db");
      await scene.sim.advance(200);
      t.expect(reader.lines, {
        en: "etcd was unreachable for 3 s, during which versions 4 to 6 were written. A watch opened from version 2 should stay open and receive every change",
        zh: "etcd 有 3 秒无法访问，其间写入了版本 4 到 6。从版本 2 开始的 watch 应保持打开，并收到每一次变化",
      }).toEqual([
        "MODIFIED web@3",
        "MODIFIED web@4",
        "ADDED db@5",
        "DELETED web@6",
        "MODIFIED db@7",
      ]);
    },
  );

  lab.test(
    "break.crash",
    { en: "Watches survive an etcd crash and restart", zh: "etcd 崩溃重启后，watch 不中断" },
    async (t) => {
      const scene = await sceneOf(t, ["web"]);
      const reader = await scene.watch({ resourceVersion: "2" });
      scene.etcd.crash();
      await scene.sim.advance(2_000);
      scene.etcd.restart();
      await scene.put("web");
      await scene.sim.advance(5_000);
      t.expect(
        { events: reader.lines, list: await scene.list({ resourceVersion: "0" }) },
        {
          en: 'etcd was down for 2 s, and then web@3 was written. Both an open watch and a list with version "0" should see it',
          zh: 'etcd 停了 2 秒，随后写入 web@3。已打开的 watch 和版本为 "0" 的 list 都应看到它',
        },
      ).toEqual({ events: ["MODIFIED web@3"], list: "[web@3] as of 3" });
    },
  );

  lab.test(
    "break.relist",
    {
      en: "If missed changes were compacted, all watches end and the cache lists again",
      zh: "错过的变化已被压缩时，结束所有 watch 并重新 list",
    },
    async (t) => {
      const scene = await sceneOf(t, ["web", "db"]);
      const reader = await scene.watch({ resourceVersion: "3" });
      scene.cut(3_000);
      await scene.put("web");
      await scene.remove("db");
      await scene.put("api");
      await scene.compact(6);
      await scene.sim.advance(10_000);
      t.expect(reader.lines, {
        en: "While etcd was unreachable, versions 4 to 6 were written and the history was compacted. A watch from version 3 can never get those changes, so it should end",
        zh: "etcd 无法访问期间写入了版本 4 到 6，历史随后被压缩。从版本 3 开始的 watch 再也拿不到这些变化，所以应结束",
      }).toEqual(["end"]);
      t.expect(await scene.list({ resourceVersion: "0" }), {
        en: 'While etcd was unreachable, versions 4 to 6 were written and the history was compacted. The cache should relist, and a list with version "0" should return the current state',
        zh: 'etcd 无法访问期间写入了版本 4 到 6，历史随后被压缩。缓存应重新 list，此后版本为 "0" 的 list 应返回当前状态',
      }).toBe("[api@6, web@4] as of 6");
      const old = await scene.watch({ resourceVersion: "3" }, { name: "old" });
      const now = await scene.watch({ resourceVersion: "6" }, { name: "new" });
      await scene.put("api");
      await scene.sim.advance(200);
      t.expect(
        { from3: old.lines[0], from6: now.lines },
        {
          en: "The cache relisted at version 6. A new watch from 3 should get Expired, and one from 6 should receive the next change",
          zh: "缓存在版本 6 重新 list。此后从 3 开始的 watch 应得到 Expired，从 6 开始的应收到下一次变化",
        },
      ).toEqual({ from3: "ERROR Expired", from6: ["MODIFIED api@7"] });
    },
  );
}
