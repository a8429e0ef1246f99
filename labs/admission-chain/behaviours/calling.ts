import { countedClock } from "@/lib/sim";
import type {
  AdmissionResponse,
  MutatingWebhook,
  MutatingWebhookConfiguration,
  Status,
} from "@reconcile/api";
import { ask } from "./calling-scene";
import { addLabel, pod, request, webhook } from "./requests";
import { Scene, cut, outcome, reviewed, type Answer } from "./scene";
import type { Builder } from "./student";

const allow: Answer = () => ({ allowed: true });

export function callTests(lab: Builder): void {
  lab.test(
    "call.review",
    {
      en: "A webhook receives a complete AdmissionReview",
      zh: "发给 webhook 的 AdmissionReview 内容完整",
    },
    async (t) => {
      const attributes = request({
        operation: "UPDATE",
        subresource: "status",
        dryRun: true,
        object: pod({ new: "yes" }),
      });
      const { scene, outcome: ended } = ask(t, allow, { attributes });
      const came = await ended();

      const [{ http, request: sent } = { http: undefined, request: undefined }] = scene.requests;
      t.expect(
        {
          result: came,
          request: `${http?.method} ${http?.url}`,
          contentType: http?.headers["content-type"],
        },
        {
          en: "Calling the webhook https://hook/admit should send a JSON POST to its path, with the timeout in the query",
          zh: "调用 https://hook/admit 时，应向该路径 POST 一份 JSON，并在查询参数里带上超时时间",
        },
      ).toEqual({
        result: "allowed",
        request: "POST /admit?timeout=10s",
        contentType: "application/json",
      });

      const { apiVersion, kind } = JSON.parse(http?.body ?? "{}") as {
        apiVersion?: string;
        kind?: string;
      };
      t.expect(
        { apiVersion, kind, uid: sent?.uid },
        {
          en: "The body should be a v1 AdmissionReview whose request.uid comes from newUID",
          zh: "请求体应是 v1 的 AdmissionReview，request.uid 应来自 newUID",
        },
      ).toEqual({ apiVersion: "admission.k8s.io/v1", kind: "AdmissionReview", uid: "uid-1" });

      t.expect({ ...sent, uid: "" } as unknown, {
        en: "The review should describe the request, which is a dry-run UPDATE of pods/status",
        zh: "review 应完整描述这个请求：对 pods/status 的 UPDATE，且是 dry run",
      }).toEqual({
        uid: "",
        kind: attributes.kind,
        resource: attributes.resource,
        subResource: "status",
        requestKind: attributes.kind,
        requestResource: attributes.resource,
        requestSubResource: "status",
        name: "web",
        namespace: "shop",
        operation: "UPDATE",
        userInfo: attributes.userInfo,
        dryRun: true,
        object: pod({ new: "yes" }),
        oldObject: pod(),
      });
    },
  );

  lab.test(
    "call.equivalent",
    {
      en: "The webhook gets the object in the version it asked for",
      zh: "对象以 webhook 要求的版本发送",
    },
    async (t) => {
      const kind = { group: "apps", version: "v1", kind: "Deployment" };
      const resource = { group: "apps", version: "v1", resource: "deployments" };
      const attributes = request({
        kind,
        resource,
        operation: "UPDATE",
        object: { apiVersion: "apps/v1", kind: "Deployment", metadata: { name: "web" } },
        oldObject: { apiVersion: "apps/v1", kind: "Deployment", metadata: { name: "web" } },
      });
      const old = {
        kind: { ...kind, group: "extensions", version: "v1beta1" },
        resource: { ...resource, group: "extensions", version: "v1beta1" },
      };
      const scene = new Scene(t, { hook: allow });
      await scene.call("callWebhook", attributes, () =>
        t.student.webhook_client.callWebhook(
          webhook("hook"),
          false,
          attributes,
          old,
          scene.config(),
        ),
      );
      const sent = scene.requests[0]?.request;
      const versionOf = (one: unknown) => (one as { apiVersion?: string } | undefined)?.apiVersion;
      t.expect(
        {
          "kind.group": sent?.kind.group,
          "resource.version": sent?.resource.version,
          "requestKind.group": sent?.requestKind?.group,
          "requestResource.version": sent?.requestResource?.version,
          "object.apiVersion": versionOf(sent?.object),
          "oldObject.apiVersion": versionOf(sent?.oldObject),
        },
        {
          en: "The request is for an apps/v1 Deployment, and the webhook wants extensions/v1beta1. Only requestKind and requestResource should keep the original version",
          zh: "请求针对 apps/v1 的 Deployment，而 webhook 要求 extensions/v1beta1。只有 requestKind 和 requestResource 应保留原来的版本",
        },
      ).toEqual({
        "kind.group": "extensions",
        "resource.version": "v1beta1",
        "requestKind.group": "apps",
        "requestResource.version": "v1",
        "object.apiVersion": "extensions/v1beta1",
        "oldObject.apiVersion": "extensions/v1beta1",
      });
    },
  );

  lab.test(
    "call.denied",
    {
      en: "A denial becomes a StatusError with the webhook's code and message",
      zh: "拒绝会转换成 StatusError，带上 webhook 的状态码和消息",
    },
    async (t) => {
      const denied = (status?: Status) =>
        ask(t, () => ({ allowed: false, ...(status === undefined ? {} : { status }) })).outcome();
      const cases: [Status | undefined, string][] = [
        [
          { message: "no latest tag", code: 403 },
          `403: admission webhook "hook.example.com" denied the request: no latest tag`,
        ],
        [
          { reason: "Forbidden" },
          `400: admission webhook "hook.example.com" denied the request: Forbidden`,
        ],
        [
          { message: "broken", reason: "InternalError", code: 500 },
          `500: admission webhook "hook.example.com" denied the request: broken`,
        ],
        [
          { message: "", reason: "Forbidden", code: 399 },
          `400: admission webhook "hook.example.com" denied the request: Forbidden`,
        ],
        [
          { code: 200 },
          `400: admission webhook "hook.example.com" denied the request without explanation`,
        ],
        [
          undefined,
          `400: admission webhook "hook.example.com" denied the request without explanation`,
        ],
      ];
      for (const [status, expected] of cases) {
        t.expect(await denied(status), {
          en: `The webhook returned allowed: false with the status ${JSON.stringify(status ?? "none")}. The StatusError has the wrong code or message`,
          zh: `webhook 返回 allowed: false，status 为 ${JSON.stringify(status ?? "无")}。StatusError 的状态码或消息不对`,
        }).toBe(expected);
      }
      const details = { causes: [{ field: "spec.containers[0].image", message: "no latest tag" }] };
      const ending = await ask(t, () => ({
        allowed: false,
        status: { message: "no latest tag", reason: "Invalid", code: 422, details },
      })).call();
      const { status } = ("error" in ending ? ending.error : {}) as { status?: Status };
      t.expect(
        { code: status?.code, reason: status?.reason, details: status?.details },
        {
          en: "The StatusError should keep the webhook's code, reason and details. Only the message changes",
          zh: "StatusError 应保留 webhook 给出的 code、reason 和 details，只改写 message",
        },
      ).toEqual({ code: 422, reason: "Invalid", details });
    },
  );

  lab.test(
    "call.timeout",
    {
      en: "A call fails after timeoutSeconds, which defaults to 10",
      zh: "超过 timeoutSeconds（默认 10）没有响应，调用即失败",
    },
    async (t) => {
      const timed = async (hook: Partial<MutatingWebhook>) => {
        const { scene, call } = ask(t, allow, { hook, crashed: true });
        const message = outcome(await call());
        return [`${scene.sim.now} ms`, cut(message), message.endsWith("context deadline exceeded")];
      };
      const [time, result, namesDeadline] = await timed({});
      t.expect(time, {
        en: "The webhook never responds, and has no timeoutSeconds. The call should end after the default of 10 s",
        zh: "webhook 始终没有响应，也没有设置 timeoutSeconds。调用应在默认的 10 s 之后结束",
      }).toBe("10000 ms");
      t.expect(result, {
        en: "A timeout is a failed call, so it should throw a CallingWebhookError",
        zh: "超时属于调用失败，应抛出 CallingWebhookError",
      }).toBe(`failed calling webhook "hook.example.com": failed to call webhook: …`);
      t.expect(namesDeadline, {
        en: 'The error of a timeout should end in "context deadline exceeded". Whether it does',
        zh: '超时的错误信息应以 "context deadline exceeded" 结尾。是否如此',
      }).toBe(true);
      t.expect((await timed({ timeoutSeconds: 3 }))[0], {
        en: "With timeoutSeconds: 3, a call to a webhook that never responds should fail after 3 s",
        zh: "timeoutSeconds 为 3 且 webhook 不响应时，调用应在 3 秒后失败",
      }).toBe("3000 ms");
      const slow = ask(t, { answer: allow, delay: 2_000 }, { hook: { timeoutSeconds: 3 } });
      t.expect(
        { result: await slow.outcome(), path: slow.scene.requests[0]?.http.url },
        {
          en: "With timeoutSeconds: 3, a webhook that takes 2 s should succeed, and the query should include the timeout",
          zh: "timeoutSeconds 为 3 时，耗时 2 秒的调用应成功，且查询参数里应带有超时时间",
        },
      ).toEqual({ result: "allowed", path: "/admit?timeout=3s" });
    },
  );

  lab.test(
    "call.timer",
    { en: "The timer is stopped once the webhook responds", zh: "调用得到响应后，不留下定时器" },
    async (t) => {
      const scene = new Scene(t, { hook: allow });
      const timers = { running: 0 };
      const attributes = request();
      const config = {
        ...scene.config<MutatingWebhookConfiguration>(),
        clock: countedClock(scene.clock, timers),
      };
      await scene.call("callWebhook", attributes, () =>
        t.student.webhook_client.callWebhook(
          webhook("hook"),
          false,
          attributes,
          { kind: attributes.kind, resource: attributes.resource },
          config,
        ),
      );
      t.expect(timers.running, {
        en: "The webhook has responded, so the timer should be stopped. Otherwise it keeps the request in memory until it fires. Timers still running",
        zh: "webhook 已经响应，应停止定时器，否则请求会在内存里一直留到定时器到期。仍在运行的定时器个数",
      }).toBe(0);
    },
  );

  lab.test(
    "call.unreachable",
    {
      en: "A call fails unless the response is a 2xx with a JSON object",
      zh: "状态码不是 2xx 或响应体不是 JSON 对象，都算调用失败",
    },
    async (t) => {
      const failed = `failed calling webhook "hook.example.com": failed to call webhook: …`;
      const cases: [string, string, () => Promise<string>][] = [
        [
          "a host name that does not exist",
          "主机名不存在",
          () =>
            ask(t, allow, { hook: { clientConfig: { url: "https://nobody/admit" } } }).outcome(),
        ],
        [
          "a status code of 500, although the body allows the request",
          "响应体表示允许，但状态码为 500 ",
          () => ask(t, ({ uid }) => reviewed({ uid, allowed: true }, 500)).outcome(),
        ],
        [
          "an HTML page",
          "响应体是 HTML 页面",
          () => ask(t, () => ({ status: 200, headers: {}, body: "<h1>It works!</h1>" })).outcome(),
        ],
      ];
      t.expect(await ask(t, ({ uid }) => reviewed({ uid, allowed: true }, 201)).outcome(), {
        en: "A response with the status 201 should be accepted, like any other 2xx",
        zh: "状态码 201 也属于 2xx，应被接受",
      }).toBe("allowed");
      for (const [en, zh, ended] of cases) {
        t.expect(await ended(), {
          en: `callWebhook should report a failed call for ${en}`,
          zh: `${zh}时，callWebhook 应报告调用失败`,
        }).toBe(failed);
      }
    },
  );

  lab.test(
    "call.invalid",
    {
      en: "A response must be a v1 AdmissionReview with the request's uid, and only mutating webhooks may return a patch",
      zh: "响应必须是 v1 的 AdmissionReview，且 uid 与请求一致；验证型 webhook 不得返回 patch",
    },
    async (t) => {
      const invalid = `failed calling webhook "hook.example.com": received invalid webhook response: `;
      const { patch, patchType } = addLabel("x");

      const cases: [string, string, boolean, (uid: string) => ReturnType<Answer>, string][] = [
        [
          "no response field",
          "没有 response",
          true,
          () => reviewed(undefined),
          "webhook response was absent",
        ],
        [
          "the uid 1234",
          "uid 为 1234",
          true,
          () => reviewed({ uid: "1234", allowed: true }),
          `expected response.uid="uid-1", got "1234"`,
        ],
        [
          "the version v1beta1",
          "版本为 v1beta1",
          true,
          (uid) => reviewed({ uid, allowed: true }, 200, "admission.k8s.io/v1beta1"),
          "expected webhook response of admission.k8s.io/v1, Kind=AdmissionReview, got admission.k8s.io/v1beta1, Kind=AdmissionReview",
        ],
        [
          "a patch but no patchType",
          "有 patch 而没有 patchType",
          true,
          () => ({ allowed: true, patch }),
          "webhook returned response.patch but not response.patchType",
        ],
        [
          "a patchType but no patch",
          "有 patchType 而没有 patch",
          true,
          () => ({ allowed: true, patchType }),
          "webhook returned response.patchType but not response.patch",
        ],
        [
          "a patch from a validating webhook",
          "来自验证型 webhook 却带有 patch",
          false,
          () => addLabel("x"),
          "validating webhook may not return response.patch",
        ],
      ];

      for (const [en, zh, mutating, answer, expected] of cases) {
        t.expect(await ask(t, ({ uid }) => answer(uid), { mutating }).outcome(), {
          en: `callWebhook should reject a response with ${en}`,
          zh: `响应${zh}时，callWebhook 应报告响应无效`,
        }).toBe(invalid + expected);
      }
    },
  );

  lab.test(
    "call.warnings",
    {
      en: "Warnings are collected, even if the request is denied",
      zh: "即使请求被拒绝，也要收集警告",
    },
    async (t) => {
      const warned = async (response: Omit<AdmissionResponse, "uid">) => {
        const attributes = request({ warnings: ["an old one"] });
        await ask(t, () => response, { attributes }).call();
        return attributes.warnings;
      };
      t.expect(
        {
          allowed: await warned({ allowed: true, warnings: ["deprecated", "soon gone"] }),
          denied: await warned({ allowed: false, warnings: ["told you"] }),
        },
        {
          en: "The request already had one warning. The webhook's warnings should be appended, whether it allows or denies the request",
          zh: "请求原有一条警告。无论 webhook 允许还是拒绝，它的警告都应追加在后面",
        },
      ).toEqual({
        allowed: ["an old one", "deprecated", "soon gone"],
        denied: ["an old one", "told you"],
      });
    },
  );

  lab.test(
    "call.dry-run",
    {
      en: "A dry run is rejected without calling a webhook that may have side effects",
      zh: "遇到 dry run，如果 webhook 可能有副作用，就不调用它，直接拒绝",
    },
    async (t) => {
      const table: string[] = [];
      for (const sideEffects of ["None", "NoneOnDryRun", "Some", "Unknown"] as const) {
        const { scene, outcome: ended } = ask(t, allow, {
          hook: { sideEffects },
          attributes: request({ dryRun: true }),
        });
        table.push(`${sideEffects}: ${await ended()}, asked ${scene.requests.length}`);
      }
      t.expect(table, {
        en: "For a dry run, the webhook should be called only if sideEffects is None or NoneOnDryRun. Result and number of calls for each value",
        zh: "dry run 时，只有 sideEffects 为 None 或 NoneOnDryRun 才应调用 webhook。各取值下的结果和调用次数",
      }).toEqual([
        "None: allowed, asked 1",
        "NoneOnDryRun: allowed, asked 1",
        `Some: 400: admission webhook "hook.example.com" does not support dry run, asked 0`,
        `Unknown: 400: admission webhook "hook.example.com" does not support dry run, asked 0`,
      ]);
      t.expect(await ask(t, allow, { hook: { sideEffects: "Some" } }).outcome(), {
        en: "If the request is not a dry run, a webhook with side effects should be called normally",
        zh: "请求不是 dry run 时，有副作用的 webhook 应正常调用",
      }).toBe("allowed");
    },
  );
}
