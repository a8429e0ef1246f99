import { newGenericServerResponse, type HttpResponse } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { pod, start, text } from "./requests";
import { json, shown, statusOf } from "./scene";
import type { Builder } from "./student";

export function sendTests(lab: Builder): void {
  lab.test(
    "send.object",
    {
      en: "do() sends the method, path, headers and body, and resolves to the response's object",
      zh: "do() 发送方法、路径、请求头和请求体，返回响应中的对象",
    },
    async (t) => {
      const { scene, pods } = start(t, () => json(pod, 201));
      const ending = await scene.call("create the pod web", () => pods("post").body(pod).do());
      t.expect(shown(ending), {
        en: "do() should resolve to the object that the server returned",
        zh: "do() 应返回服务端响应里的对象",
      }).toEqual(pod);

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
          en: "A Status with the status Success is not an error, so do() should resolve to it",
          zh: "status 为 Success 的 Status 不是错误，do() 应返回它",
        },
      ).toEqual(success);

      const { method, url, headers, body } = scene.requests[0] ?? {
        method: "",
        url: "",
        headers: {} as Record<string, string>,
      };
      t.expect(
        {
          request: `${method} ${url}`,
          accept: headers.accept,
          contentType: headers["content-type"],
          body,
        },
        {
          en: "The server should receive the request's method, path, headers and JSON body",
          zh: "服务端应收到正确的方法、路径、请求头和 JSON 请求体",
        },
      ).toEqual({
        request: "POST /api/v1/namespaces/default/pods",
        accept: "application/json, */*",
        contentType: "application/json",
        body: JSON.stringify(pod),
      });

      for (const [code, body] of [
        [206, pod],
        [200, { kind: "Backup", status: "Failure" }],
        [200, null],
      ] as const) {
        const one = start(t, () => json(body, code));
        t.expect(shown(await one.scene.call(`the server answers ${code}`, () => one.pods().do())), {
          en: `For a ${code} with the body ${JSON.stringify(body)}, do() should resolve to that body`,
          zh: `状态码为 ${code}、响应体为 ${JSON.stringify(body)} 时，do() 应返回该响应体`,
        }).toEqual(body);
      }
    },
  );

  lab.test(
    "send.status-error",
    {
      en: "A Status that reports a failure becomes a StatusError with the server's reason",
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
        en: "The HTTP status is 200, but the body is a failure Status. do() should reject with that Status",
        zh: "HTTP 状态码是 200，但响应体是表示失败的 Status。do() 应按响应体报错",
      }).toBe("Expired (410)");
      t.expect(shown(ending), {
        en: "The error should take its reason from the body, because a 410 can mean either Gone or Expired",
        zh: "错误的 reason 应取自响应体，因为 410 可能是 Gone，也可能是 Expired",
      }).toBe("Expired (410)");
    },
  );

  lab.test(
    "send.generic-error",
    {
      en: "Without a Status in the body, the HTTP status determines the reason",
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
          en: `The error has the wrong reason or code for this response: ${what}`,
          zh: `错误的 reason 或状态码不对。响应是 ${what}`,
        }).toBe(expected);
      }

      const { scene: away, pods: awayPods } = start(t, () => text(302, "see the login page"));
      t.expect("error" in (await away.call("302", () => awayPods().do())), {
        en: "A proxy responds with a 302 to its login page. Only 200 to 206 mean success, so do() should reject",
        zh: "代理返回了跳转到登录页的 302。只有 200 到 206 算成功，所以 do() 应报错",
      }).toBe(true);

      const { scene, pods } = start(t, () => text(502, "bad gateway\n"));
      const ending = await scene.call("502", () => pods().name("web").do());
      t.expect("error" in ending && statusOf(ending.error)?.message, {
        en: "The error message should describe the request and include the server's text",
        zh: "错误消息应说明是哪个请求，并包含服务端返回的文本",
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
      t.expect(
        { message, retryAfterSeconds: details?.retryAfterSeconds },
        {
          en: 'A 502 has a binary content type and Retry-After: 7. The error should show the body as "unknown" and include retryAfterSeconds',
          zh: '502 的内容类型是二进制，带有 Retry-After: 7。错误消息里的响应体应写成 "unknown"，并带上 retryAfterSeconds',
        },
      ).toEqual({
        message:
          'an error on the server ("unknown") has prevented the request from succeeding (get pods web)',
        retryAfterSeconds: 7,
      });
    },
  );

  lab.test(
    "send.generic-details",
    {
      en: "An error without a Status describes the request and the response",
      zh: "响应里没有 Status 时，生成的错误要写明请求和响应的信息",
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
        const actual = await t.student.result.resultOf(frozen(response), about).then(
          () => "no error",
          (error: { status?: unknown }) => error.status ?? String(error),
        );
        t.expect(actual, {
          en: `A PUT of deployments.apps web gets the response ${JSON.stringify(response)}. resultOf threw an error with the wrong status`,
          zh: `对 deployments.apps web 的 PUT 得到响应 ${JSON.stringify(response)}。resultOf 抛出的错误里，status 不对`,
        }).toEqual(status);
      }
    },
  );
}
