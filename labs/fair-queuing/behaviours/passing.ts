import type { HttpRequest, HttpResponse, RequestContext, RequestHandler } from "@reconcile/api";
import type { Classification, FlowController } from "../solution/flow_controller";
import type { DroppedRequests } from "../starter/dropped_requests";
import type { Outcome } from "../starter/flow_request";
import { infoOf } from "./classify";
import type { Builder, Context } from "./student";

const classification = {
  schema: { metadata: { name: "schema", uid: "schema-uid" } },
  level: { configuration: { metadata: { name: "level", uid: "level-uid" } } },
  flow: "schema/alice",
} as Classification;
const uids = {
  "x-kubernetes-pf-flowschema-uid": "schema-uid",
  "x-kubernetes-pf-prioritylevel-uid": "level-uid",
};

/** One request through the filter, whose wait limit is 700 ms. Its flow controller always decides on `outcome`. */
function filtered(t: Context, line: string, outcome: Outcome, next: RequestHandler) {
  const [method = "", url = ""] = line.split(" ");
  const request: HttpRequest = { method, url, headers: {} };
  const context: RequestContext = { info: infoOf(line), user: { username: "alice" }, audit: {} };
  const handled: unknown[] = [];
  const drops: string[] = [];
  const controller: Pick<FlowController, "classify" | "handle"> = {
    classify: () => classification,
    async handle(_, { info, url, waitLimit }, execute) {
      handled.push({ info, url, waitLimit });
      if (outcome === "executed") await execute();
      return outcome;
    },
  };
  const dropped: Pick<DroppedRequests, "retryAfter"> = {
    retryAfter(level) {
      drops.push(level);
      return 8;
    },
  };
  const filter = t.student.priority_and_fairness.withPriorityAndFairness(
    controller as FlowController,
    dropped as DroppedRequests,
    700,
  );
  return { response: filter(next)(request, context), handled, drops };
}

export function passingTests(lab: Builder): void {
  lab.test(
    "filter.passes-on",
    {
      en: "The filter describes each request to flow control, and passes on the handler's response",
      zh: "过滤器把每个请求如实告诉流控，并转交 handler 的响应",
    },
    async (t) => {
      for (const line of [
        "GET /api/v1/pods?limit=500",
        "GET /api/v1/pods?watch=true",
        "GET /version",
      ]) {
        const own: HttpResponse = {
          status: 429,
          headers: { "retry-after": "3" },
          body: "the storage is busy",
        };
        const { response, handled, drops } = filtered(t, line, "executed", async () => own);
        t.expect([await response, drops], {
          en: `${line} gets a seat, and the handler itself answers 429. The response, and the calls to dropped.retryAfter, which counts each call as a rejection`,
          zh: `${line} 得到了席位，handler 自己返回 429。响应，以及对 dropped.retryAfter 的调用（每次调用都会记为一次拒绝）`,
        }).toEqual([{ ...own, headers: { "retry-after": "3", ...uids } }, []]);
        t.expect(handled, {
          en: `What flowControl.handle is told about ${line}, if the filter's waitLimit is 700`,
          zh: `过滤器的 waitLimit 为 700 时，flowControl.handle 收到的关于 ${line} 的信息`,
        }).toEqual([{ info: infoOf(line), url: line.slice(4), waitLimit: 700 }]);
      }
      const exec = filtered(
        t,
        "POST /api/v1/namespaces/shop/pods/web/exec",
        "queue-full",
        async () => ({ status: 101, headers: {}, body: "" }),
      );
      t.expect((await exec.response).status, {
        en: "The status code for an exec while all queues are full. Its handler answers 101",
        zh: "队列全满时 exec 请求的状态码。它的 handler 返回 101",
      }).toBe(101);
    },
  );

  lab.test(
    "filter.any-refusal",
    {
      en: "Every refusal is a 429 that counts once against its level, but an error is no refusal",
      zh: "每种拒绝都是 429，并在所属优先级上记一次；错误不算拒绝",
    },
    async (t) => {
      const failing: RequestHandler = () => Promise.reject(new Error("the handler fails"));
      for (const outcome of ["queue-full", "time-out", "concurrency-limit"] as const) {
        const { response, drops } = filtered(t, "GET /api/v1/pods", outcome, failing);
        const { status, headers } = await response;
        t.expect(
          [status, headers["retry-after"], Object.keys(uids).map((name) => headers[name]), drops],
          {
            en: `A request of the level "level" ends as ${outcome}, and retryAfter returns 8. The status code, retry-after, both UIDs, and the arguments of the calls to retryAfter`,
            zh: `优先级 "level" 的请求以 ${outcome} 结束，retryAfter 返回 8。状态码、retry-after、两个 UID，以及各次调用 retryAfter 的参数`,
          },
        ).toEqual([429, "8", Object.values(uids), ["level"]]);
      }
      const { response } = filtered(t, "GET /api/v1/pods", "executed", failing);
      t.expect(await response.then(({ status }) => String(status), String), {
        en: "The result of a request whose handler throws",
        zh: "handler 抛出异常时请求的结果",
      }).toBe("Error: the handler fails");
    },
  );
}
