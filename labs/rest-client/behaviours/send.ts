import { newGenericServerResponse, type HttpResponse } from "@reconcile/api";
import { pod, start, text } from "./requests";
import { json, shown, statusOf } from "./scene";
import type { Builder } from "./student";

export function sendTests(lab: Builder): void {
  lab.test(
    "send.object",
    {
      en: "do() sends method, path, headers and body, and resolves to the object in the answer",
      zh: "do() 发送方法、路径、头和请求体，以返回的对象完成",
    },
    async (t) => {
      const { scene, pods } = start(t, () => json(pod, 201));
      const ending = await scene.call("create the pod web", () => pods("post").body(pod).do());
      t.expect(shown(ending), { en: "What do() resolved to", zh: "do() 得到的结果" }).toEqual(pod);
      const success = {
        kind: "Status",
        apiVersion: "v1",
        status: "Success",
        details: { name: "web", kind: "pods" },
      };
      const { scene: other, pods: others } = start(t, () => json(success));
      t.expect(
        shown(await other.call("delete the pod web", () => others("delete").name("web").do())),
        {
          en: "What do() resolves to for a DELETE that the server answers with a successful Status",
          zh: "服务端用表示 Success 的 Status 响应 DELETE：do() 得到的结果",
        },
      ).toEqual(success);
      const { method, url, headers, body } = scene.requests[0] ?? {
        method: "",
        url: "",
        headers: {} as Record<string, string>,
      };
      t.expect([`${method} ${url}`, headers.accept, headers["content-type"], body], {
        en: "What the server received: method and path, Accept, Content-Type, body",
        zh: "服务端收到的内容：方法与路径、Accept、Content-Type、请求体",
      }).toEqual([
        "POST /api/v1/namespaces/default/pods",
        "application/json, */*",
        "application/json",
        JSON.stringify(pod),
      ]);
      for (const [code, body] of [
        [206, pod],
        [200, { kind: "Backup", status: "Failure" }],
        [200, null],
      ] as const) {
        const one = start(t, () => json(body, code));
        t.expect(shown(await one.scene.call(`the server answers ${code}`, () => one.pods().do())), {
          en: `What do() resolves to for a ${code} with the body ${JSON.stringify(body)}`,
          zh: `状态码为 ${code}、响应体为 ${JSON.stringify(body)} 时，do() 得到的结果`,
        }).toEqual(body);
      }
    },
  );

  lab.test(
    "send.status-error",
    {
      en: "A Status with the status Failure becomes a StatusError with the server's reason",
      zh: "表示失败的 Status 转换成 StatusError，reason 以服务端返回的为准",
    },
    async (t) => {
      const status = {
        kind: "Status",
        apiVersion: "v1",
        status: "Failure",
        reason: "Expired",
        code: 410,
        message: "The provided continue parameter is too old",
      };
      const { scene, pods } = start(t, () => json(status, 410));
      const ending = await scene.call("list with an old continue token", () => pods().do());
      const { scene: odd, pods: oddPods } = start(t, () => json(status, 200));
      const failed = await odd.call("an answer 200 whose body is a failure", () => oddPods().do());
      t.expect(shown(failed), {
        en: "The error of do() when the code is 200, but the body is a Status with the status Failure. The body decides",
        zh: "状态码是 200、响应体是表示 Failure 的 Status 时，do() 的错误：以响应体为准",
      }).toBe("Expired (410)");
      t.expect(shown(ending), {
        en: "The error of do(): its reason and code. A 410 can be Gone or Expired, and only the body says which",
        zh: "do() 的错误：原因（和状态码）。410 可能是 Gone 也可能是 Expired，只能从响应体判断",
      }).toBe("Expired (410)");
    },
  );

  lab.test(
    "send.generic-error",
    {
      en: "If there is no Status, the code decides the reason",
      zh: "响应体里没有 Status 时，根据状态码推断 reason",
    },
    async (t) => {
      const cases: [string, "get" | "post" | "put", HttpResponse, string][] = [
        [
          "a proxy's page, 404",
          "get",
          text(404, "<h1>no such host</h1>", "text/html"),
          "NotFound (404)",
        ],
        ["409 to a POST", "post", text(409, ""), "AlreadyExists (409)"],
        ["409 to a PUT", "put", text(409, ""), "Conflict (409)"],
        ["401", "get", text(401, "who?"), "Unauthorized (401)"],
        ["502 from a load balancer", "get", text(502, "bad gateway"), "InternalError (502)"],
        ["504", "get", text(504, ""), "Timeout (504)"],
      ];
      for (const [what, verb, response, expected] of cases) {
        const { scene, pods } = start(t, () => response);
        const ending = await scene.call(what, () => pods(verb).name("web").do());
        t.expect(shown(ending), {
          en: `${what}: reason and code of the error`,
          zh: `${what}：错误的原因和状态码`,
        }).toBe(expected);
      }
      const { scene: away, pods: awayPods } = start(t, () => text(302, "see the login page"));
      t.expect("error" in (await away.call("302", () => awayPods().do())), {
        en: "A 302 from a proxy that asks for a login: whether do() rejects. Only codes from 200 to 206 mean success",
        zh: "302，来自要求登录的代理：do() 是否拒绝。只有 200 到 206 算成功",
      }).toBe(true);
      const { scene, pods } = start(t, () => text(502, "bad gateway\n"));
      const ending = await scene.call("502", () => pods().name("web").do());
      t.expect("error" in ending && statusOf(ending.error)?.message, {
        en: "The error message, which must name the request and contain the server's text",
        zh: "错误消息里要写明请求的内容和服务端的响应",
      }).toBe(
        'an error on the server ("bad gateway") has prevented the request from succeeding (get pods web)',
      );
      const other = start(t, () =>
        text(502, "\u0001\u0002", "application/octet-stream", { "retry-after": "7" }),
      );
      const ended = await other.scene.call("502, of no text", () =>
        other.pods().name("web").maxRetries(0).do(),
      );
      const { message, details } =
        ("error" in ended &&
          (
            ended.error as {
              status?: { message?: string; details?: { retryAfterSeconds?: number } };
            }
          ).status) ||
        {};
      t.expect([message, details?.retryAfterSeconds], {
        en: "A 502 with the content type application/octet-stream and Retry-After: 7, after maxRetries(0): the message, and details.retryAfterSeconds",
        zh: "502，Content-Type 为 application/octet-stream，带 Retry-After: 7，maxRetries(0)：消息，以及 details.retryAfterSeconds",
      }).toEqual([
        'an error on the server ("unknown") has prevented the request from succeeding (get pods web)',
        7,
      ]);
    },
  );

  lab.test(
    "send.generic-details",
    {
      en: "An error without a Status describes the request and the response",
      zh: "没有 Status 的错误要写明请求和响应的情况",
    },
    async (t) => {
      const about = { verb: "PUT", group: "apps", resource: "deployments", name: "web" };
      const cases: [HttpResponse, serverMessage: string, retryAfterSeconds?: number][] = [
        [{ status: 502, headers: {}, body: " no upstream\n" }, "no upstream"],
        [
          text(502, "<p>down</p>", "text/html; charset=utf-8", { "retry-after": "12" }),
          "<p>down</p>",
          12,
        ],
        [json({ error: "down" }, 500), "unknown"],
        [json({ kind: "Status", status: "Success" }, 500), "unknown"],
        [text(502, "{}", "application/json; profile=text/plain"), "unknown"],
        [json({}, 207), "unknown"],
        [json({}, 199), "unknown"],
      ];
      for (const [response, serverMessage, retryAfterSeconds = 0] of cases) {
        const { status } = newGenericServerResponse({
          code: response.status,
          verb: about.verb,
          resource: { group: about.group, resource: about.resource },
          name: about.name,
          serverMessage,
          retryAfterSeconds,
          isUnexpectedResponse: true,
        });
        const actual = await t.student.result.resultOf(response, about).then(
          () => "no error",
          (error: { status?: unknown }) => error.status ?? String(error),
        );
        t.expect(actual, {
          en: `The status of the error that resultOf throws for a PUT of deployments.apps web, given ${JSON.stringify(response)}`,
          zh: `对 deployments.apps web 的 PUT 得到响应 ${JSON.stringify(response)}，resultOf 抛出的错误的 status`,
        }).toEqual(status);
      }
    },
  );
}
