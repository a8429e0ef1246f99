import { expectEach, nameCases } from "@/labs/world/testing/expect-each";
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
      en: "A request waits until its priority level has a free seat",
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
          en: `A service account sends ${seats + 5} requests of 10 ms each. Its level, workload-low, has ${seats} seats, so five should wait at first. Number of requests in each state`,
          zh: `一个 ServiceAccount 发来 ${seats + 5} 个请求，各需 10 ms。它的级别 workload-low 有 ${seats} 个席位，所以起初应有五个在等待。各状态的请求数`,
        },
      ).toEqual({ "at once": { executing: seats, waiting: 5 }, "after 20 ms": { 200: seats + 5 } });
    },
  );

  lab.test(
    "filter.headers",
    {
      en: "Response headers give the UIDs of the schema and priority level",
      zh: "响应头带有 schema 和优先级的 UID",
    },
    async (t) => {
      const scene = new FilterScene(t, { seats: 49 });
      const [sent] = await scene.send("robot", pods);
      await scene.advance(10);
      t.expect(
        { ...sent?.response?.headers },
        {
          en: "The response should have the two UID headers as well as the handler's own headers",
          zh: "响应应带有两个 UID 响应头，并保留处理器设置的响应头",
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
      en: "A rejected request gets a plain-text 429 with Retry-After",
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
          en: "All of the level's seats are taken for a minute. Another request should wait for 15 s, then get a plain-text 429 with Retry-After",
          zh: "级别的席位全部被占用一分钟。新的请求应等待 15 秒，然后得到带 Retry-After 的纯文本 429",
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
      en: "Retry-After grows as a level rejects more requests",
      zh: "级别拒绝的请求越多，Retry-After 越大",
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
      expectEach(
        t,
        [0, 5, 10, 20].map((i) => late[i]?.response?.headers["retry-after"]),
        {
          en: "Five requests are rejected every second, so Retry-After should grow. Call dropped.retryAfter for every rejection",
          zh: "每秒有五个请求被拒绝，Retry-After 应逐渐增大。每次拒绝都要调用 dropped.retryAfter",
        },
        nameCases([1, 2, 3, 5], { en: "Retry-After in second #", zh: "第 # 秒的 Retry-After" }),
      ).toEqual(["1", "2", "2", "4"]);
    },
  );

  lab.test(
    "filter.exempt",
    {
      en: "Administrators and health checks get through even when the server is full",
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
        en: "All levels are full. An administrator's 20 requests and a health check should succeed, while alice's request waits. States after 10 ms",
        zh: "所有级别都已满。管理员的 20 个请求和一次健康检查应成功，alice 的请求应等待。10 ms 后的状态",
      }).toEqual({ 200: 21, waiting: 1 });
    },
  );

  lab.test(
    "filter.long-running",
    {
      en: "A watch holds a seat only during setup, and streaming logs needs no seat",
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
        en: `alice's level has ${limit} seats. Her 50 log requests should need no seats. Her ${limit + 1} watches should each hold a seat for the 10 ms of setup. Number of requests in each state`,
        zh: `alice 的级别有 ${limit} 个席位。她的 50 个日志请求不应占席位；${limit + 1} 个 watch 只应在建立的 10 ms 内各占一个。各状态的请求数`,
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
      en: "A runaway controller does not delay nodes or other users",
      zh: "失控的控制器不会拖慢节点和其他用户",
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
          en: "A service account floods its level with 800 requests a second. A kubelet's status updates and alice's lists should not have to wait. Requests that waited",
          zh: "一个 ServiceAccount 每秒发来 800 个请求，远超其级别的处理能力。kubelet 的状态上报和 alice 的 list 都不应等待。发生等待的请求",
        },
      ).toEqual([]);
    },
  );
}
