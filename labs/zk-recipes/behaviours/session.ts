import { expectEach, nameCases } from "@/labs/world/testing/expect-each";
import { EnsembleScene } from "./ensemble-scene";
import type { Builder, Context } from "./student";
import { created, outcome, treeOf } from "./tree";

export function sessionTests(lab: Builder): void {
  lab.test(
    "session.owner",
    {
      en: "An ephemeral znode belongs to a session, and has no children",
      zh: "临时节点属于一个会话，并且不能有子节点",
    },
    (t) => {
      const tree = treeOf(t, "/services");
      tree.create("/services/a", "", "EPHEMERAL", 7);
      tree.create("/services/all", "", "PERSISTENT", 7);
      expectEach(
        t,
        ["/services/a", "/services/all"].map((path) => tree.exists(path)?.ephemeralOwner),
        {
          en: "Session 7 created an ephemeral znode and a persistent one. Only the first should belong to it",
          zh: "会话 7 创建了一个临时节点和一个持久节点，只有前者应属于它",
        },
        [
          { en: "ephemeralOwner of the ephemeral znode", zh: "临时节点的 ephemeralOwner" },
          { en: "ephemeralOwner of the persistent znode", zh: "持久节点的 ephemeralOwner" },
        ],
      ).toEqual([7, 0]);
      t.expect(
        outcome(t, () => tree.create("/services/a/child", "", "PERSISTENT", 7)),
        {
          en: "Creating a child of an ephemeral znode should fail",
          zh: "在临时节点下创建子节点应当失败",
        },
      ).toBe("NoChildrenForEphemerals");
      t.expect(tree.exists("/services/a/child"), {
        en: "The rejected child should not exist",
        zh: "被拒绝创建的子节点不应存在",
      }).toBe(undefined);
      const numbered = tree.create("/services/n-", "", "EPHEMERAL_SEQUENTIAL", 1);
      t.expect(
        { path: numbered, owner: tree.exists(numbered)?.ephemeralOwner },
        {
          en: "Session 1 created the third child of /services as EPHEMERAL_SEQUENTIAL. It should have both a number and an owner",
          zh: "会话 1 以 EPHEMERAL_SEQUENTIAL 创建了 /services 的第三个子节点，它应既有编号，又属于该会话",
        },
      ).toEqual({ path: "/services/n-0000000002", owner: 1 });
      t.expect(
        outcome(t, () => tree.create(`${numbered}/child`, "", "EPHEMERAL", 1)),
        {
          en: "Creating a child of an ephemeral sequential znode should fail too",
          zh: "在临时顺序节点下创建子节点同样应当失败",
        },
      ).toBe("NoChildrenForEphemerals");
    },
  );

  lab.test(
    "session.kill",
    {
      en: "Ending a session deletes only its own ephemeral znodes",
      zh: "会话结束时，只删除它的临时节点",
    },
    (t) => {
      const tree = treeOf(t, "/services");
      created(tree, "EPHEMERAL", "/services/a", "/services/b");
      created(tree, "PERSISTENT", "/services/kept");
      tree.create("/services/other", "", "EPHEMERAL", 2);
      tree.killSession(1);
      t.expect([...tree.getChildren("/services")].sort(), {
        en: 'Session 1 created the ephemeral znodes "a" and "b" and the persistent "kept". Session 2 created the ephemeral "other". killSession(1) should delete only "a" and "b". Remaining znodes',
        zh: "会话 1 创建了临时节点 a、b 和持久节点 kept，会话 2 创建了临时节点 other。killSession(1) 只应删除 a 和 b。剩下的节点",
      }).toEqual(["kept", "other"]);
    },
  );

  lab.test(
    "session.kill-parents",
    {
      en: "Ending a session updates the parents as an ordinary deletion does",
      zh: "会话结束时，父节点的变化与普通删除相同",
    },
    (t) => {
      const tree = treeOf(t, "/a", "/b");
      const paths = created(tree, "EPHEMERAL_SEQUENTIAL", "/a/n-", "/b/n-");
      const last = tree.exists("/b")?.pzxid ?? 0;
      tree.killSession(1);
      for (const [i, parent] of ["/a", "/b"].entries()) {
        const stat = tree.exists(parent);
        t.expect(
          {
            child: tree.exists(paths[i]!),
            cversion: stat?.cversion,
            newPzxid: (stat?.pzxid ?? 0) > last,
          },
          {
            en: `killSession(1) should delete the session's znode under ${parent}, and update that parent's Stat`,
            zh: `killSession(1) 应删除该会话在 ${parent} 下的节点，并更新父节点的 Stat`,
          },
        ).toEqual({ child: undefined, cversion: 2, newPzxid: true });
      }
    },
  );

  lab.test(
    "session.kill-successor",
    {
      en: "A session does not own a znode that another session has created at the same path",
      zh: "别的会话在同一路径上重新创建的 znode，不属于原来的会话",
    },
    (t) => {
      const tree = treeOf(t);
      created(tree, "EPHEMERAL", "/master", "/gone");
      tree.delete("/master");
      tree.delete("/gone");
      tree.create("/master", "", "EPHEMERAL", 2);
      tree.killSession(1);
      t.expect(tree.getChildren("/"), {
        en: "Session 1's /master and /gone were deleted, then session 2 created /master. killSession(1) should leave the new /master alone. Remaining znodes",
        zh: "会话 1 的 /master 和 /gone 都已删除，会话 2 又创建了 /master。killSession(1) 不应删除它。剩下的节点",
      }).toEqual(["master"]);
    },
  );

  lab.test(
    "session.timeout",
    {
      en: "A session's timeout is between 2 and 20 ticks",
      zh: "会话超时在 2 到 20 个 tick 之间",
    },
    (t) => {
      const { negotiateTimeout } = t.student.session_tracker;
      expectEach(
        t,
        [1_000, 10_000, 100_000].map((asked) => negotiateTimeout(asked, 2_000)),
        {
          en: "With 2 s ticks, a timeout should be clamped to between 4 s and 40 s",
          zh: "tick 为 2 s 时，超时应限制在 4～40 s",
        },
        nameCases([1, 10, 100], { en: "The result for # s", zh: "申请 # s 的结果" }),
      ).toEqual([4_000, 10_000, 40_000]);
    },
  );

  lab.test(
    "session.tick",
    {
      en: "A session ends at the first tick after its timeout",
      zh: "超时之后的第一个 tick，会话才结束",
    },
    (t) => {
      const { expiryTime } = t.student.session_tracker;
      expectEach(
        t,
        [0, 1, 1_999, 2_000].map((now) => expiryTime(now, 4_000, 2_000)),
        {
          en: "With 2 s ticks and a 4 s timeout, a session should expire at the first tick after the timeout",
          zh: "tick 为 2 s、超时为 4 s 时，会话应在超时之后的第一个 tick 结束",
        },
        nameCases([0, 1, 1999, 2000], {
          en: "The result for a last message at # ms",
          zh: "最后一次消息在 # ms 时的结果",
        }),
      ).toEqual([6_000, 6_000, 6_000, 8_000]);
    },
  );

  lab.test(
    "session.expires",
    {
      en: "A session stays alive as long as its client sends messages",
      zh: "只要还能收到客户端的消息，会话就一直有效",
    },
    async (t) => {
      const { sim, tracker, expired } = track(t);
      const { sessionId } = tracker.createSession(6_000);
      for (let i = 0; i < 4; i++) {
        await sim.advance(5_000);
        expectEach(
          t,
          [tracker.touchSession(sessionId), expired],
          {
            en: "A session with a 6 s timeout got a touchSession call every 5 s, so it should not expire",
            zh: "会话超时为 6 s，每 5 s 调用一次 touchSession，它不应过期",
          },
          [
            {
              en: `touchSession at ${sim.now / 1000} s`,
              zh: `第 ${sim.now / 1000} s 时 touchSession 的返回值`,
            },
            { en: "Expired sessions", zh: "已过期的会话" },
          ],
        ).toEqual([true, []]);
      }
      await sim.advance(5_900);
      t.expect(expired, {
        en: "5.9 s after the last touchSession, the session should not have expired. Expired sessions",
        zh: "最后一次 touchSession 之后 5.9 s，会话不应过期。已过期的会话",
      }).toEqual([]);
      await sim.advance(20_000);
      t.expect(
        { expired, touched: tracker.touchSession(sessionId) },
        {
          en: "After another 20 s, expire should have been called once, and touchSession should return false",
          zh: "再过 20 s，expire 应被调用一次，touchSession 应返回 false",
        },
      ).toEqual({ expired: [sessionId], touched: false });
    },
  );

  lab.test(
    "session.close",
    { en: "A closed session does not expire later", zh: "已经关闭的会话不会再过期" },
    async (t) => {
      const { sim, tracker, expired } = track(t);
      const first = tracker.createSession(6_000);
      const second = tracker.createSession(6_000);
      tracker.closeSession(first.sessionId);
      t.expect(tracker.touchSession(first.sessionId), {
        en: "touchSession should return false after closeSession",
        zh: "closeSession 之后，touchSession 应返回 false",
      }).toBe(false);
      await sim.advance(20_000);
      t.expect(expired, {
        en: "The first of two sessions was closed, so only the second should expire. Expired sessions",
        zh: "两个会话中的第一个已关闭，只有第二个应当过期。已过期的会话",
      }).toEqual([second.sessionId]);
    },
  );

  lab.test(
    "session.exact",
    {
      en: "Each session ends at its own tick, with the timeout that it was granted",
      zh: "每个会话按协商后的超时时间，在各自的 tick 结束",
    },
    async (t) => {
      const sim = t.sim();
      const ends = new Map<number, number>();
      const tracker = new t.student.session_tracker.SessionTracker(sim.clock, (session) =>
        ends.set(session, sim.now),
      );
      await sim.advance(1_000);
      const cases = [
        { asked: 100, touched: false, timeout: 6_000, end: 9_000 },
        { asked: 7_000, touched: false, timeout: 7_000, end: 9_000 },
        { asked: 100, touched: true, timeout: 6_000, end: 12_000 },
        { asked: 10_000, touched: true, timeout: 10_000, end: 15_000 },
        { asked: 900_000, touched: false, timeout: 60_000, end: 63_000 },
      ].map((one) => ({ ...one, session: tracker.createSession(one.asked) }));
      await sim.advance(2_000);
      for (const { touched, session } of cases)
        if (touched) tracker.touchSession(session.sessionId);
      await sim.advance(61_000);
      for (const { asked, touched, timeout, end, session } of cases) {
        t.expect(
          { timeout: session.timeout, end: ends.get(session.sessionId) },
          {
            en: `A tick is 3000 ms. A client asked for a ${asked} ms timeout, and its last message came at ${touched ? 3000 : 1000} ms. The session should expire at the first tick after its granted timeout`,
            zh: `tick 为 3000 ms。客户端申请 ${asked} ms 的超时，最后一次消息在 ${touched ? 3000 : 1000} ms。会话应在协商后的超时之后的第一个 tick 过期`,
          },
        ).toEqual({ timeout, end });
      }
    },
  );

  lab.test(
    "session.ids",
    {
      en: "The id of a session is never 0, and is never used again",
      zh: "会话的 id 不为 0，也不会被再次使用",
    },
    (t) => {
      const { tracker } = track(t);
      const first = tracker.createSession(6_000).sessionId;
      tracker.closeSession(first);
      tracker.closeSession(first);
      const second = tracker.createSession(6_000).sessionId;
      t.expect(new Set([0, first, second]).size, {
        en: `Two sessions got the ids ${first} and ${second}, which should differ from each other and from 0. Number of distinct values among the two ids and 0`,
        zh: `两个会话的 id 是 ${first} 和 ${second}，它们应互不相同，且都不为 0。两个 id 和 0 之中不同值的个数`,
      }).toBe(3);
    },
  );

  lab.test(
    "session.cut",
    {
      en: "An ephemeral znode outlives a broken connection, but not its session",
      zh: "连接断开时临时节点还在，会话结束才消失",
    },
    async (t) => {
      const scene = new EnsembleScene(t, { paths: ["/services"] });
      const a = scene.guest("a");
      await scene.result("a: create /services/a", () =>
        a.component!.zk.create("/services/a", "", "EPHEMERAL"),
      );
      const left = async (ms: number) => {
        const heal = scene.sim.partition(["a"], ["zookeeper"]);
        await scene.advance(ms);
        heal();
        const names = scene.server.tree.getChildren("/services");
        await scene.advance(3_000);
        return { names, state: a.component!.zk.state };
      };
      t.expect(await left(3_000), {
        en: "A client with a 6 s timeout was disconnected for 3 s. Its session and its ephemeral znode should survive",
        zh: "会话超时为 6 s 的客户端断开了 3 s，它的会话和临时节点都应还在",
      }).toEqual({ names: ["a"], state: "SyncConnected" });
      t.expect(await left(12_000), {
        en: "A client with a 6 s timeout was disconnected for 12 s. Its session should expire, and its ephemeral znode should be deleted",
        zh: "会话超时为 6 s 的客户端断开了 12 s，会话应已过期，临时节点应已删除",
      }).toEqual({ names: [], state: "Expired" });
    },
  );
}

function track(t: Context) {
  const sim = t.sim();
  const expired: number[] = [];
  const { SessionTracker } = t.student.session_tracker;
  const tracker = new SessionTracker(sim.clock, (session) => expired.push(session));
  return { sim, tracker, expired };
}
