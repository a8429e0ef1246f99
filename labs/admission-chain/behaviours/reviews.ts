import { countedClock } from "@/lib/sim";
import type { AdmissionReview, HttpRequest, HttpResponse } from "@reconcile/api";
import { expectEach } from "@/labs/world/testing/expect-each";
import { frozen, requireThis } from "@/labs/world/testing/given";
import { addLabel, pod, request, webhook } from "./requests";
import { Scene, cut, outcome, reviewed, versions } from "./scene";
import type { Builder } from "./student";

export function reviewTests(lab: Builder): void {
  lab.test(
    "call.review-optional",
    {
      en: "A review omits missing objects and subresources, but always has name, namespace and dryRun",
      zh: "review 省略不存在的对象和子资源，但始终带有 name、namespace 和 dryRun",
    },
    (t) => {
      for (const operation of ["CREATE", "DELETE"] as const) {
        const attributes = frozen(request({ operation, name: "", namespace: "" }));
        const sent = t.student.admission_review.createAdmissionReview(
          "uid-7",
          attributes,
          attributes,
          versions,
        ).request;
        t.expect(
          {
            uid: sent?.uid,
            name: sent?.name,
            namespace: sent?.namespace,
            dryRun: sent?.dryRun,
            subResource: sent?.subResource,
            requestSubResource: sent?.requestSubResource,
            object: sent?.object ?? undefined,
            oldObject: sent?.oldObject ?? undefined,
          },
          {
            en: `The ${operation} has no name, namespace or subresource. Its review should still include name, namespace and dryRun`,
            zh: `${operation} 请求没有名称、命名空间和子资源。review 里仍应带有 name、namespace 和 dryRun`,
          },
        ).toEqual({
          uid: "uid-7",
          name: "",
          namespace: "",
          dryRun: false,
          subResource: undefined,
          requestSubResource: undefined,
          object: attributes.object,
          oldObject: attributes.oldObject,
        });
      }
    },
  );

  lab.test(
    "call.review-converted",
    {
      en: "Objects are converted if the group or version differs, without modifying the request",
      zh: "webhook 要求的 API 组或版本与请求不同时，转换对象，但不修改原请求",
    },
    (t) => {
      for (const [group, version] of [
        ["", "v2"],
        ["next", "v1"],
      ] as const) {
        for (const operation of ["CREATE", "UPDATE", "DELETE"] as const) {
          const made = () =>
            request({
              operation,
              object: operation === "DELETE" ? undefined : pod({ new: "yes" }),
            });
          const attributes = made();
          const kind = { ...attributes.kind, group, version };
          const resource = { ...attributes.resource, group, version };
          const sent = t.student.admission_review.createAdmissionReview(
            "uid-1",
            frozen(attributes),
            frozen({ kind, resource }),
            requireThis(t, versions),
          ).request;
          const { object, oldObject } = made();
          expectEach(
            t,
            [sent?.object ?? undefined, sent?.oldObject ?? undefined],
            {
              en: `The ${operation} request uses version v1, but the webhook wants the group "${group}" and version ${version}. The review's object and oldObject should be converted if present`,
              zh: `${operation} 请求的版本是 v1，而 webhook 要求组 "${group}"、版本 ${version}。review 里的 object 和 oldObject 只要存在就应转换`,
            },
            ["object", "oldObject"],
          ).toEqual([object, oldObject].map((one) => one && versions.convert(one, kind)));
          t.expect(attributes, {
            en: "createAdmissionReview should not modify the attributes",
            zh: "createAdmissionReview 不应修改 attributes",
          }).toEqual(made());
        }
      }
    },
  );

  lab.test(
    "call.verify-order",
    {
      en: "verifyAdmissionResponse reports problems in the specified order",
      zh: "verifyAdmissionResponse 按规定的顺序报告问题",
    },
    (t) => {
      const { patch, patchType } = addLabel("x");
      const v1 = { apiVersion: "admission.k8s.io/v1", kind: "AdmissionReview" };
      const response = { uid: "u", allowed: true };
      const expectedType =
        "expected webhook response of admission.k8s.io/v1, Kind=AdmissionReview, got ";
      const cases: [object, start: string][] = [
        [{}, "webhook response was absent"],
        [{ response: { ...response, uid: "other" } }, 'expected response.uid="u", got "other"'],
        [{ ...v1, response: { ...response, uid: "u2" } }, 'expected response.uid="u", got "u2"'],
        [{ ...v1, response: { ...response, uid: "U" } }, 'expected response.uid="u", got "U"'],
        [{ ...v1, response: { allowed: true } }, 'expected response.uid="u", got '],
        [
          { ...v1, kind: "Status", response: { ...response, patch } },
          `${expectedType}admission.k8s.io/v1, Kind=Status`,
        ],
        [{ response }, expectedType],
        [
          { ...v1, response: { ...response, patch } },
          "validating webhook may not return response.patch",
        ],
        [
          { ...v1, response: { ...response, allowed: false, patchType } },
          "validating webhook may not return response.patchType",
        ],
      ];
      for (const [review, start] of cases) {
        let message = "no error";
        try {
          t.student.admission_review.verifyAdmissionResponse(
            "u",
            false,
            frozen(review as AdmissionReview),
          );
        } catch (error) {
          message = outcome({ error });
        }
        t.expect(start.endsWith(" ") ? message.slice(0, start.length) : message, {
          en: `A validating webhook returned ${JSON.stringify(review)} for the uid u. The error should be the first one that applies`,
          zh: `请求的 uid 是 u，验证型 webhook 返回了 ${JSON.stringify(review)}。应报告第一个适用的错误`,
        }).toBe(start);
      }
    },
  );

  lab.test(
    "call.answers",
    {
      en: "The HTTP status and the allowed field decide the result, and any response stops the timer",
      zh: "结果由 HTTP 状态码和 allowed 字段决定，任何响应都会让定时器停止",
    },
    async (t) => {
      const scene = new Scene(t);
      const timers = { running: 0 };
      const failed = `failed calling webhook "hook.example.com": failed to call webhook: …`;
      const yes = { uid: "u", allowed: true };
      const cases: [HttpResponse, string][] = [
        [reviewed(yes, 299), "allowed"],
        [reviewed(yes, 199), failed],
        [reviewed(yes, 300), failed],
        [reviewed({ ...yes, allowed: false }, 403), failed],
        [{ ...reviewed(yes), body: "null" }, failed],
        [{ ...reviewed(yes), body: "true" }, failed],
        [{ ...reviewed(yes), body: "" }, failed],
        [reviewed({ ...yes, status: { code: 403 } }), "allowed"],
        [
          { ...reviewed(yes), body: String(reviewed(yes).body).replace(',"allowed":true', "") },
          `400: admission webhook "hook.example.com" denied the request without explanation`,
        ],
      ];
      for (const [answer, expected] of cases) {
        const attributes = request();
        const config = {
          ...scene.config(),
          clock: countedClock(scene.clock, timers),
          newUID: () => "u",
          connect: () => async () => answer,
        };
        const ending = await scene.call("callWebhook", attributes, () =>
          t.student.webhook_client.callWebhook(
            webhook("hook"),
            true,
            attributes,
            attributes,
            config,
          ),
        );
        t.expect(cut(outcome(ending)), {
          en: `The webhook responded with the status ${answer.status} and the body '${String(answer.body)}'. ${expected === failed ? "A call fails unless the response is a 2xx with a JSON object" : "The request is allowed only if allowed is true, whatever the response's status field says"}`,
          zh: `webhook 返回的状态码是 ${answer.status}，响应体是 '${String(answer.body)}'。${expected === failed ? "响应不是带 JSON 对象的 2xx 时，调用失败" : "只有 allowed 为 true 才允许请求，与响应里的 status 字段无关"}`,
        }).toBe(expected);
        t.expect(timers.running, {
          en: `The webhook responded with the status ${answer.status}. Any response should stop the timer, even one that makes the call fail. Timers still running`,
          zh: `webhook 返回了状态码 ${answer.status}。收到任何响应都应停止定时器，即使调用因此失败。仍在运行的定时器数`,
        }).toBe(0);
      }
    },
  );

  lab.test(
    "call.service",
    {
      en: "Each call has its own uid, goes to the webhook's path, and resolves to the response",
      zh: "每次调用都有自己的 uid，发往 webhook 的路径，并返回响应",
    },
    async (t) => {
      const scene = new Scene(t, { hook: () => addLabel("x") });
      const hook = webhook("hook", {
        clientConfig: { service: { namespace: "mesh", name: "hook", path: "/inject" } },
      });
      for (const uid of ["uid-1", "uid-2"]) {
        const attributes = request();
        const ending = await scene.call("callWebhook", attributes, () =>
          t.student.webhook_client.callWebhook(hook, true, attributes, attributes, scene.config()),
        );
        const sent: HttpRequest | undefined = scene.requests.at(-1)?.http;
        t.expect(
          { path: sent?.url, result: "value" in ending ? ending.value : outcome(ending) },
          {
            en: `A mutating webhook is behind a Service at the path /inject, and newUID returns ${uid}. callWebhook should POST to that path and return the response`,
            zh: `变更型 webhook 通过 Service 提供，路径为 /inject，newUID 返回 ${uid}。callWebhook 应请求该路径，并返回响应`,
          },
        ).toEqual({ path: "/inject?timeout=10s", result: { uid, ...addLabel("x") } });
      }
    },
  );
}
