import { countedClock } from "@/lib/sim";
import { holding, pods } from "./filter-scene";
import { answerOf, request, told, toldByLimit } from "./scene";
import type { Builder } from "./student";

export function limitTests(lab: Builder): void {
  const hold = { "x-hold": "1" };
  const codes = (begun: { now(): Parameters<typeof answerOf>[0] }[]) =>
    begun.map((one) => toldByLimit(answerOf(one.now())));

  lab.test(
    "limit.too-many",
    {
      en: "Requests over the limit get a 429 with Retry-After, and reads and writes are counted separately",
      zh: "超过上限就以 429 和 Retry-After 拒绝，读和写分开计数",
    },
    async (t) => {
      const { scene, release } = holding(t, () =>
        t.student.max_in_flight.withMaxInFlight({ readOnly: 2, mutating: 1 }),
      );
      const reads = [1, 2, 3].map(() => scene.begin(request("GET", pods, hold)));
      await scene.sim.advance(1);
      const writes = [1, 2].map(() => scene.begin(request("POST", pods, { ...hold, body: {} })));
      await scene.sim.advance(1);
      t.expect(
        { reads: codes(reads), writes: codes(writes) },
        {
          en: "The limit is two reads and one write. Three reads and two writes arrive before any of them finishes. The last of each kind should get a 429",
          zh: "上限为两个读、一个写。三个读和两个写先后到达，都还没结束。最后一个读和最后一个写应得到 429",
        },
      ).toEqual({ reads: ["in flight", "in flight", "429"], writes: ["in flight", "429"] });
      t.expect(answerOf(reads[2]?.now() ?? "no request").headers["retry-after"], {
        en: "The rejected read should have the header Retry-After: 1",
        zh: "被拒绝的读请求应带有 Retry-After: 1",
      }).toBe("1");
      release();
      await scene.sim.advance(1);
      const later = await scene.send(request("GET", pods));
      t.expect(told(later), {
        en: "Once the other requests have finished, a new read should succeed",
        zh: "其他请求结束之后，新的读请求应成功",
      }).toBe("200");
    },
  );

  lab.test(
    "limit.failures",
    { en: "A failed request releases its slot", zh: "失败的请求也要归还名额" },
    async (t) => {
      const { scene } = holding(t, () =>
        t.student.max_in_flight.withMaxInFlight({ readOnly: 1, mutating: 1 }),
      );
      for (let i = 0; i < 3; i++) await scene.send(request("GET", pods, { "x-fail": "1" }));
      t.expect(told(await scene.send(request("GET", pods))), {
        en: "The limit is one read, and three earlier reads failed because their handlers threw. A fourth read should succeed",
        zh: "上限为一个读，此前三个读请求的处理器都抛出了异常。第四个读请求应成功",
      }).toBe("200");
    },
  );

  lab.test(
    "limit.exempt",
    {
      en: "Watches do not count toward the limit, and system:masters is never rejected",
      zh: "watch 不计入并发上限，system:masters 的请求不会被拒绝",
    },
    async (t) => {
      const { scene } = holding(t, () =>
        t.student.max_in_flight.withMaxInFlight({ readOnly: 1, mutating: 1 }),
      );
      const begun = [
        scene.begin(request("GET", `${pods}?watch=true`, hold)),
        scene.begin(request("GET", `${pods}/web/log`, hold)),
        scene.begin(request("GET", pods, hold)),
      ];
      await scene.sim.advance(1);
      begun.push(scene.begin(request("GET", pods, { ...hold, as: "root" })));
      await scene.sim.advance(1);
      t.expect(codes(begun), {
        en: "The limit is one read. alice starts a watch, a log request and a read, and then a system:masters user starts a read. All four should be in flight",
        zh: "上限为一个读。alice 依次发起 watch、日志请求和读请求，随后 system:masters 的用户也发起读请求。四个请求都应在处理中",
      }).toEqual(["in flight", "in flight", "in flight", "in flight"]);
    },
  );

  lab.test(
    "timeout.ends",
    {
      en: "A request that takes too long gets a 504, but a watch does not",
      zh: "耗时过长的请求以 504 响应；watch 不限时",
    },
    async (t) => {
      const { scene, release } = holding(t, ({ clock }) =>
        t.student.timeout.withTimeout(clock, 60_000),
      );
      const begun = [
        scene.begin(request("GET", pods, hold)),
        scene.begin(request("GET", `${pods}?watch=true`, hold)),
      ];
      await scene.sim.advance(59_999);
      t.expect(codes(begun), {
        en: "After 59.999 s, the read and the watch should both still be in flight",
        zh: "59.999 秒时，读请求和 watch 都应仍在处理中",
      }).toEqual(["in flight", "in flight"]);
      await scene.sim.advance(2);
      t.expect(codes(begun), {
        en: "After 60 s, the read should time out and the watch should stay open",
        zh: "超过 60 秒后，读请求应超时，watch 应继续保持",
      }).toEqual(["504 Timeout", "in flight"]);
      release();
      await scene.sim.advance(1);
      t.expect(told(await scene.send(request("GET", pods))), {
        en: "The next request should succeed",
        zh: "下一个请求应成功",
      }).toBe("200");
    },
  );

  lab.test(
    "timeout.faults",
    {
      en: "withTimeout rethrows a handler's error immediately",
      zh: "withTimeout 立即抛出处理器的异常",
    },
    async (t) => {
      const { scene } = holding(t, ({ clock }) => t.student.timeout.withTimeout(clock, 60_000));
      const answer = told(await scene.send(request("GET", pods, { "x-fail": "1" })));
      t.expect(
        { result: answer, when: scene.sim.now < 60_000 ? "at once" : "after the timeout" },
        {
          en: "The handler throws. The error should be rethrown immediately, without waiting for the timeout",
          zh: "处理器抛出了异常。应立即向外抛出，而不是等到超时",
        },
      ).toEqual({ result: "no answer: Error: the handler fails", when: "at once" });
    },
  );

  lab.test(
    "timeout.timer",
    { en: "The timer is stopped once the response is ready", zh: "请求得到响应后，不留下定时器" },
    async (t) => {
      const timers = { running: 0 };
      const { scene } = holding(t, ({ clock }) =>
        t.student.timeout.withTimeout(countedClock(clock, timers), 60_000),
      );
      for (let i = 0; i < 3; i++) await scene.send(request("GET", pods));
      t.expect(timers.running, {
        en: "Three requests have finished, so their timers should be stopped. A running timer keeps its request in memory for a minute. Timers still running",
        zh: "三个请求都已结束，应停止它们的定时器，否则每个请求都会在内存里多留一分钟。仍在运行的定时器个数",
      }).toBe(0);
    },
  );

  lab.test(
    "audit.stages",
    {
      en: "The audit log records the user, the request and the outcome",
      zh: "审计日志写明谁请求了什么、结果如何",
    },
    async (t) => {
      const { scene } = holding(t, ({ audit, clock }) => t.student.audit.withAudit(audit, clock));
      await scene.send(request("DELETE", `${pods}/web`));
      await scene.send(request("GET", `${pods}?watch=true`));
      const failed = await scene.send(request("GET", `${pods}/web`, { "x-fail": "1" }));
      t.expect(
        scene.events.map(({ stage, verb, user, requestURI, code }) =>
          `${stage} ${user} ${verb} ${requestURI} ${code ?? ""}`.trim(),
        ),
        {
          en: "The test sent a delete, a watch that stays open, and a read whose handler throws. Each should produce two audit events",
          zh: "测试发送了一个删除请求、一个保持打开的 watch 和一个处理器会抛出异常的读请求。每个请求应产生两条审计事件",
        },
      ).toEqual([
        `RequestReceived alice delete ${pods}/web`,
        `ResponseComplete alice delete ${pods}/web 200`,
        `RequestReceived alice watch ${pods}?watch=true`,
        `ResponseStarted alice watch ${pods}?watch=true 200`,
        `RequestReceived alice get ${pods}/web`,
        `Panic alice get ${pods}/web 500`,
      ]);
      t.expect(told(failed), {
        en: "withAudit should rethrow the handler's error, so that an outer filter can respond",
        zh: "withAudit 应把处理器的异常继续抛出，由外层过滤器响应",
      }).toBe("no answer: Error: the handler fails");
    },
  );

  lab.test(
    "audit.refused",
    {
      en: "A rejected watch is audited as ResponseComplete, not ResponseStarted",
      zh: "被拒绝的 watch 记为 ResponseComplete，而不是 ResponseStarted",
    },
    async (t) => {
      const { scene } = holding(t, ({ audit, clock }) => t.student.audit.withAudit(audit, clock));
      await scene.send(request("GET", `${pods}?watch=true`, { "x-refuse": "1" }));
      t.expect(
        scene.events.map(({ stage, code }) => `${stage} ${code ?? ""}`.trim()),
        {
          en: "A watch that gets a 403 should be audited as ResponseComplete",
          zh: "得到 403 的 watch 应记为 ResponseComplete",
        },
      ).toEqual(["RequestReceived", "ResponseComplete 403"]);
    },
  );

  lab.test(
    "panic.recovers",
    {
      en: "If a handler throws, the response is a 500 and the server keeps running",
      zh: "处理器抛出异常时返回 500，服务器继续运行",
    },
    async (t) => {
      const { scene } = holding(t, ({ log }) => t.student.panic_recovery.withPanicRecovery(log));
      t.expect(told(await scene.send(request("GET", pods, { "x-fail": "1" }))), {
        en: "A request whose handler throws should get a 500",
        zh: "处理器抛出异常时，请求应得到 500",
      }).toBe("500 InternalError");
      t.expect(scene.warnings.length, {
        en: "The error should be logged as exactly one warning",
        zh: "日志中应恰好记录一条警告",
      }).toBe(1);
      t.expect(told(await scene.send(request("GET", pods))), {
        en: "The next request should succeed",
        zh: "下一个请求应成功",
      }).toBe("200");
    },
  );
}
