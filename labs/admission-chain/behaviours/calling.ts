import { countedClock } from "@/lib/sim";
import type {
  AdmissionAttributes,
  AdmissionResponse,
  MutatingWebhook,
  MutatingWebhookConfiguration,
  Status,
} from "@reconcile/api";
import { addLabel, pod, request, webhook } from "./requests";
import { Scene, cut, outcome, reviewed, type Answer, type Ending, type Server } from "./scene";
import type { Builder, Context } from "./student";

const allow: Answer = () => ({ allowed: true });

/** Asks one webhook whose server is called "hook". */
function ask(
  t: Context,
  answer: Answer | Server,
  {
    hook = {},
    attributes = request(),
    mutating = false,
    crashed = false,
  }: {
    hook?: Partial<MutatingWebhook>;
    attributes?: AdmissionAttributes;
    mutating?: boolean;
    crashed?: boolean;
  } = {},
) {
  const scene = new Scene(t, { hook: answer });
  if (crashed) scene.crash("hook");
  const invocation = { kind: attributes.kind, resource: attributes.resource };
  const call = (): Promise<Ending> =>
    scene.call("callWebhook", attributes, () =>
      t.student.webhook_client.callWebhook(
        webhook("hook", hook),
        mutating,
        attributes,
        invocation,
        scene.config(),
      ),
    );
  return { scene, call, outcome: async () => cut(outcome(await call())) };
}

export function callTests(lab: Builder): void {
  lab.test(
    "call.review",
    {
      en: "A webhook receives an AdmissionReview with all the fields it needs",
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
      t.expect([came, `${http?.method} ${http?.url}`, http?.headers["content-type"]], {
        en: "The result of a call to the webhook https://hook/admit; the method and path that its server received, and the content type",
        zh: "调用 https://hook/admit 的结果；服务器收到的方法与路径、content type",
      }).toEqual(["allowed", "POST /admit?timeout=10s", "application/json"]);
      const { apiVersion, kind } = JSON.parse(http?.body ?? "{}") as {
        apiVersion?: string;
        kind?: string;
      };
      t.expect([apiVersion, kind, sent?.uid], {
        en: "apiVersion and kind of the body, and the request's uid (from newUID)",
        zh: "请求体的 apiVersion、kind，以及 request 的 uid（来自 newUID）",
      }).toEqual(["admission.k8s.io/v1", "AdmissionReview", "uid-1"]);
      t.expect({ ...sent, uid: "" } as unknown, {
        en: "The rest of the request: an UPDATE of pods/status as a dry run",
        zh: "request 的其余内容：一次对 pods/status 的 UPDATE，dry run",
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
        [
          sent?.kind.group,
          sent?.resource.version,
          sent?.requestKind?.group,
          sent?.requestResource?.version,
          versionOf(sent?.object),
          versionOf(sent?.oldObject),
        ],
        {
          en: "A Deployment in apps/v1, for a webhook that wants extensions/v1beta1: the group in kind, the version in resource, the group in requestKind, the version in requestResource, and the apiVersion of the new and the old object",
          zh: "apps/v1 的 Deployment 发给要求 extensions/v1beta1 的 webhook：kind 的组、resource 的版本、requestKind 的组、requestResource 的版本、新旧对象的 apiVersion",
        },
      ).toEqual([
        "extensions",
        "v1beta1",
        "apps",
        "v1",
        "extensions/v1beta1",
        "extensions/v1beta1",
      ]);
    },
  );

  lab.test(
    "call.denied",
    {
      en: "A denial is a StatusError with the webhook's code, and with its message after the standard text",
      zh: "拒绝转换成 StatusError：沿用 webhook 的状态码，消息前面加上固定的开头",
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
          en: `allowed: false with the status ${JSON.stringify(status ?? "none")}: code and message of the StatusError`,
          zh: `allowed: false，status 为 ${JSON.stringify(status ?? "无")}：StatusError 的状态码和消息`,
        }).toBe(expected);
      }
      const details = { causes: [{ field: "spec.containers[0].image", message: "no latest tag" }] };
      const ending = await ask(t, () => ({
        allowed: false,
        status: { message: "no latest tag", reason: "Invalid", code: 422, details },
      })).call();
      const { status } = ("error" in ending ? ending.error : {}) as { status?: Status };
      t.expect([status?.code, status?.reason, status?.details], {
        en: "code, reason and details of the StatusError. The client gets the webhook's whole status; only the message is reworded",
        zh: "StatusError 的 code、reason 和 details：webhook 的 status 全部交给客户端，只在 message 前面加上固定的开头",
      }).toEqual([422, "Invalid", details]);
    },
  );

  lab.test(
    "call.timeout",
    {
      en: "After timeoutSeconds, by default 10, a call has failed",
      zh: "超过 timeoutSeconds（默认 10）还没响应，就不再等",
    },
    async (t) => {
      const timed = async (hook: Partial<MutatingWebhook>) => {
        const { scene, call } = ask(t, allow, { hook, crashed: true });
        const message = outcome(await call());
        return [`${scene.sim.now} ms`, cut(message), message.endsWith("context deadline exceeded")];
      };
      t.expect(await timed({}), {
        en: "A server that does not answer: when the call ended, with which error, and whether the error ends in context deadline exceeded",
        zh: "服务器没有响应：调用何时以什么错误结束；是否以 context deadline exceeded 结尾",
      }).toEqual([
        "10000 ms",
        `failed calling webhook "hook.example.com": failed to call webhook: …`,
        true,
      ]);
      t.expect((await timed({ timeoutSeconds: 3 }))[0], {
        en: "The same with timeoutSeconds: 3. When the call ended",
        zh: "timeoutSeconds 为 3：何时结束",
      }).toBe("3000 ms");
      const slow = ask(t, { answer: allow, delay: 2_000 }, { hook: { timeoutSeconds: 3 } });
      t.expect([await slow.outcome(), slow.scene.requests[0]?.http.url], {
        en: "A server that takes 2 s, with timeoutSeconds: 3. The result, and the path, which tells the server its time limit",
        zh: "服务器 2 秒后响应，timeoutSeconds 为 3：调用的结果，以及请求的路径（其中注明时限）",
      }).toEqual(["allowed", "/admit?timeout=3s"]);
    },
  );

  lab.test(
    "call.timer",
    { en: "After an answer, no timer is left running", zh: "调用得到响应后，不留下定时器" },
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
        en: "Timers still running after a webhook has answered. Each keeps its request in memory until it fires, so stop it",
        zh: "webhook 响应之后仍在计时的定时器个数。每个都会让它的请求在内存里一直留到定时器到期：要停掉它",
      }).toBe(0);
    },
  );

  lab.test(
    "call.unreachable",
    {
      en: "Unless the answer has a 2xx code and a JSON object, the call has failed",
      zh: "状态码不是 2xx 或响应体不是 JSON，都算调用失败",
    },
    async (t) => {
      const failed = `failed calling webhook "hook.example.com": failed to call webhook: …`;
      const cases: [string, string, () => Promise<string>][] = [
        [
          "a host name that does not exist",
          "不存在的主机名",
          () =>
            ask(t, allow, { hook: { clientConfig: { url: "https://nobody/admit" } } }).outcome(),
        ],
        [
          "a status code of 500, although the body allows the request",
          "状态码 500，虽然响应体里写着允许",
          () => ask(t, ({ uid }) => reviewed({ uid, allowed: true }, 500)).outcome(),
        ],
        [
          "an HTML page",
          "一个 HTML 页面",
          () => ask(t, () => ({ status: 200, headers: {}, body: "<h1>It works!</h1>" })).outcome(),
        ],
      ];
      t.expect(await ask(t, ({ uid }) => reviewed({ uid, allowed: true }, 201)).outcome(), {
        en: "The result of callWebhook after an answer with code 201, which is also a 2xx",
        zh: "响应的状态码为 201（也是 2xx）时，callWebhook 的结果",
      }).toBe("allowed");
      for (const [en, zh, ended] of cases)
        t.expect(await ended(), {
          en: `The error of callWebhook for ${en}`,
          zh: `callWebhook 的错误：${zh}`,
        }).toBe(failed);
    },
  );

  lab.test(
    "call.invalid",
    {
      en: "A response must have the request's uid and version v1; from a validating webhook it must not contain a patch",
      zh: "响应必须带回同一个 uid，且为 v1；验证型 webhook 不得带 patch",
    },
    async (t) => {
      const invalid = `failed calling webhook "hook.example.com": received invalid webhook response: `;
      const { patch, patchType } = addLabel("x");
      const cases: [string, string, boolean, (uid: string) => ReturnType<Answer>, string][] = [
        [
          "no response",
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
          "a patch without its type",
          "有 patch 没有类型",
          true,
          () => ({ allowed: true, patch }),
          "webhook returned response.patch but not response.patchType",
        ],
        [
          "a type without a patch",
          "有类型没有 patch",
          true,
          () => ({ allowed: true, patchType }),
          "webhook returned response.patchType but not response.patch",
        ],
        [
          "a patch by a validating webhook",
          "验证型 webhook 带 patch",
          false,
          () => addLabel("x"),
          "validating webhook may not return response.patch",
        ],
      ];
      for (const [en, zh, mutating, answer, expected] of cases) {
        t.expect(await ask(t, ({ uid }) => answer(uid), { mutating }).outcome(), {
          en: `The error of callWebhook after a response with ${en}`,
          zh: `响应${zh}时 callWebhook 的错误`,
        }).toBe(invalid + expected);
      }
    },
  );

  lab.test(
    "call.warnings",
    {
      en: "Warnings are collected, even if the request is denied",
      zh: "警告都要收集，拒绝时的也一样",
    },
    async (t) => {
      const warned = async (response: Omit<AdmissionResponse, "uid">) => {
        const attributes = request({ warnings: ["an old one"] });
        await ask(t, () => response, { attributes }).call();
        return attributes.warnings;
      };
      t.expect(
        [
          await warned({ allowed: true, warnings: ["deprecated", "soon gone"] }),
          await warned({ allowed: false, warnings: ["told you"] }),
        ],
        {
          en: "The warnings of a request that already had one, after a webhook that allows it and one that denies it",
          zh: "请求原有一条警告。经过一个允许它的 webhook 之后、经过一个拒绝它的 webhook 之后，各有哪些警告",
        },
      ).toEqual([
        ["an old one", "deprecated", "soon gone"],
        ["an old one", "told you"],
      ]);
    },
  );

  lab.test(
    "call.dry-run",
    {
      en: "A dry run is refused without a call if the webhook may have side effects",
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
        en: "A dry run, for each value of sideEffects: the result of callWebhook, and how often the server was called",
        zh: "dry run，webhook 的 sideEffects 各不相同：callWebhook 的结果，以及调用服务器的次数",
      }).toEqual([
        "None: allowed, asked 1",
        "NoneOnDryRun: allowed, asked 1",
        `Some: 400: admission webhook "hook.example.com" does not support dry run, asked 0`,
        `Unknown: 400: admission webhook "hook.example.com" does not support dry run, asked 0`,
      ]);
      t.expect(await ask(t, allow, { hook: { sideEffects: "Some" } }).outcome(), {
        en: "The result for a webhook with side effects if the request is not a dry run",
        zh: "不是 dry run 的请求，webhook 有副作用：调用的结果",
      }).toBe("allowed");
    },
  );
}
