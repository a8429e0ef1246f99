import { countedClock } from "@/lib/sim";
import { newNotFound, type HttpResponse, type RequestHandler, type UserInfo } from "@reconcile/api";
import type { AuditEvent } from "../solution/audit";
import { alice, contextOf, ok } from "./direct";
import { pods } from "./filter-scene";
import { request } from "./scene";
import type { Builder, Context } from "./student";

const root: UserInfo = { username: "root", groups: ["system:authenticated", "system:masters"] };

/** A limit of one read and one write. Its handler holds each request until the test ends it. */
function limited(t: Context) {
  const sim = t.sim();
  let entered: (end: (fails?: boolean) => void) => void = () => {};
  const handler = t.student.max_in_flight.withMaxInFlight({ readOnly: 1, mutating: 1 })(
    () =>
      new Promise((resolve, reject) =>
        entered((fails) => (fails ? reject(new Error("the handler fails")) : resolve(ok))),
      ),
  );
  /** Resolves when the request has reached the handler, or has been answered without it. */
  const begin = (line: string, user: UserInfo = alice) =>
    new Promise<{ state: string; end: (fails?: boolean) => Promise<void> }>((resolve, reject) => {
      const [method = "", url = ""] = line.split(" ");
      const sent = request(method, url);
      entered = (end) =>
        resolve({
          state: "admitted",
          end: async (fails) => {
            end(fails);
            await sim.advance(0);
          },
        });
      handler(sent, contextOf(t, sent, user)).then(
        ({ status }) => resolve({ state: String(status), end: async () => {} }),
        reject,
      );
    });
  /** Sends a request that ends at once. */
  const attempt = async (line: string, user?: UserInfo): Promise<string> => {
    const { state, end } = await begin(line, user);
    await end();
    return state;
  };
  return { begin, attempt };
}

const read = `GET ${pods}`;
const write = `POST ${pods}`;

export function accountingTests(lab: Builder): void {
  lab.test(
    "limit.verbs",
    {
      en: "Only get and list use read slots; long-running requests and system:masters need no slot",
      zh: "只有 get 和 list 占用读请求的名额；长时间运行的请求和 system:masters 不需要名额",
    },
    async (t) => {
      const { begin, attempt } = limited(t);
      await begin(write);
      const cases: [string, string, UserInfo?][] = [
        [`GET ${pods}/web`, "admitted"],
        [read, "admitted"],
        ["GET /healthz", "admitted"],
        [`POST ${pods}/web/exec`, "admitted"],
        [write, "admitted", root],
        [write, "429", { username: "system:masters" }],
        [`PUT ${pods}/web`, "429"],
        [`PATCH ${pods}/web`, "429"],
        [`DELETE ${pods}/web`, "429"],
        [`DELETE ${pods}`, "429"],
        ["POST /flags", "429"],
      ];
      for (const [line, expected, user = alice] of cases) {
        const groups = JSON.stringify(user.groups ?? []);
        t.expect(await attempt(line, user), {
          en: `The only write slot is taken, and the read slot is free. A user in the groups ${groups} sends ${line} and gets the wrong result`,
          zh: `唯一的写名额已被占用，读名额空闲。属于 ${groups} 组的用户发送 ${line}，结果与预期不符`,
        }).toBe(expected);
      }
    },
  );

  lab.test(
    "limit.balance",
    { en: "A request releases only the slot it took", zh: "请求只释放它自己占用的那个名额" },
    async (t) => {
      for (const [own, other] of [
        [read, write],
        [write, read],
      ] as const) {
        const { begin, attempt } = limited(t);
        await begin(other);
        for (const fails of [false, true]) {
          const first = await begin(own);
          t.expect(first.state, {
            en: `The limit is one read and one write, and a ${other} is in flight. No earlier ${own} is still running, so a new one should be admitted`,
            zh: `上限为一个读、一个写，有一个 ${other} 正在执行。此前的 ${own} 都已结束或被拒绝，所以新的 ${own} 应被放行`,
          }).toBe("admitted");
          await attempt(own);
          await attempt(own, root);
          await attempt(`GET ${pods}?watch=true`);
          t.expect(await attempt(own), {
            en: `A ${own} holds the only slot. Meanwhile, one request was rejected, and a watch and a system:masters request finished. None of those three held a slot, so a new ${own} should still be rejected`,
            zh: `一个 ${own} 占着唯一的名额。其间有一个请求被拒绝，一个 watch 和一个 system:masters 的请求已结束。它们都不占名额，所以新的 ${own} 仍应被拒绝`,
          }).toBe("429");
          await first.end(fails);
        }
        t.expect(
          {
            otherKind: await attempt(other),
            first: (await begin(own)).state,
            second: await attempt(own),
          },
          {
            en: `The limit is one read and one write. A ${other} is in flight, and a ${own}'s handler has just thrown. Another ${other} should be rejected. Of two new ${own} requests, only the first should be admitted`,
            zh: `上限为一个读、一个写。一个 ${other} 仍在执行，一个 ${own} 的处理器刚抛出异常。新的 ${other} 应被拒绝；再发两个 ${own}，只有第一个应被放行`,
          },
        ).toEqual({ otherKind: "429", first: "admitted", second: "429" });
      }
    },
  );

  lab.test(
    "timeout.each-request",
    {
      en: "Each request has its own timer, which is stopped even if the handler throws",
      zh: "每个请求有自己的定时器，处理器抛出异常时也要停止",
    },
    async (t) => {
      const sim = t.sim();
      const timers = { running: 0 };
      const handler = t.student.timeout.withTimeout(
        countedClock(sim.clock, timers),
        100,
      )(({ method }) =>
        method === "DELETE"
          ? Promise.reject(new Error("the handler fails"))
          : new Promise(() => {}),
      );
      const ended: string[] = [];
      const send = (method: string, url: string) => {
        const sent = request(method, url);
        handler(sent, contextOf(t, sent)).then(
          ({ status }) => ended.push(`${sim.now} ms: ${method} ${status}`),
          () => {},
        );
      };
      send("DELETE", pods);
      await sim.advance(1);
      t.expect(timers.running, {
        en: "The timer should be stopped when the handler throws. Timers still running",
        zh: "处理器抛出异常后应停止定时器。仍在运行的定时器个数",
      }).toBe(0);
      for (const [method, url] of [
        ["POST", pods],
        ["PUT", `${pods}/web`],
        ["GET", `${pods}/web/log`],
      ] as const) {
        send(method, url);
        await sim.advance(30);
      }
      await sim.advance(200);
      t.expect(ended, {
        en: "The timeout is 100 ms, and no handler responds. A POST that arrives at 1 ms and a PUT that arrives at 31 ms should each time out 100 ms later. A GET for a pod's log is long-running and should not time out",
        zh: "超时时间为 100 ms，处理器都不响应。1 ms 到达的 POST 和 31 ms 到达的 PUT 应各自在 100 ms 后超时。读取 Pod 日志的 GET 是长时间运行的请求，不应超时",
      }).toEqual(["101 ms: POST 504", "131 ms: PUT 504"]);
    },
  );

  lab.test(
    "audit.events",
    {
      en: "Each audit event has its own timestamp, and sets impersonatedUser only after impersonation",
      zh: "每条审计事件记录各自的时间，只在确有伪装时才写被伪装的用户",
    },
    async (t) => {
      const sim = t.sim();
      const bob = { user: "alice", impersonatedUser: "bob" };
      const cases: [url: string, status: number, last: Partial<AuditEvent>][] = [
        [`${pods}/web`, 404, { stage: "ResponseComplete" }],
        [`${pods}/web/log`, 200, { stage: "ResponseStarted", ...bob }],
        [`${pods}/web/log`, 400, { stage: "ResponseComplete" }],
        [`${pods}/web`, 500, { stage: "Panic", ...bob }],
      ];
      for (const [url, status, last] of cases) {
        const events: unknown[] = [];
        const sent = request("GET", url);
        const began = sim.now;
        const filter = t.student.audit.withAudit(
          (event) => events.push(JSON.parse(JSON.stringify(event))),
          sim.clock,
        );
        await sim.settle(
          filter(async (_, context): Promise<HttpResponse> => {
            await sim.clock.sleep(10);
            if (last.impersonatedUser)
              Object.assign(context, { impersonator: alice, user: { username: "bob" } });
            if (last.stage === "Panic") throw new Error("the handler fails");
            return { ...ok, status };
          })(sent, contextOf(t, sent)),
        );
        const common = { verb: "get", requestURI: url, user: "alice" };
        t.expect(events, {
          en: `alice's GET ${url} arrives at ${began} ms and ${last.stage === "Panic" ? "throws" : `gets a ${status}`} 10 ms later${last.impersonatedUser ? ", after an inner filter lets her impersonate bob" : ""}. The audit events are wrong`,
          zh: `alice 的 GET ${url} 在 ${began} ms 到达，10 ms 后${last.stage === "Panic" ? "抛出异常" : `得到 ${status}`}${last.impersonatedUser ? "，其间内层过滤器让她伪装成了 bob" : ""}。审计事件与预期不符`,
        }).toEqual([
          { ...common, stage: "RequestReceived", time: began },
          { ...common, ...last, code: status, time: began + 10 },
        ]);
      }
    },
  );

  lab.test(
    "panic.anything",
    {
      en: "Any thrown value becomes a 500, and returned responses pass through unchanged",
      zh: "无论抛出什么都变成 500，正常返回的响应保持不变",
    },
    async (t) => {
      const cases: [string, string, RequestHandler, number, number][] = [
        [
          "rejects with a StatusError",
          "以 StatusError 拒绝",
          () => Promise.reject(newNotFound({ group: "", resource: "pods" }, "web")),
          500,
          1,
        ],
        ["rejects with undefined", "以 undefined 拒绝", () => Promise.reject(undefined), 500, 1],
        [
          "throws before it returns a promise",
          "在返回 promise 之前就抛出异常",
          () => {
            throw new Error("the handler fails");
          },
          500,
          1,
        ],
        ["responds with 503", "返回 503", async () => ({ ...ok, status: 503 }), 503, 0],
      ];
      for (const [en, zh, next, status, expected] of cases) {
        let warnings = 0;
        const filter = t.student.panic_recovery.withPanicRecovery({
          info() {},
          state() {},
          warn: () => void warnings++,
        });
        const response = await filter(next)(request("GET", pods), { audit: {} });
        t.expect(
          { status: response.status, warnings },
          {
            en: `The next handler ${en}. Only a thrown value should become a 500 and log a warning`,
            zh: `下一个处理器${zh}。只有抛出异常时，才应转换成 500 并记录警告`,
          },
        ).toEqual({ status, warnings: expected });
      }
    },
  );
}
