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
      (await t.student.retry.sendWithRetry(client, { method, url: "/", headers: {} }, maxRetries))
        .status,
  );
  return { times, result: shown(ending) };
}

export function retryTests(lab: Builder): void {
  lab.test(
    "send.retry-after",
    {
      en: "If the server sends Retry-After, the client waits that long and tries again",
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
        en: "A 429 with Retry-After: 2, a 503 with Retry-After: 1, then a 200. When the requests arrived, in ms",
        zh: "先是带 Retry-After: 2 的 429，再是带 Retry-After: 1 的 503，最后 200。各请求到达的时刻（ms）",
      }).toEqual([0, 2000, 3000]);
      t.expect(shown(ending), {
        en: "What do() finally resolved to",
        zh: "do() 最终的结果",
      }).toEqual(pod);
      const { scene: now, pods: nowPods } = start(
        t,
        (_, n) => (n === 0 ? busy("0") : json(pod)),
        unlimited,
      );
      await now.call("get the pod web", () => nowPods().name("web").do());
      t.expect(now.times, {
        en: "A 429 with Retry-After: 0, then a 200. There is no need to wait. When the requests arrived, in ms",
        zh: "先是带 Retry-After: 0 的 429，再是 200：立即重试。各请求到达的时刻（ms）",
      }).toEqual([0, 0]);
      const { scene: date, pods: datePods } = start(
        t,
        () => busy("Wed, 21 Oct 2026 07:28:00 GMT"),
        unlimited,
      );
      await date.call("get the pod web", () => datePods().name("web").do());
      t.expect(date.times, {
        en: "A 429 whose Retry-After is a date and not a number of seconds. It must be ignored. When the requests arrived, in ms",
        zh: "429 带的 Retry-After 是日期，不是整数秒：当作没有。各请求到达的时刻（ms）",
      }).toEqual([0]);
      const write = start(
        t,
        (_, n) => (n === 0 ? text(500, "", "text/plain", { "retry-after": "12" }) : json(pod)),
        unlimited,
      );
      await write.scene.call("create the pod web", () => write.pods("post").body(pod).do());
      t.expect(write.scene.times, {
        en: "A POST gets a 500 with Retry-After: 12, then a 200. A write is retried too if the server asks for it. When the requests arrived, in ms",
        zh: "POST 先得到带 Retry-After: 12 的 500，再得到 200。服务端要求重试时，写操作也要重试。各请求到达的时刻（ms）",
      }).toEqual([0, 12_000]);
      t.expect(write.scene.requests[1], {
        en: "The retry, which must be the same request",
        zh: "重试的请求，应当与第一次相同",
      }).toEqual(write.scene.requests[0]);
    },
  );

  lab.test(
    "send.no-header-no-retry",
    { en: "Without Retry-After there is no retry", zh: "没有 Retry-After 就不重发" },
    async (t) => {
      for (const [status, reason] of [
        [503, "ServiceUnavailable (503)"],
        [429, "TooManyRequests (429)"],
        [500, "InternalError (500)"],
      ] as const) {
        const { scene, pods } = start(t, () => text(status, ""));
        const ending = await scene.call(`the server answers ${status}`, () => pods().do());
        t.expect([scene.requests.length, shown(ending)], {
          en: `The number of requests and the result of do() when the server answers ${status} without Retry-After`,
          zh: `服务端返回 ${status} 且没有 Retry-After：发送的请求数，以及 do() 的结果`,
        }).toEqual([1, reason]);
      }
      for (const status of [200, 404, 430, 499]) {
        const { scene, pods } = start(t, () => json({}, status, { "retry-after": "1" }));
        await scene.call(`${status} with Retry-After`, () => pods().do());
        t.expect(scene.requests.length, {
          en: `The number of requests when the server answers ${status} with Retry-After. Only a 429 or a 5xx leads to a retry`,
          zh: `只有 429 和 5xx 才重发：返回带 Retry-After 的 ${status} 之后的请求数`,
        }).toBe(1);
      }
      const { scene, pods } = start(t, () => busy("soon"));
      t.expect(shown(await scene.call("429 with Retry-After: soon", () => pods().do())), {
        en: "The error of do() for a 429 whose Retry-After is not a number of seconds",
        zh: "429 带的 Retry-After 不是整数秒时，do() 的错误",
      }).toBe("TooManyRequests (429)");
    },
  );

  lab.test(
    "send.retry-limit",
    {
      en: "The client gives up after maxRetries, by default 10",
      zh: "重试 maxRetries 次后放弃，默认 10 次",
    },
    async (t) => {
      const { scene, pods } = start(t, () => busy("1"), unlimited);
      const ending = await scene.call("the server is always busy", () => pods().do());
      t.expect([scene.requests.length, shown(ending)], {
        en: "A server always answers 429 with Retry-After: 1. The number of requests it received, and the result of do()",
        zh: "服务端始终返回 429 和 Retry-After: 1：它收到的请求数，以及 do() 的结果",
      }).toEqual([11, "TooManyRequests (429)"]);
      const impatient = start(t, () => busy("1"), unlimited);
      await impatient.scene.call("maxRetries(0)", () => impatient.pods().maxRetries(0).do());
      t.expect(impatient.scene.requests.length, {
        en: "The number of requests with maxRetries(0)",
        zh: "同样的情况，maxRetries(0)：它收到的请求数",
      }).toBe(1);
      const late = start(t, () => busy("1"), unlimited);
      await late.scene.call("maxRetries(1)", () => late.pods().maxRetries(1).do());
      t.expect(late.scene.sim.now, {
        en: "When do() rejected with maxRetries(1), in ms. There is nothing to wait for after the last attempt",
        zh: "maxRetries(1) 时 do() 被拒绝的时刻（ms）。最后一次尝试之后不必再等待",
      }).toBe(1000);
    },
  );

  lab.test(
    "send.connection",
    {
      en: "If the connection fails, a GET is sent again after 1 s, but a write is not",
      zh: "连接失败后，GET 在 1 秒后重发，写操作不重发",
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
      t.expect([scene.times, shown(got)], {
        en: "A GET whose connection fails once: when the requests arrived, in ms, and the result of do()",
        zh: "连接失败一次的 GET：各请求到达的时刻（ms），以及 do() 的结果",
      }).toEqual([[0, 1000], pod]);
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
      t.expect([second.lines[0], second.lines.length - 1, shown(put)], {
        en: "A PUT whose connection fails, so that nobody knows whether it was carried out. The request, how often it was sent, and the error of do(), which must be that of the connection",
        zh: "PUT 的连接失败，无法判断它是否已经执行。发送的请求、请求的个数，以及 do() 的错误（应当就是连接的错误）",
      }).toEqual(["PUT /api/v1/namespaces/default/pods/web", 1, shown(bare)]);
      for (const method of ["POST", "PATCH", "DELETE"])
        t.expect(await attempts(t, method, 10, ["lost", 200]), {
          en: `sendWithRetry of a ${method} whose connection fails. When it was sent, in ms, and the result`,
          zh: `用 sendWithRetry 发送 ${method}，连接失败。发送的时刻（ms）以及结果`,
        }).toEqual({ times: [0], result: "connection 1 failed" });
    },
  );

  lab.test(
    "send.mixed",
    {
      en: "Each attempt is judged by itself, and the last one is the result",
      zh: "每次尝试单独判断，以最后一次为结果",
    },
    async (t) => {
      for (const [method, outcomes, times, result] of [
        ["GET", ["lost", "lost", "lost"], [0, 1000, 2000], "connection 3 failed"],
        ["GET", [429, "lost", 503], [0, 3000, 4000], 503],
        ["GET", ["lost", 429, "lost"], [0, 1000, 4000], "connection 3 failed"],
        ["GET", ["lost", 404], [0, 1000], 404],
        ["POST", [429, "lost"], [0, 3000], "connection 2 failed"],
      ] as const)
        t.expect(await attempts(t, method, 2, outcomes), {
          en: `sendWithRetry of a ${method} with maxRetries 2. The attempts end with ${outcomes.join(", ")}, and every response has Retry-After: 3. When it was sent, in ms, and the result`,
          zh: `用 sendWithRetry 发送 ${method}，maxRetries 为 2。各次尝试的结果依次是 ${outcomes.join("、")}（lost 表示连接失败），每个响应都带 Retry-After: 3。发送的时刻（ms）以及结果`,
        }).toEqual({ times: [...times], result });
    },
  );
}
