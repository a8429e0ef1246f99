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
      t.expect(
        ["/services/a", "/services/all"].map((path) => tree.exists(path)?.ephemeralOwner),
        {
          en: "Session 7 creates a (ephemeral) and all (persistent). Their ephemeralOwner",
          zh: "会话 7 创建 a（临时）和 all（持久），两者的 ephemeralOwner",
        },
      ).toEqual([7, 0]);
      t.expect(
        outcome(t, () => tree.create("/services/a/child", "", "PERSISTENT", 7)),
        { en: "A child of the ephemeral znode a", zh: "在临时节点 a 下创建子节点" },
      ).toBe("NoChildrenForEphemerals");
      t.expect(tree.exists("/services/a/child"), {
        en: "exists of that child, whose creation was refused",
        zh: "创建被拒绝之后，对这个子节点的 exists",
      }).toBe(undefined);
      const numbered = tree.create("/services/n-", "", "EPHEMERAL_SEQUENTIAL", 1);
      t.expect(
        { path: numbered, owner: tree.exists(numbered)?.ephemeralOwner },
        {
          en: "Session 1 creates the third child of /services with EPHEMERAL_SEQUENTIAL",
          zh: "会话 1 以 EPHEMERAL_SEQUENTIAL 创建 /services 的第三个子节点",
        },
      ).toEqual({ path: "/services/n-0000000002", owner: 1 });
      t.expect(
        outcome(t, () => tree.create(`${numbered}/child`, "", "EPHEMERAL", 1)),
        { en: "An ephemeral child of that znode", zh: "在这个节点下再创建临时节点" },
      ).toBe("NoChildrenForEphemerals");
    },
  );

  lab.test(
    "session.kill",
    {
      en: "When a session ends, its ephemeral znodes go, and nothing else",
      zh: "会话结束时，只删除它的临时节点",
    },
    (t) => {
      const tree = treeOf(t, "/services");
      created(tree, "EPHEMERAL", "/services/a", "/services/b");
      created(tree, "PERSISTENT", "/services/kept");
      tree.create("/services/other", "", "EPHEMERAL", 2);
      tree.killSession(1);
      t.expect([...tree.getChildren("/services")].sort(), {
        en: "Session 1 has a and b (ephemeral) and kept (persistent), session 2 has other (ephemeral). What is left after killSession(1)",
        zh: "会话 1 创建了 a、b（临时）和 kept（持久），会话 2 创建了 other（临时）。killSession(1) 之后还剩",
      }).toEqual(["kept", "other"]);
    },
  );

  lab.test(
    "session.kill-parents",
    {
      en: "The end of a session changes the parents of its znodes like a deletion",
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
            en: `Session 1 had one ephemeral znode below /a and one below /b. ${parent} and its child after killSession(1)`,
            zh: `会话 1 在 /a 和 /b 下各有一个临时节点。killSession(1) 之后的 ${parent} 和它的子节点`,
          },
        ).toEqual({ child: undefined, cversion: 2, newPzxid: true });
      }
    },
  );

  lab.test(
    "session.kill-successor",
    {
      en: "A session does not own a znode that another one has created at the same path",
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
        en: "Session 1 created /master and /gone, and both were deleted. Session 2 created /master again. What is left after killSession(1)",
        zh: "会话 1 创建的 /master 和 /gone 都已删除，会话 2 又创建了 /master。killSession(1) 之后剩下的节点",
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
      t.expect(
        [1_000, 10_000, 100_000].map((asked) => negotiateTimeout(asked, 2_000)),
        {
          en: "What clients get that ask for 1 s, 10 s and 100 s, if a tick has 2 s",
          zh: "tick 为 2 s 时，客户端分别申请 1 s、10 s 和 100 s，实际得到的超时",
        },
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
      t.expect(
        [0, 1, 1_999, 2_000].map((now) => expiryTime(now, 4_000, 2_000)),
        {
          en: "When sessions with a timeout of 4 s end that were last heard from at 0, 1, 1999 and 2000 ms, if a tick has 2 s",
          zh: "tick 为 2 s，会话超时为 4 s。最后一次收到消息的时间是 0、1、1999 和 2000 ms，会话分别在什么时候结束",
        },
      ).toEqual([6_000, 6_000, 6_000, 8_000]);
    },
  );

  lab.test(
    "session.expires",
    {
      en: "A session lives as long as its client is heard from",
      zh: "只要还能收到客户端的消息，会话就一直有效",
    },
    async (t) => {
      const { sim, tracker, expired } = track(t);
      const { sessionId } = tracker.createSession(6_000);
      for (let i = 0; i < 4; i++) {
        await sim.advance(5_000);
        t.expect([tracker.touchSession(sessionId), ...expired], {
          en: `touchSession every 5 s, with a timeout of 6 s. What it returns at ${sim.now / 1000} s, and which sessions have expired`,
          zh: `会话超时为 6 s，每 5 s 调用一次 touchSession。第 ${sim.now / 1000} s 时的返回值，以及已经过期的会话`,
        }).toEqual([true]);
      }
      await sim.advance(5_900);
      t.expect(expired, {
        en: "Sessions that have expired 5.9 s after the last touchSession",
        zh: "最后一次 touchSession 之后 5.9 s，已经过期的会话",
      }).toEqual([]);
      await sim.advance(20_000);
      t.expect(
        { expired, touched: tracker.touchSession(sessionId) },
        {
          en: "Another 20 s later: calls of expire, and what touchSession returns",
          zh: "再过 20 s：expire 的调用，以及 touchSession 的返回值",
        },
      ).toEqual({ expired: [sessionId], touched: false });
    },
  );

  lab.test(
    "session.close",
    { en: "A closed session does not expire later", zh: "已经关闭的会话不会再过期" },
    async (t) => {
      const { sim, tracker, expired } = track(t);
      const [first, second] = [tracker.createSession(6_000), tracker.createSession(6_000)];
      tracker.closeSession(first.sessionId);
      t.expect(tracker.touchSession(first.sessionId), {
        en: "touchSession after closeSession",
        zh: "closeSession 之后的 touchSession",
      }).toBe(false);
      await sim.advance(20_000);
      t.expect(expired, {
        en: "Two sessions, the first was closed. Calls of expire in the next 20 s",
        zh: "共有两个会话，第一个已经关闭。之后 20 s 内 expire 的调用",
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
      for (const { asked, touched, timeout, end, session } of cases)
        t.expect(
          { timeout: session.timeout, end: ends.get(session.sessionId) },
          {
            en: `A tick has 3000 ms. A session asks for ${asked} ms, and is last heard from at ${touched ? 3000 : 1000} ms. Its timeout, and when it expires`,
            zh: `一个 tick 是 3000 ms。会话请求 ${asked} ms 的超时时间，最后一次通信在 ${touched ? 3000 : 1000} ms。它得到的超时时间，以及过期的时刻`,
          },
        ).toEqual({ timeout, end });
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
        en: `A session is created and closed twice, then another is created. Their ids are ${first} and ${second}. How many different numbers these and 0 are`,
        zh: `创建一个会话并关闭两次，再创建一个。两个 id 是 ${first} 和 ${second}。连同 0 在内有几个不同的数`,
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
        en: "Client a has an ephemeral znode and a timeout of 6 s. Its connection is cut for 3 s. Children of /services at the end of it, and how a sees its session afterwards",
        zh: "客户端 a 有一个临时节点，会话超时为 6 s。连接中断 3 s。中断结束时 /services 的子节点，以及之后 a 看到的会话状态",
      }).toEqual({ names: ["a"], state: "SyncConnected" });
      t.expect(await left(12_000), {
        en: "The connection is cut for 12 s",
        zh: "连接中断 12 s",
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
