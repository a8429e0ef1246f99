import {
  newAlreadyExists,
  newConflict,
  newInvalid,
  newNotFound,
  newResourceExpired,
  newTooManyRequests,
  fieldRequired,
} from "@reconcile/api";
import { Scene, answerOf, request, resources, told, toldWithCause } from "./scene";
import type { Builder, Context } from "./student";

const pods = "/api/v1/namespaces/default/pods";
const group = { group: "", resource: "pods" };

function routed(t: Context, refuse?: () => Error): Scene & { readonly calls: string[] } {
  const calls: string[] = [];
  const { student } = t;
  const scene = new Scene(t, {
    serve: (doubles) => {
      const router = student.router.routeTo(
        resources((call) => {
          calls.push(call);
          doubles.log.info(call);
        }, refuse),
        async () => ({ status: 200, headers: {}, body: '{"otherwise":true}' }),
      );
      const chain = [
        student.panic_recovery.withPanicRecovery(doubles.log),
        doubles.faults,
        student.request_info_filter.withRequestInfo(),
        student.authentication.withAuthentication(doubles.authenticator),
      ].reduceRight((next, filter) => filter(next), router);
      return (sent) => chain(sent, { audit: {} });
    },
  });
  return Object.assign(scene, { calls });
}

export function routeTests(lab: Builder): void {
  lab.test(
    "route.reads",
    {
      en: "get and list call the storage with their options",
      zh: "get 和 list 的选项都传给存储",
    },
    async (t) => {
      const scene = routed(t);
      const codes = [];
      for (const url of [
        `${pods}/web`,
        `${pods}?labelSelector=app%3Dweb&limit=2&allowWatchBookmarks=true`,
        "/api/v1/pods",
        "/api/v1/nodes/n1",
        "/apis/apps/v1/namespaces/default/deployments/web",
        "/api/v1/namespaces/shop",
        `${pods}?fieldSelector=metadata.name%3Dweb`,
      ])
        codes.push(toldWithCause(await scene.send(request("GET", url))));
      t.expect(
        { statusCodes: codes, storageCalls: scene.calls },
        {
          en: "Each read should return 200 and pass its options to the storage",
          zh: "每个读请求都应返回 200，并把选项传给存储",
        },
      ).toEqual({
        statusCodes: ["200", "200", "200", "200", "200", "200", "200"],
        storageCalls: [
          "get default web",
          'list default {"labelSelector":"app=web","limit":2,"allowWatchBookmarks":true}',
          "list cluster {}",
          "get cluster n1",
          "get default web",
          "get cluster shop",
          'list default {"fieldSelector":"metadata.name=web"}',
        ],
      });
    },
  );

  lab.test(
    "route.writes",
    {
      en: "create returns 201, update and patch return 200, and delete reads its options from the body",
      zh: "create 返回 201，update 和 patch 返回 200；删除选项取自请求体",
    },
    async (t) => {
      const scene = routed(t);
      const body = { metadata: { name: "web" } };
      const sent = [
        request("POST", pods, { body }),
        request("PUT", `${pods}/web`, { body }),
        request("PUT", `${pods}/new`, { body }),
        request("PUT", `${pods}/web/status`, { body }),
        request("PATCH", `${pods}/web`, { body, "content-type": "application/merge-patch+json" }),
        request("DELETE", `${pods}/web`, { body: { gracePeriodSeconds: 0 } }),
        request("DELETE", pods),
      ];
      const codes = [];
      const answered: unknown[] = [];
      for (const one of sent) {
        const answer = await scene.send(one);
        codes.push(toldWithCause(answer));
        answered.push(answer.object);
      }
      t.expect(
        { statusCodes: codes, storageCalls: scene.calls },
        {
          en: "The test sent these requests in order: POST, PUT, a PUT that creates the object, a PUT to status, PATCH, DELETE, and DELETE on the collection. A status code or storage call is wrong",
          zh: "测试依次发送了 POST、PUT、会创建对象的 PUT、对 status 的 PUT、PATCH、DELETE 和删除集合的 DELETE。状态码或对存储的调用与预期不符",
        },
      ).toEqual({
        statusCodes: ["201", "200", "201", "200", "200", "200", "200"],
        storageCalls: [
          "create default web by alice",
          "update default web",
          "update default new",
          "update status default web",
          "patch default web application/merge-patch+json",
          'delete default web {"gracePeriodSeconds":0}',
          "deletecollection default",
        ],
      });
      t.expect(answered.slice(0, 2), {
        en: "The responses to POST and PUT should contain the objects that the storage returned",
        zh: "POST 和 PUT 的响应应是存储返回的对象",
      }).toEqual([body, body]);
    },
  );

  lab.test(
    "route.watch",
    {
      en: "A watch response is a stream with one event per line",
      zh: "watch 的响应是流，每行一个事件",
    },
    async (t) => {
      const scene = routed(t);
      const begun = scene.begin(request("GET", `${pods}?watch=true&resourceVersion=7`));
      await scene.sim.run({ until: () => begun.now() !== "in flight" });
      const response = begun.now();
      if (typeof response === "string" || typeof response.body === "string") {
        t.expect(told(answerOf(response)), {
          en: "The body of a watch response should be a stream. Build it with watchResponse",
          zh: "watch 的响应体应是流，请用 watchResponse 生成",
        }).toBe("200 with a stream");
        return;
      }
      const { body } = response;
      const read = await scene.sim.settle(
        (async () => {
          let text = "";
          for (let chunk = await body.read(); chunk !== undefined; chunk = await body.read())
            text += chunk;
          return text
            .split("\n")
            .filter((line) => line !== "")
            .map((line) => (JSON.parse(line) as { type: string }).type);
        })(),
      );
      t.expect(
        {
          status: response.status,
          events:
            read.kind === "resolved"
              ? read.value
              : read.kind === "rejected"
                ? `the body breaks: ${String(read.error)}`
                : "the body never ends",
          storageCalls: scene.calls,
        },
        {
          en: "A watch should call the storage's watch method and stream its events with the status 200",
          zh: "watch 请求应调用存储的 watch 方法，返回 200 并以流的形式发送事件",
        },
      ).toEqual({
        status: 200,
        events: ["ADDED", "DELETED"],
        storageCalls: ['watch default {"resourceVersion":"7"}'],
      });
    },
  );

  lab.test(
    "route.unknown",
    {
      en: "An unknown resource gets a 404, and an unsupported verb gets a 405",
      zh: "未知资源返回 404，不支持的动词返回 405",
    },
    async (t) => {
      const scene = routed(t);
      for (const [method, url, expected] of [
        ["GET", "/api/v1/namespaces/default/widgets/x", "404 NotFound"],
        ["GET", "/apis/apps/v2/namespaces/default/deployments", "404 NotFound"],
        ["GET", `${pods}/web/scale`, "404 NotFound"],
        ["GET", "/api/v1/namespaces/default/nodes/n1", "404 NotFound"],
        ["GET", "/api/v1/pods/web", "404 NotFound"],
        ["GET", `${pods}/web/status`, "405 MethodNotAllowed"],
        ["DELETE", `${pods}/web/status`, "405 MethodNotAllowed"],
      ] as const) {
        t.expect(toldWithCause(await scene.send(request(method, url))), {
          en: `${method} ${url} got the wrong response`,
          zh: `${method} ${url} 的响应不对`,
        }).toBe(expected);
      }
      t.expect(
        { response: told(await scene.send(request("GET", "/healthz"))), storageCalls: scene.calls },
        {
          en: "/healthz should go to the fallback handler, and no request so far should have called the storage",
          zh: "/healthz 应交给 otherwise 处理，且到目前为止都不应调用存储",
        },
      ).toEqual({ response: "200", storageCalls: [] });
    },
  );

  lab.test(
    "route.named",
    {
      en: "A created object takes its name from the path, if the path has one",
      zh: "路径中带有名称时，创建的对象使用该名称",
    },
    async (t) => {
      const scene = routed(t);
      const answer = await scene.send(
        request("POST", `${pods}/web/binding`, { body: { target: { name: "n1" } } }),
      );
      t.expect(
        { response: toldWithCause(answer), storageCalls: scene.calls },
        {
          en: "A POST to pods/web/binding has no name in its body. The storage should get the name web from the path",
          zh: "POST pods/web/binding 的请求体里没有名称。存储应收到路径中的名称 web",
        },
      ).toEqual({ response: "201", storageCalls: ["bind default web"] });
    },
  );
}

export function bodyTests(lab: Builder): void {
  lab.test(
    "route.bodies",
    {
      en: "A body that is not an object gets a 400, and an unknown content type gets a 415",
      zh: "请求体不是对象时返回 400，内容类型未知时返回 415",
    },
    async (t) => {
      const scene = routed(t);

      for (const [what, zh, sent, expected] of [
        ["not JSON", "不是 JSON", request("POST", pods, { body: "{" }), "400 BadRequest"],
        ["a number", "一个数字", request("POST", pods, { body: "7" }), "400 BadRequest"],
        ["missing", "没有请求体", request("POST", pods), "400 BadRequest"],
        ["null", "null", request("POST", pods, { body: "null" }), "400 BadRequest"],
        ["an array", "一个数组", request("POST", pods, { body: [] }), "400 BadRequest"],
        [
          "a JSON patch, which is an array",
          "JSON patch，是数组",
          request("PATCH", `${pods}/web`, {
            body: [],
            "content-type": "application/json-patch+json",
          }),
          "200",
        ],
        [
          "a JSON patch that is not an array",
          "JSON patch，但不是数组",
          request("PATCH", `${pods}/web`, {
            body: {},
            "content-type": "application/json-patch+json",
          }),
          "400 BadRequest",
        ],
        [
          "protobuf",
          "protobuf",
          request("POST", pods, {
            body: {},
            "content-type": "application/vnd.kubernetes.protobuf",
          }),
          "415 UnsupportedMediaType",
        ],
        [
          "a patch in an unknown format",
          "格式未知的 patch",
          request("PATCH", `${pods}/web`, { body: {}, "content-type": "application/json" }),
          "415 UnsupportedMediaType",
        ],
        [
          "JSON with a charset",
          "带 charset 的 JSON",
          request("POST", pods, { body: {}, "content-type": "application/json; charset=utf-8" }),
          "201",
        ],
      ] as const) {
        t.expect(toldWithCause(await scene.send(sent)), {
          en: `A body that is ${what} got the wrong response`,
          zh: `响应与预期不符。请求体：${zh}`,
        }).toBe(expected);
      }
    },
  );

  lab.test(
    "route.errors",
    {
      en: "A StatusError from the storage becomes the response, and other errors are rethrown",
      zh: "存储抛出的 StatusError 转换成响应，其他异常继续抛出",
    },
    async (t) => {
      const cases: [() => Error, string][] = [
        [() => newNotFound(group, "web"), "404 NotFound"],
        [() => newAlreadyExists(group, "web"), "409 AlreadyExists"],
        [() => newConflict(group, "web"), "409 Conflict"],
        [() => newResourceExpired("too old resource version: 1 (9)"), "410 Expired"],
        [
          () => newInvalid({ group: "", kind: "Pod" }, "web", [fieldRequired("spec.containers")]),
          "422 Invalid",
        ],
        [() => newTooManyRequests("slow down", 3), "429 TooManyRequests"],
        [() => new TypeError("x is undefined"), "500 InternalError"],
      ];
      for (const [refuse, expected] of cases) {
        const scene = routed(t, refuse);
        const answer = await scene.send(request("GET", `${pods}/web`));
        t.expect(
          { response: told(answer), warnings: scene.warnings.length },
          {
            en: `The storage throws ${String(refuse())}. A StatusError should become the response, and only other errors should reach panic recovery`,
            zh: `存储抛出 ${String(refuse())}。StatusError 应转换成响应，只有其他异常才应交给异常恢复过滤器`,
          },
        ).toEqual({ response: expected, warnings: expected === "500 InternalError" ? 1 : 0 });
        if (expected.startsWith("429")) {
          t.expect(answer.headers["retry-after"], {
            en: "The response should keep the error's Retry-After value",
            zh: "响应应保留错误中的 Retry-After",
          }).toBe("3");
        }
      }
    },
  );
}
