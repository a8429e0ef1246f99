import { frozen } from "@/labs/world/testing/given";
import { busy, pod, start, text, unlimited } from "./requests";
import { Scene, json, shown } from "./scene";
import type { Builder, Context } from "./student";

/** Sends one request whose attempts end as listed: with a status code and `Retry-After: 3`, or with a lost connection. */
async function attempts(
  t: Context,
  method: string,
  maxRetries: number,
  outcomes: readonly (number | "lost")[],
): Promise<{ times: number[]; result: unknown }> {
  const times: number[] = [];
  const { scene, client } = start(t, () => json({}), {
    ...unlimited,
    async roundTripper() {
      const outcome = outcomes[times.length] ?? 200;
      times.push(scene.sim.now);
      scene.sim.note(`${method}: ${outcome}`);
      if (outcome === "lost") throw new Error(`connection ${times.length} failed`);
      return json({}, outcome, { "retry-after": "3" });
    },
  });
  const ending = await scene.call(
    method,
    async () =>
      (
        await t.student.retry.sendWithRetry(
          client,
          frozen({ method, url: "/", headers: {} }),
          maxRetries,
        )
      ).status,
  );
  return { times, result: shown(ending) };
}

export function retryTests(lab: Builder): void {
  lab.test(
    "send.retry-after",
    {
      en: "The client waits for Retry-After, then retries",
      zh: "服务端要求 n 秒后重试，就等 n 秒再重试",
    },
    async (t) => {
      const { scene, pods } = start(
        t,
        (_, n) =>
          n === 0
            ? busy("2")
            : n === 1
              ? text(503, "", "text/plain", { "retry-after": "1" })
              : json(pod),
        unlimited,
      );
      const ending = await scene.call("get the pod web", () => pods().name("web").do());
      t.expect(scene.times, {
        en: "The server responds with a 429 (Retry-After: 2), a 503 (Retry-After: 1) and a 200. The client should wait that many seconds before each retry. Arrival times in ms",
        zh: "服务端依次返回 429（Retry-After: 2）、503（Retry-After: 1）和 200。每次重试前应等待指定的秒数。到达时刻（ms）",
      }).toEqual([0, 2000, 3000]);
      t.expect(shown(ending), {
        en: "do() should resolve to the object in the final response",
        zh: "do() 应返回最后一次响应里的对象",
      }).toEqual(pod);

      const { scene: now, pods: nowPods } = start(
        t,
        (_, n) => (n === 0 ? busy("0") : json(pod)),
        unlimited,
      );
      await now.call("get the pod web", () => nowPods().name("web").do());
      t.expect(now.times, {
        en: "A 429 with Retry-After: 0 should be retried immediately. Arrival times in ms",
        zh: "收到带 Retry-After: 0 的 429 应立即重试。到达时刻（ms）",
      }).toEqual([0, 0]);

      const { scene: date, pods: datePods } = start(
        t,
        () => busy("Wed, 21 Oct 2026 07:28:00 GMT"),
        unlimited,
      );
      await date.call("get the pod web", () => datePods().name("web").do());
      t.expect(date.times, {
        en: "A 429 whose Retry-After is a date instead of a number of seconds should not be retried. Arrival times in ms",
        zh: "429 的 Retry-After 是日期而不是秒数时，不应重试。到达时刻（ms）",
      }).toEqual([0]);

      const write = start(
        t,
        (_, n) => (n === 0 ? text(500, "", "text/plain", { "retry-after": "12" }) : json(pod)),
        unlimited,
      );
      await write.scene.call("create the pod web", () => write.pods("post").body(pod).do());
      t.expect(write.scene.times, {
        en: "A POST gets a 500 with Retry-After: 12. Even a write should be retried when the server asks for it. Arrival times in ms",
        zh: "POST 得到带 Retry-After: 12 的 500。服务端要求重试时，写请求也应重试。到达时刻（ms）",
      }).toEqual([0, 12_000]);
      t.expect(write.scene.requests[1], {
        en: "The retry should be identical to the original request",
        zh: "重试的请求应与第一次完全相同",
      }).toEqual(write.scene.requests[0]);
    },
  );

  lab.test(
    "send.no-header-no-retry",
    { en: "A response without Retry-After is not retried", zh: "没有 Retry-After 就不重试" },
    async (t) => {
      for (const [status, reason] of [
        [503, "ServiceUnavailable (503)"],
        [429, "TooManyRequests (429)"],
        [500, "InternalError (500)"],
      ] as const) {
        const { scene, pods } = start(t, () => text(status, ""));
        const ending = await scene.call(`the server answers ${status}`, () => pods().do());
        t.expect(
          { requests: scene.requests.length, result: shown(ending) },
          {
            en: `A ${status} without Retry-After should make do() reject after a single request`,
            zh: `收到没有 Retry-After 的 ${status}，do() 应直接报错，不再重试`,
          },
        ).toEqual({ requests: 1, result: reason });
      }
      for (const status of [200, 404, 430, 499]) {
        const { scene, pods } = start(t, () => json({}, status, { "retry-after": "1" }));
        await scene.call(`${status} with Retry-After`, () => pods().do());
        t.expect(scene.requests.length, {
          en: `Only a 429 or a 5xx is retried, so a ${status} with Retry-After should not be retried. Number of requests sent`,
          zh: `只有 429 和 5xx 才重试，带 Retry-After 的 ${status} 不应重试。发送的请求数`,
        }).toBe(1);
      }
      const { scene, pods } = start(t, () => busy("soon"));
      t.expect(shown(await scene.call("429 with Retry-After: soon", () => pods().do())), {
        en: "For a 429 whose Retry-After is not a number of seconds, do() should reject with that 429",
        zh: "429 的 Retry-After 不是整数秒时，do() 应直接抛出这个 429",
      }).toBe("TooManyRequests (429)");
    },
  );

  lab.test(
    "send.retry-limit",
    {
      en: "The client gives up after maxRetries, which defaults to 10",
      zh: "重试 maxRetries 次后放弃，默认 10 次",
    },
    async (t) => {
      const { scene, pods } = start(t, () => busy("1"), unlimited);
      const ending = await scene.call("the server is always busy", () => pods().do());
      t.expect(
        { requests: scene.requests.length, result: shown(ending) },
        {
          en: "The server always responds with 429 and Retry-After: 1. The client should retry 10 times, then reject",
          zh: "服务端始终返回 429 和 Retry-After: 1。客户端应重试 10 次，然后报错",
        },
      ).toEqual({ requests: 11, result: "TooManyRequests (429)" });
      const impatient = start(t, () => busy("1"), unlimited);
      await impatient.scene.call("maxRetries(0)", () => impatient.pods().maxRetries(0).do());
      t.expect(impatient.scene.requests.length, {
        en: "With maxRetries(0), only one request should be sent",
        zh: "maxRetries(0) 时只应发送一个请求",
      }).toBe(1);
      const late = start(t, () => busy("1"), unlimited);
      await late.scene.call("maxRetries(1)", () => late.pods().maxRetries(1).do());
      t.expect(late.scene.sim.now, {
        en: "With maxRetries(1), do() should reject right after the second attempt, without waiting again. Time in ms",
        zh: "maxRetries(1) 时，do() 应在第二次尝试后立即报错，不再等待。报错的时刻（ms）",
      }).toBe(1000);
    },
  );

  lab.test(
    "send.connection",
    {
      en: "After a connection failure, a GET is retried in 1 s, but a write is not retried",
      zh: "连接失败后，GET 在 1 秒后重试，写请求不重试",
    },
    async (t) => {
      const scene = new Scene(
        t,
        (_, n) => {
          if (n === 0) throw new Error("the server panics");
          return json(pod);
        },
        unlimited,
      );
      const client = new t.student.rest_client.RESTClient(scene.config, "", "v1");
      const got = await scene.call("get, and the connection is reset", () =>
        client.get().namespace("default").resource("pods").name("web").do(),
      );
      t.expect(
        { times: scene.times, result: shown(got) },
        {
          en: "A GET's connection fails once. It should be retried after 1 s and succeed",
          zh: "GET 的连接失败了一次，应在 1 秒后重试并成功",
        },
      ).toEqual({ times: [0, 1000], result: pod });

      const second = new Scene(
        t,
        () => {
          throw new Error("the server panics");
        },
        unlimited,
      );
      const writer = new t.student.rest_client.RESTClient(second.config, "", "v1");
      const put = await second.call("put, and the connection is reset", () =>
        writer.put().namespace("default").resource("pods").name("web").body(pod).do(),
      );
      const bare = await second.call("the same without a client", () =>
        second.config.roundTripper({ method: "PUT", url: "/", headers: {}, body: "" }),
      );
      t.expect(
        { request: second.lines[0], timesSent: second.lines.length - 1, error: shown(put) },
        {
          en: "A PUT's connection fails, so it may or may not have been applied. It should be sent only once, and do() should reject with the connection error",
          zh: "PUT 的连接失败，无法判断它是否已生效。它只应发送一次，do() 应抛出连接错误",
        },
      ).toEqual({
        request: "PUT /api/v1/namespaces/default/pods/web",
        timesSent: 1,
        error: shown(bare),
      });

      for (const method of ["POST", "PATCH", "DELETE"]) {
        t.expect(await attempts(t, method, 10, ["lost", 200]), {
          en: `A ${method}'s connection fails. sendWithRetry should reject without retrying`,
          zh: `${method} 的连接失败，sendWithRetry 应直接抛出错误，不再重试`,
        }).toEqual({ times: [0], result: "connection 1 failed" });
      }
    },
  );

  lab.test(
    "send.mixed",
    {
      en: "Each attempt is evaluated separately, and the last attempt determines the result",
      zh: "每次尝试单独判断，以最后一次为结果",
    },
    async (t) => {
      for (const [method, outcomes, times, result] of [
        ["GET", ["lost", "lost", "lost"], [0, 1000, 2000], "connection 3 failed"],
        ["GET", [429, "lost", 503], [0, 3000, 4000], 503],
        ["GET", ["lost", 429, "lost"], [0, 1000, 4000], "connection 3 failed"],
        ["GET", ["lost", 404], [0, 1000], 404],
        ["POST", [429, "lost"], [0, 3000], "connection 2 failed"],
      ] as const) {
        t.expect(await attempts(t, method, 2, outcomes), {
          en: `A ${method} is sent with maxRetries 2. Its attempts end with ${outcomes.join(", ")} ("lost" is a failed connection), and every response has Retry-After: 3. The send times or the result are wrong`,
          zh: `发送 ${method}，maxRetries 为 2。各次尝试的结果依次是 ${outcomes.join("、")}（lost 表示连接失败），每个响应都带 Retry-After: 3。发送时刻或结果不对`,
        }).toEqual({ times: [...times], result });
      }
    },
  );
}
