import { FilterScene, stateOf, type Sent } from "./filter-scene";
import type { Builder } from "./student";

const pods = "GET /api/v1/namespaces/shop/pods";

/** How many requests are in each state. */
function tally(sent: readonly Sent[]): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const one of sent) counts[stateOf(one)] = (counts[stateOf(one)] ?? 0) + 1;
  return counts;
}

export function filterTests(lab: Builder): void {
  lab.test(
    "filter.waits",
    {
      en: "A request passes when its level has a seat for it, and waits until then",
      zh: "所属级别有席位时才放行，在此之前请求等待",
    },
    async (t) => {
      const scene = new FilterScene(t, { seats: 49 });
      const seats = scene.controller.levels.get("workload-low")!.queues.concurrencyLimit;
      const sent = await scene.send("robot", pods, { count: seats + 5 });
      const first = tally(sent);
      await scene.advance(20);
      t.expect(
        { "at once": first, "after 20 ms": tally(sent) },
        {
          en: `A service account sends ${seats + 5} requests of 10 ms. Its level, workload-low, has ${seats} seats. How many requests are in which state`,
          zh: `一个服务账号发来 ${seats + 5} 个请求，各需 10 ms。它的级别 workload-low 有 ${seats} 个席位。处于各种状态的请求数`,
        },
      ).toEqual({ "at once": { executing: seats, waiting: 5 }, "after 20 ms": { 200: seats + 5 } });
    },
  );

  lab.test(
    "filter.headers",
    {
      en: "The response says by UID which schema and level decided",
      zh: "响应头用 UID 说明由哪个 schema 和级别决定",
    },
    async (t) => {
      const scene = new FilterScene(t, { seats: 49 });
      const [sent] = await scene.send("robot", pods);
      await scene.advance(10);
      t.expect(
        { ...sent?.response?.headers },
        {
          en: "Headers of the response to a service account. Those of the handler stay",
          zh: "给一个服务账号的响应头，处理器写的要保留",
        },
      ).toEqual({
        "content-type": "application/json",
        "x-kubernetes-pf-flowschema-uid": "uid-of-service-accounts",
        "x-kubernetes-pf-prioritylevel-uid": "uid-of-workload-low",
      });
    },
  );

  lab.test(
    "filter.rejects",
    {
      en: "A request that is rejected gets a 429 with Retry-After, in plain text",
      zh: "被拒绝的请求得到 429 和 Retry-After，正文是纯文本",
    },
    async (t) => {
      const scene = new FilterScene(t, { seats: 10 });
      await scene.send("robot", pods, { takes: 60_000, count: 10 });
      const [late] = await scene.send("robot", pods);
      await scene.advance(14_999);
      const before = stateOf(late!);
      await scene.advance(1);
      const { status, headers = {}, body } = late?.response ?? {};
      t.expect(
        {
          "after 14.999 s": before,
          "after 15 s": status,
          "retry-after": headers["retry-after"],
          "content-type": headers["content-type"]?.split(";")[0],
          level: headers["x-kubernetes-pf-prioritylevel-uid"],
          "is an object": String(body).startsWith("{"),
        },
        {
          en: "All seats of the level are taken for a minute. A request that came last, and what it is told. Times out after 15 s",
          zh: "级别的席位全部被占用一分钟。最后到的请求 15 秒后超时，得到的响应",
        },
      ).toEqual({
        "after 14.999 s": "waiting",
        "after 15 s": 429,
        "retry-after": "1",
        "content-type": "text/plain",
        level: "uid-of-workload-low",
        "is an object": false,
      });
    },
  );

  lab.test(
    "filter.retry-after",
    {
      en: "The more requests of a level are rejected, the longer its clients are told to stay away",
      zh: "一个级别拒绝得越多，就让客户端等得越久再来",
    },
    async (t) => {
      const scene = new FilterScene(t, { seats: 10 });
      await scene.send("robot", pods, { takes: 60_000, count: 10 });
      const late: Sent[] = [];
      for (let i = 0; i < 5; i++) {
        late.push(...(await scene.send("robot", pods, { count: 5 })));
        await scene.advance(1000);
      }
      await scene.advance(15_000);
      t.expect(
        [0, 5, 10, 20].map((i) => late[i]?.response?.headers["retry-after"]),
        {
          en: "Five requests in each second are rejected. Retry-After of the first one in the first, second, third and fifth second. DroppedRequests works it out, if it hears of every rejection",
          zh: "每秒有五个请求被拒绝。第一、二、三、五秒里第一个请求的 Retry-After。只要每次拒绝都告诉 DroppedRequests，它就会算好",
        },
      ).toEqual(["1", "2", "2", "4"]);
    },
  );

  lab.test(
    "filter.exempt",
    {
      en: "Administrators and health checks get through, however full the server is",
      zh: "服务器再满，管理员和健康检查也不受影响",
    },
    async (t) => {
      const scene = new FilterScene(t, { seats: 10 });
      for (const who of ["robot", "alice", "kubelet"])
        await scene.send(who, pods, { takes: 5_000, count: 30 });
      const sent = [
        ...(await scene.send("root", pods, { count: 20 })),
        ...(await scene.send("nobody", "GET /livez")),
        ...(await scene.send("alice", pods)),
      ];
      await scene.advance(10);
      t.expect(tally(sent), {
        en: "All levels are full for 5 s. Then come 20 requests of an administrator, a health check, and one request of alice. What became of them after 10 ms",
        zh: "所有级别都满了，要持续 5 秒。然后来了管理员的 20 个请求、一次健康检查和 alice 的一个请求。10 ms 后它们的状态",
      }).toEqual({ 200: 21, waiting: 1 });
    },
  );

  lab.test(
    "filter.long-running",
    {
      en: "A watch has a seat only until it has begun; following logs needs none",
      zh: "watch 只在建立期间占用席位；查看日志不占席位",
    },
    async (t) => {
      const scene = new FilterScene(t, { seats: 60 });
      const limit = scene.controller.levels.get("global-default")!.queues.concurrencyLimit;
      const logs = await scene.send("alice", "GET /api/v1/namespaces/shop/pods/web/log", {
        takes: 60_000,
        count: 50,
      });
      const watches = await scene.send("alice", "GET /api/v1/pods?watch=true", {
        count: limit + 1,
      });
      const first = tally(watches);
      await scene.advance(10);
      const states = {
        logs: tally(logs),
        "watches at once": first,
        "watches after 10 ms": tally(watches),
      };
      t.expect(states, {
        en: `alice's level has ${limit} seats. First she follows 50 logs. Then she begins ${limit + 1} watches, each of which takes 10 ms to set up. How many requests are in which state`,
        zh: `alice 的级别有 ${limit} 个席位。她先查看 50 份日志，再发起 ${limit + 1} 个 watch，每个需要 10 ms 建立。处于各种状态的请求数`,
      }).toEqual({
        logs: { executing: 50 },
        "watches at once": { executing: limit, waiting: 1 },
        "watches after 10 ms": { 200: limit, executing: 1 },
      });
    },
  );

  lab.test(
    "filter.elephant",
    {
      en: "A controller that runs wild holds up neither nodes nor other users",
      zh: "一个失控的控制器，既拖不住节点，也拖不住其他用户",
    },
    async (t) => {
      const scene = new FilterScene(t, { seats: 60 });
      const stop = scene.controller.start();
      const others: Sent[] = [];
      for (let i = 0; i < 10; i++) {
        await scene.send("robot", pods, { takes: 100, count: 40 });
        others.push(
          ...(await scene.send("kubelet", "PATCH /api/v1/nodes/n1/status")),
          ...(await scene.send("alice", pods)),
        );
        await scene.advance(50);
      }
      await scene.advance(200);
      stop();
      const waits = others.map(({ who, sentAt, startedAt = Infinity }) => ({
        who,
        waited: startedAt - sentAt,
      }));
      t.expect(
        waits.filter(({ waited }) => waited > 0).map(({ who, waited }) => `${who}: ${waited} ms`),
        {
          en: "A service account sends 800 requests a second, many more than its level can serve. A kubelet reports its status and alice lists pods. Those of them that had to wait",
          zh: "一个服务账号每秒发来 800 个请求，远超它的级别所能处理的。同时 kubelet 上报状态，alice 列出 Pod。这两者中需要等待的请求",
        },
      ).toEqual([]);
    },
  );
}
