import { countedClock } from "@/lib/sim";
import type { AdmissionReview, HttpRequest, HttpResponse } from "@reconcile/api";
import { addLabel, pod, request, webhook } from "./requests";
import { Scene, cut, outcome, reviewed, versions } from "./scene";
import type { Builder } from "./student";

export function reviewTests(lab: Builder): void {
  lab.test(
    "call.review-optional",
    {
      en: "A review leaves out absent objects and subresources, but never name, namespace or dryRun",
      zh: "review 省略不存在的对象和子资源，但始终带有 name、namespace 和 dryRun",
    },
    (t) => {
      for (const operation of ["CREATE", "DELETE"] as const) {
        const attributes = request({ operation, name: "", namespace: "" });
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
            en: `Fields of the review for a ${operation} without a name, a namespace or a subresource`,
            zh: `${operation} 请求没有名字、命名空间和子资源，它的 review 里的字段`,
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
      en: "Each object is converted if the group or the version differs, and the request stays as it is",
      zh: "组或版本只要有一个不同就转换每个对象，请求本身保持不变",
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
            attributes,
            { kind, resource },
            versions,
          ).request;
          const { object, oldObject } = made();
          t.expect([sent?.object ?? undefined, sent?.oldObject ?? undefined], {
            en: `object and oldObject in the review of a ${operation} in v1, for a webhook that wants the group "${group}" and the version ${version}`,
            zh: `v1 的 ${operation} 请求，webhook 需要的组是 "${group}"、版本是 ${version}。review 里的 object 和 oldObject`,
          }).toEqual([object, oldObject].map((one) => one && versions.convert(one, kind)));
          t.expect(attributes, {
            en: "The attributes after createAdmissionReview. They must not change",
            zh: "调用 createAdmissionReview 之后的 attributes。它们不应改变",
          }).toEqual(made());
        }
      }
    },
  );

  lab.test(
    "call.verify-order",
    {
      en: "verifyAdmissionResponse reports the first problem in the list",
      zh: "verifyAdmissionResponse 报告列表中最靠前的问题",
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
          t.student.admission_review.verifyAdmissionResponse("u", false, review as AdmissionReview);
        } catch (error) {
          message = outcome({ error });
        }
        t.expect(start.endsWith(" ") ? message.slice(0, start.length) : message, {
          en: `The error for the answer ${JSON.stringify(review)} from a validating webhook, when the uid u is expected`,
          zh: `期望的 uid 是 u，验证型 webhook 返回 ${JSON.stringify(review)}，此时的错误`,
        }).toBe(start);
      }
    },
  );

  lab.test(
    "call.answers",
    {
      en: "The HTTP code and the field allowed decide the result, and every answer stops the timer",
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
        t.expect([cut(outcome(ending)), timers.running], {
          en: `A webhook answers with the code ${answer.status} and the body '${String(answer.body)}'. The result of callWebhook, and the number of timers still running`,
          zh: `webhook 的响应状态码为 ${answer.status}，响应体为 '${String(answer.body)}'。callWebhook 的结果，以及仍在运行的定时器数量`,
        }).toEqual([expected, 0]);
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
        t.expect([sent?.url, "value" in ending ? ending.value : outcome(ending)], {
          en: `A call to a mutating webhook behind a Service, with the path /inject. newUID returns ${uid}. The path that the server received, and the result of callWebhook`,
          zh: `调用 Service 背后的变更型 webhook，路径为 /inject，newUID 返回 ${uid}。服务器收到的路径，以及 callWebhook 的返回值`,
        }).toEqual(["/inject?timeout=10s", { uid, ...addLabel("x") }]);
      }
    },
  );
}
