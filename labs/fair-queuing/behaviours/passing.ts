import type { HttpRequest, HttpResponse, RequestContext, RequestHandler } from "@reconcile/api";
import type { Classification, FlowController } from "../solution/flow_controller";
import type { DroppedRequests } from "../starter/dropped_requests";
import type { Outcome } from "../starter/flow_request";
import { infoOf } from "./schemas";
import type { Builder, Context } from "./student";

const classification = {
  schema: {
    metadata: { name: "schema", uid: "schema-uid" },
    spec: { priorityLevelConfiguration: { name: "level" } },
  },
  level: {
    configuration: { metadata: { name: "level", uid: "level-uid" }, spec: { type: "Limited" } },
  },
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
      en: "The filter passes the request's details to flow control, and returns the handler's response",
      zh: "过滤器把请求的信息传给流控器，并返回处理器的响应",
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
        t.expect(
          { response: await response, retryAfterCalls: drops },
          {
            en: `${line} gets a seat, and the handler itself responds with 429. The filter should return that response without calling dropped.retryAfter, which would count it as a rejection`,
            zh: `${line} 得到了席位，处理器自己返回 429。过滤器应返回这个响应，且不调用 dropped.retryAfter（调用会被记为一次拒绝）`,
          },
        ).toEqual({
          response: { ...own, headers: { "retry-after": "3", ...uids } },
          retryAfterCalls: [],
        });
        t.expect(handled, {
          en: `For ${line}, flowControl.handle should receive the request's info and URL, and the filter's waitLimit of 700`,
          zh: `对于 ${line}，flowControl.handle 应收到请求的 info、URL，以及过滤器的 waitLimit（700）`,
        }).toEqual([{ info: infoOf(line), url: line.slice(4), waitLimit: 700 }]);
      }
      const exec = filtered(
        t,
        "POST /api/v1/namespaces/shop/pods/web/exec",
        "queue-full",
        async () => ({ status: 101, headers: {}, body: "" }),
      );
      t.expect((await exec.response).status, {
        en: "An exec is long-running, so it should reach its handler even when all queues are full",
        zh: "exec 是长时间运行的请求，即使队列全满也应到达处理器",
      }).toBe(101);
    },
  );

  lab.test(
    "filter.any-refusal",
    {
      en: "Every rejection is a 429 and is counted once, but errors are not rejections",
      zh: "每次拒绝都返回 429 并计数一次，异常不算拒绝",
    },
    async (t) => {
      const failing: RequestHandler = () => Promise.reject(new Error("the handler fails"));
      for (const outcome of ["queue-full", "time-out", "concurrency-limit"] as const) {
        const { response, drops } = filtered(t, "GET /api/v1/pods", outcome, failing);
        const { status, headers } = await response;
        t.expect(
          {
            status,
            retryAfter: headers["retry-after"],
            uids: Object.keys(uids).map((name) => headers[name]),
            retryAfterCalls: drops,
          },
          {
            en: `A request ends with the outcome ${outcome}. It should get a 429 with both UID headers, and a Retry-After value from one call to retryAfter with the level's name`,
            zh: `请求的处理结果是 ${outcome}。应返回带两个 UID 响应头的 429，并用级别名称调用一次 retryAfter 得到 Retry-After`,
          },
        ).toEqual({
          status: 429,
          retryAfter: "8",
          uids: Object.values(uids),
          retryAfterCalls: ["level"],
        });
      }
      const { response } = filtered(t, "GET /api/v1/pods", "executed", failing);
      t.expect(await response.then(({ status }) => String(status), String), {
        en: "An error thrown by the handler should propagate through the filter",
        zh: "处理器抛出的异常应继续向外抛出",
      }).toBe("Error: the handler fails");
    },
  );
}
