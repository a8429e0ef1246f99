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

const [read, write] = [`GET ${pods}`, `POST ${pods}`];

export function accountingTests(lab: Builder): void {
  lab.test(
    "limit.verbs",
    {
      en: "Only get and list use the slots for reads; long-running requests and system:masters need none",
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
          en: `The only slot for writes is taken, and the one for reads is free. ${line} by a user in the groups ${groups}`,
          zh: `唯一的写名额已被占用，读名额空闲。所属组为 ${groups} 的用户发送 ${line}`,
        }).toBe(expected);
      }
    },
  );

  lab.test(
    "limit.balance",
    { en: "A request frees exactly the slot that it took", zh: "请求只释放它自己占用的那个名额" },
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
            en: `The limit is one read and one write, and a ${other} is running. A ${own}, after all earlier ones have ended or were refused`,
            zh: `限额为一个读、一个写，有一个 ${other} 正在执行。此前的 ${own} 都已结束或被拒绝，现在再发一个`,
          }).toBe("admitted");
          await attempt(own);
          await attempt(own, root);
          await attempt(`GET ${pods}?watch=true`);
          t.expect(await attempt(own), {
            en: `The only slot is taken by a ${own}. Meanwhile another was refused, and one from system:masters and a watch came and went. One more ${own}`,
            zh: `唯一的名额被一个 ${own} 占用。其间另一个被拒绝，system:masters 的请求和一个 watch 开始后又结束。再发一个 ${own}`,
          }).toBe("429");
          await first.end(fails);
        }
        t.expect([await attempt(other), (await begin(own)).state, await attempt(own)], {
          en: `The limit is one read and one write. A ${other} is still running, and the handler of a ${own} has thrown. Now a ${other}, and two of ${own} at once`,
          zh: `限额为一个读、一个写。一个 ${other} 仍在执行，一个 ${own} 的 handler 刚抛出异常。现在发送一个 ${other}，再同时发送两个 ${own}`,
        }).toEqual(["429", "admitted", "429"]);
      }
    },
  );

  lab.test(
    "timeout.each-request",
    {
      en: "Each request has its own timer, which also stops if the handler throws",
      zh: "每个请求有自己的定时器，handler 抛出异常时定时器也要停止",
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
        en: "Timers still running after the handler has thrown",
        zh: "handler 抛出异常之后仍在运行的定时器",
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
        en: "The timeout is 100 ms. A POST comes at 1 ms, a PUT at 31 ms, and then a GET of a log, which is long-running. No handler answers. The responses",
        zh: "超时为 100 ms。POST 在 1 ms 到达，PUT 在 31 ms 到达，随后是长时间运行的日志 GET。handler 都不响应。得到的响应",
      }).toEqual(["101 ms: POST 504", "131 ms: PUT 504"]);
    },
  );

  lab.test(
    "audit.events",
    {
      en: "Each audit event has its own time, and names an impersonated user only if there is one",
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
          en: `Audit events of alice's GET ${url}, which arrives at ${began} ms and ${last.stage === "Panic" ? "throws" : `gets a ${status}`} 10 ms later${last.impersonatedUser ? ". An inner filter has made her act as bob" : ""}`,
          zh: `alice 的 GET ${url} 在 ${began} ms 到达，10 ms 后${last.stage === "Panic" ? "抛出异常" : `得到 ${status}`}${last.impersonatedUser ? "，内层过滤器让她伪装成了 bob" : ""}。它的审计事件`,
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
      en: "Whatever is thrown becomes a 500, and a response is never a panic",
      zh: "无论抛出什么都变成 500，正常返回的响应不算 panic",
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
        ["answers 503", "返回 503", async () => ({ ...ok, status: 503 }), 503, 0],
      ];
      for (const [en, zh, next, status, expected] of cases) {
        let warnings = 0;
        const filter = t.student.panic_recovery.withPanicRecovery({
          info() {},
          state() {},
          warn: () => void warnings++,
        });
        const response = await filter(next)(request("GET", pods), { audit: {} });
        t.expect([response.status, warnings], {
          en: `The next handler ${en}. The status code, and the number of warnings in the log`,
          zh: `下一个 handler ${zh}。状态码，以及日志里警告的条数`,
        }).toEqual([status, expected]);
      }
    },
  );
}
