import { newResourceExpired, newServiceUnavailable, newTooManyRequests } from "@reconcile/api";
import { highestRandom, lowestRandom } from "@/labs/world/testing/fakes";
import { expectEach } from "@/labs/world/testing/expect-each";
import { frozen } from "@/labs/world/testing/given";
import { capacity, runHerd, type Incident } from "../play/herd";
import { nodeCount } from "../play/pods";
import type { Call, Result } from "../starter/agent";
import { expectWithin } from "./budget";
import type { Builder, Context } from "./student";

const fieldSelector = "spec.nodeName=node-1";
const listed: Result = frozen({ kind: "listed", resourceVersion: "7" });
export const summary = ({ verb, options, after }: Call) => ({
  verb,
  resourceVersion: options.resourceVersion || undefined,
  after,
});

function started(t: Context) {
  const connection = new t.student.connection.Connection({ fieldSelector }, t.sim().random, {
    delay: () => 900,
  });
  return { connection, first: connection.first() };
}

/** 100 agents stand for 50 nodes each. */
export function expectRecovery(t: Context, incident: Incident): void {
  const { random } = t.sim();
  const { connection, backoff } = t.student;
  const agents = Array.from(
    { length: 100 },
    () => new connection.Connection({ fieldSelector }, random, backoff.newBackoff(random)),
  );
  const { accepted, failed, peak, lists, recoveredAt = 600 } = runHerd(agents, incident);
  const load = { accepted, failed, downFor: incident.downFor };
  expectWithin(
    t,
    peak,
    capacity,
    {
      en: "Requests in the busiest second while the server is reachable",
      zh: "服务端可达期间，最繁忙的一秒内的请求数",
    },
    load,
  );
  expectWithin(
    t,
    lists,
    incident.kind === "network" ? 0 : nodeCount,
    {
      en: "Number of list requests (an agent must list if it has no recent version to resume from)",
      zh: "list 请求数（agent 的版本号太旧、无法继续 watch 时，就得重新 list）",
    },
    load,
  );
  expectWithin(
    t,
    recoveredAt,
    incident.kind === "start" ? 60 : 420,
    { en: "Seconds until every agent is watching", zh: "所有 agent 都建立 watch 所用的秒数" },
    load,
  );
}

export function herdTests(lab: Builder): void {
  lab.test(
    "herd.list-watch",
    {
      en: "An agent lists once, then watches with the same query",
      zh: "先 list 一次，再用相同的条件 watch",
    },
    (t) => {
      const { connection, first } = started(t);
      const second = connection.next(listed, 0);
      t.expect(first.verb, {
        en: "The first request should be a list",
        zh: "第一个请求应是 list",
      }).toBe("list");
      t.expect(summary(second), {
        en: "After a list at version 7, the agent should watch from that version at once",
        zh: "list 返回版本 7 之后，应立即从这个版本开始 watch",
      }).toEqual({ verb: "watch", resourceVersion: "7", after: 0 });
      expectEach(
        t,
        [first, second].map(({ options }) => options.fieldSelector),
        {
          en: "The list and the watch should use the same field selector",
          zh: "list 和 watch 应使用相同的字段选择器",
        },
        [
          { en: "The list's selector", zh: "list 的选择器" },
          { en: "The watch's selector", zh: "watch 的选择器" },
        ],
      ).toEqual([fieldSelector, fieldSelector]);
    },
  );
  lab.test(
    "herd.resumes",
    { en: "A watch resumes from the last version it saw", zh: "watch 从最后见到的版本继续" },
    (t) => {
      const { connection } = started(t);
      connection.next(listed, 0);
      connection.onEvent("12");
      t.expect(summary(connection.next({ kind: "closed" }, 0)), {
        en: "The watch delivered version 12 and then timed out. The next watch should resume from that version at once",
        zh: "watch 收到版本 12 之后超时了。下一次 watch 应立即从这个版本继续",
      }).toEqual({ verb: "watch", resourceVersion: "12", after: 0 });
      t.expect(
        summary(connection.next({ kind: "failed", error: newTooManyRequests("busy", 1) }, 0)),
        {
          en: "After a 429, the agent should watch again from the same version, after the 900 ms that retry.delay returned",
          zh: "收到 429 之后，应等待 retry.delay 返回的 900 ms，再从同一个版本 watch",
        },
      ).toEqual({ verb: "watch", resourceVersion: "12", after: 900 });
    },
  );
  lab.test(
    "herd.relists",
    {
      en: "After a 410, the agent backs off and lists until it succeeds",
      zh: "收到 410 后先退避再 list，直到成功",
    },
    (t) => {
      const { connection } = started(t);
      connection.next(listed, 0);
      for (const error of [newResourceExpired("410"), newTooManyRequests("410, 429", 1)]) {
        t.expect(summary(connection.next({ kind: "failed", error }, 0)), {
          en: `After the error "${error.message}", the agent should list, after the 900 ms that retry.delay returned`,
          zh: `收到错误“${error.message}”之后，应等待 retry.delay 返回的 900 ms，再 list`,
        }).toEqual({ verb: "list", resourceVersion: undefined, after: 900 });
      }
    },
  );
  lab.test(
    "herd.timeouts",
    { en: "Watches time out at different moments", zh: "各个 watch 的超时时间相互错开" },
    (t) => {
      const { connection } = started(t);
      connection.next(listed, 0);
      const timeouts = Array.from(
        { length: 40 },
        () => connection.next({ kind: "closed" }, 0).options.timeoutSeconds ?? 0,
      );
      const shortest = Math.min(...timeouts);
      const longest = Math.max(...timeouts);
      t.expect(shortest, {
        en: "timeoutSeconds should be at least 300. The shortest timeout among 40 watches",
        zh: "timeoutSeconds 应不小于 300。40 次 watch 中最短的超时时间",
      }).toBeGreaterThanOrEqual(300);
      t.expect(longest, {
        en: "timeoutSeconds should be at most 600. The longest timeout among 40 watches",
        zh: "timeoutSeconds 应不大于 600。40 次 watch 中最长的超时时间",
      }).toBeLessThanOrEqual(600);
      t.expect(longest - shortest, {
        en: "Each watch should get a new random timeout. Seconds between the shortest and the longest",
        zh: "每次 watch 都应重新随机选取超时时间。最长与最短相差的秒数",
      }).toBeGreaterThanOrEqual(100);
    },
  );

  lab.test(
    "herd.sequence",
    {
      en: "Every request includes the whole query, and every watch includes the last version seen",
      zh: "每个请求都带上完整的查询条件，watch 还要带上最后见到的版本",
    },
    (t) => {
      const labelSelector = "logs!=off";
      const query = { fieldSelector, labelSelector };
      const connection = new t.student.connection.Connection(query, t.sim().random, {
        delay: () => 900,
      });

      const failed = (error: unknown): Result => ({ kind: "failed", error });
      const refused = failed(new Error("connection refused"));
      const unavailable = failed(newServiceUnavailable("503"));

      const history: string[] = [];
      connection.first();
      for (const [what, events, result, resourceVersion] of [
        ["503", [], unavailable, undefined],
        ["list: 7", [], listed, "7"],
        ["closed", [], { kind: "closed" }, "7"],
        ["events 9 and 10, connection refused", ["9", "10"], refused, "10"],
        ["503", [], unavailable, "10"],
        ["event 11, 410", ["11"], failed(newResourceExpired("410")), undefined],
        ["list: 3", [], { kind: "listed", resourceVersion: "3" }, "3"],
        ["closed", [], { kind: "closed" }, "3"],
        ["410", [], failed(newResourceExpired("410")), undefined],
      ] as const) {
        history.push(what);
        for (const version of events) connection.onEvent(version);
        const call = connection.next(result, 0);
        const { options } = call;

        t.expect(
          {
            ...summary(call),
            query: [options.fieldSelector, options.labelSelector],
            bookmarks: call.verb === "list" || options.allowWatchBookmarks,
          },
          {
            en: `The next request is wrong after this sequence: ${history.join(" → ")}`,
            zh: `依次经历 ${history.join(" → ")} 之后，下一个请求不对`,
          },
        ).toEqual({
          verb: resourceVersion ? "watch" : "list",
          resourceVersion,
          after: result.kind === "failed" ? 900 : 0,
          query: [fieldSelector, labelSelector],
          bookmarks: true,
        });
      }

      t.expect(query, {
        en: "Connection should not change the query object that it was given",
        zh: "Connection 不应修改传入的 query 对象",
      }).toEqual({ fieldSelector, labelSelector });
    },
  );

  lab.test(
    "herd.policy",
    {
      en: "retry.delay is called once per failure, with its error and time",
      zh: "每次失败都调用一次 retry.delay，并带上错误和时间",
    },
    (t) => {
      const asked: string[] = [];
      const connection = new t.student.connection.Connection({ fieldSelector }, t.sim().random, {
        delay: (error, now) =>
          asked.push(`${error instanceof Error ? error.message : String(error)} at ${now}`),
      });
      connection.first();
      connection.next({ kind: "failed", error: newTooManyRequests("429", 1) }, 10);
      connection.next(listed, 20);
      connection.next({ kind: "closed" }, 30);
      connection.next({ kind: "failed", error: new Error("refused") }, 40);
      connection.next({ kind: "failed", error: newResourceExpired("410") }, 50);
      t.expect(asked, {
        en: "The results were a 429, a successful list, a closed watch, a refused connection and a 410, 10 ms apart. retry.delay should be called only for the three failures",
        zh: "依次出现 429、list 成功、watch 关闭、连接被拒、410，各相隔 10 ms。只应对三次失败调用 retry.delay",
      }).toEqual(["429 at 10", "refused at 40", "410 at 50"]);
    },
  );

  lab.test(
    "herd.ranges",
    {
      en: "The startup delay and the watch timeouts cover their whole ranges",
      zh: "启动时的等待时间和 watch 的超时时间，都应覆盖各自的整个取值范围",
    },
    (t) => {
      for (const [random, wait, timeout] of [
        [lowestRandom, 0, 300],
        [highestRandom, 30, 600],
      ] as const) {
        const connection = new t.student.connection.Connection({ fieldSelector }, random, {
          delay: () => 900,
        });
        const { after } = connection.first();
        const timeouts = [listed, { kind: "failed", error: new Error("refused") } as const].map(
          (result) => {
            const { timeoutSeconds = 0 } = connection.next(result, 0).options;
            return Math.ceil(timeoutSeconds / 10) * 10;
          },
        );
        t.expect(
          { wait: Math.ceil(after / 1000), timeouts },
          {
            en: `When the random generator always returns its ${random === lowestRandom ? "lowest" : "highest"} value, the startup delay and both watch timeouts should be at the same end of their ranges. The delay is rounded up to seconds, and the timeouts to multiples of 10`,
            zh: `随机数总是取${random === lowestRandom ? "最小" : "最大"}值时，首次等待和两次 watch 的超时都应落在各自范围的这一端。等待时间向上取整到秒，超时向上取整到 10 的倍数`,
          },
        ).toEqual({ wait, timeouts: [timeout, timeout] });
      }
    },
  );
  lab.test("herd.start", { en: "5,000 agents start at once", zh: "5000 个 agent 同时启动" }, (t) =>
    expectRecovery(t, { kind: "start", downFor: 0 }),
  );
  lab.test(
    "herd.network",
    {
      en: "After a network outage, bookmarks let every agent resume without listing",
      zh: "网络中断之后，有了 bookmark 就不必 list",
    },
    (t) => expectRecovery(t, { kind: "network", downFor: 30 }),
  );
  lab.test(
    "herd.restart",
    {
      en: "After an API server restart, the lists are spread out",
      zh: "API Server 重启之后，list 请求分散到达",
    },
    (t) => expectRecovery(t, { kind: "restart", downFor: 30 }),
  );
}
