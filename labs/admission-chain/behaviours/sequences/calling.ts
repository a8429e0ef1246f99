import {
  deepEqual,
  type AdmissionRequest,
  type AdmissionResponse,
  type HttpRequest,
  type ValidatingWebhook,
} from "@reconcile/api";
import { sequences, type SequencePlan } from "@/labs/world/testing/sequences";
import { request, webhook } from "../requests";
import { reviewed, versions } from "../scene";
import type { Context } from "../student";
import { directConfig, resultOf } from "./direct";

const rules = {
  dryRun: {
    en: "A dry run calls the webhook only if sideEffects is None or NoneOnDryRun.",
    zh: "只有 sideEffects 为 None 或 NoneOnDryRun 时，dry run 才调用 webhook。",
  },
  url: {
    en: "The review is sent once, to the webhook's path plus ?timeout=<n>s.",
    zh: "review 只发送一次，地址是 webhook 的路径加上 ?timeout=<n>s。",
  },
  review: {
    en: "The review describes the request, with the invocation's kind and resource. Its objects are converted if the kind differs.",
    zh: "review 描述这个请求，kind 和 resource 取自 invocation。kind 不同时，其中的对象要先转换。",
  },
  timeout: {
    en: "A call fails after timeoutSeconds, and not before.",
    zh: "调用在 timeoutSeconds 之后失败，不能提前。",
  },
  failed: {
    en: "A call fails if the response is not a 2xx.",
    zh: "响应不是 2xx 时，调用失败。",
  },
  verified: {
    en: "Every response is verified, whether it allows or denies, and the first problem that applies is reported.",
    zh: "无论允许还是拒绝，每个响应都要校验，并报告第一个适用的问题。",
  },
  decision: {
    en: "Only allowed decides. A denial has the status's code, but at least 400, and its message, or else its reason.",
    zh: "结果只由 allowed 决定。拒绝时使用 status 的 code（至少为 400），以及它的 message，没有 message 时用 reason。",
  },
  warnings: {
    en: "All of a response's warnings are added, whether the request is allowed or denied.",
    zh: "无论请求被允许还是拒绝，响应里的警告都要全部加入。",
  },
  parallel: {
    en: "All matching webhooks are called in parallel, and validate waits for all of them.",
    zh: "所有匹配的 webhook 并行调用，validate 要等它们全部结束。",
  },
  firstError: {
    en: "validate throws this request's error that arrived first. A failed call with the policy Ignore is no error.",
    zh: "validate 抛出本次请求中最先到达的错误。策略为 Ignore 的调用失败不算错误。",
  },
};

const failedCall = (name: string, reason: string) => `failed calling webhook "${name}": ${reason}`;
const expectedType = "expected webhook response of admission.k8s.io/v1, Kind=AdmissionReview";

/** Stage 8: each step is one call, with a random request and response. */
export function callSequences(t: Context, plan: SequencePlan): Promise<void> {
  return sequences(t, plan, async (run) => {
    const sim = t.sim();
    while (run.next()) {
      const settings = {
        timeoutSeconds: run.pick(undefined, 1, 30),
        sideEffects: run.pick("None", "NoneOnDryRun", "NoneOnDryRun", undefined),
      };
      const path = run.pick("", "/a/b", "/admit/");
      const hook = webhook("hook", {
        ...settings,
        clientConfig: { url: `https://hook${path}` },
      } as Partial<ValidatingWebhook>);

      const asked = {
        operation: run.pick("CREATE", "UPDATE", "DELETE", "CONNECT"),
        subresource: run.pick("", "scale"),
        dryRun: run.cycle(false, true, false),
      };
      const userInfo = { username: "", uid: "7", groups: ["b", "a"], extra: { scopes: ["x"] } };
      const attributes = request({ ...asked, userInfo, warnings: ["old"] });
      const other = run.pick(undefined, { group: "old" }, { kind: "Scale" }, undefined, {
        version: "v1beta1",
      });
      const kind = other ? { ...attributes.kind, ...other } : attributes.kind;
      const resource = { ...attributes.resource, group: kind.group, version: kind.version };

      const mutating = run.chance(0.5);
      const limit = 1_000 * (settings.timeoutSeconds ?? 10);
      const delay = run.pick(0, 0, 0, 0, 0, 0, limit - 1, limit + 1);
      const code = run.pick(200, 200, 200, 200, 200, 202, 204, 404);
      const response: Partial<AdmissionResponse> = {
        allowed: run.chance(0.3),
        status: run.chance(0.8)
          ? {
              code: run.cycle(503, 0, 429, 200, 401),
              message: run.pick(undefined, "", ' $& "x".'),
              reason: run.pick(undefined, "Invalid"),
            }
          : undefined,
        warnings: run.pick(undefined, ["old", "b", "b", ""]),
        ...run.pick(
          {},
          {},
          {},
          {},
          { patch: "W10=" },
          { patchType: "JSONPatch" },
          { patch: "W10=", patchType: "JSONPatch" },
        ),
        ...(run.chance(0.08) && { uid: run.pick("uid-10", "") }),
      };
      const apiVersion = run.chance(0.12) ? "admission.k8s.io/v10" : undefined;

      run.note(["callWebhook", { path, ...settings, mutating, ...asked, invocation: other }]);
      run.noteValue("response", { delayMs: delay, httpStatus: code, apiVersion, ...response });

      const sent: { review: AdmissionRequest; http: HttpRequest }[] = [];
      const config = directConfig(sim, [], async (_host, review, http) => {
        sent.push({ review, http });
        if (delay > 0) await sim.clock.sleep(delay);
        return reviewed({ uid: review.uid, ...response } as AdmissionResponse, code, apiVersion);
      });

      const start = sim.now;
      const actual = await resultOf(
        sim,
        t.student.webhook_client.callWebhook(
          hook,
          mutating,
          attributes,
          { kind, resource },
          config,
        ),
      );

      if (asked.dryRun && settings.sideEffects === undefined) {
        run.check(
          rules.dryRun,
          "callWebhook()",
          { result: actual, calls: sent.length },
          { result: `400: admission webhook "${hook.name}" does not support dry run`, calls: 0 },
        );
        continue;
      }
      run.check(
        asked.dryRun && sent.length === 0 ? rules.dryRun : rules.url,
        { en: "the requests", zh: "发出的请求" },
        sent.map(({ http }) => http.url),
        [`${path || "/"}?timeout=${limit / 1_000}s`],
      );

      const { review } = sent[0]!;
      const [object, oldObject] = [attributes.object, attributes.oldObject].map((one) =>
        one && other ? versions.convert(one, kind) : one,
      );
      const sub = asked.subresource || undefined;

      const fields = {
        kind,
        resource,
        requestKind: attributes.kind,
        requestResource: attributes.resource,
        subResource: sub,
        requestSubResource: sub,
        operation: asked.operation,
        dryRun: asked.dryRun,
        userInfo,
        object,
        oldObject,
      };
      for (const [field, expected] of Object.entries(fields)) {
        const found: unknown = review[field as keyof AdmissionRequest] ?? undefined;
        if (JSON.stringify(found) !== JSON.stringify(expected) && !deepEqual(found, expected))
          run.fail(rules.review, `request.${field}`, { expected, actual: found });
      }

      run.check(
        rules.timeout,
        { en: "the call's duration, in ms", zh: "调用持续的时间（ms）" },
        sim.now - start,
        Math.min(delay, limit),
      );

      if (delay > limit || code === 404) {
        run.check(
          delay > limit ? rules.timeout : rules.failed,
          "callWebhook()",
          actual,
          failedCall(hook.name, "failed to call webhook: …"),
        );
        continue;
      }

      const { uid, patch, patchType, allowed, status, warnings = [] } = response;
      const problem = [
        uid !== undefined && `expected response.uid="${review.uid}", got "${uid}"`,
        apiVersion && `${expectedType}, got ${apiVersion}, Kind=AdmissionReview`,
        !mutating &&
          (patch ?? patchType) &&
          `validating webhook may not return response.${patch ? "patch" : "patchType"}`,
        patch && !patchType && "webhook returned response.patch but not response.patchType",
        patchType && !patch && "webhook returned response.patchType but not response.patch",
      ].find(Boolean);
      if (problem) {
        run.check(
          rules.verified,
          "callWebhook()",
          actual,
          failedCall(hook.name, `received invalid webhook response: ${problem}`),
        );
        continue;
      }

      const why = status?.message || status?.reason;
      const denial = `${Math.max(400, status?.code ?? 0)}: admission webhook "${hook.name}" denied the request${why ? `: ${why}` : " without explanation"}`;
      run.check(rules.decision, "callWebhook()", actual, allowed ? "allowed" : denial);
      run.check(rules.warnings, "attributes.warnings", attributes.warnings, ["old", ...warnings]);
    }
  });
}

/** Stage 10: each step adds a webhook. Then a request is validated, and two that no webhook matches. */
export function validatingSequences(t: Context, plan: SequencePlan): Promise<void> {
  return sequences(t, plan, async (run) => {
    const sim = t.sim();
    const unused = [1, 9, 10, 11, 100, 900];
    const hooks: {
      delay: number;
      does: string;
      failurePolicy?: "Fail" | "Ignore";
      sideEffects: "None" | "Some";
    }[] = [];
    const dryRun = run.chance(0.3);

    while (run.next()) {
      const [delay = 0] = unused.splice(run.random.int(0, unused.length - 1), 1);
      const mayRefuse = hooks.every(({ sideEffects }) => sideEffects === "None");
      hooks.push({
        delay,
        does: run.pick("allow", "deny", "deny", "fail", "fail"),
        failurePolicy: run.pick(undefined, "Fail", "Ignore"),
        sideEffects: mayRefuse && run.chance(0.2) ? "Some" : "None",
      });
      const { does, failurePolicy, sideEffects } = hooks.at(-1)!;
      const response = does === "fail" ? { httpStatus: 503 } : { allowed: does === "allow" };
      run.noteValue(`webhooks[${hooks.length - 1}]`, {
        name: `h${hooks.length - 1}.example.com`,
        failurePolicy,
        sideEffects,
        delayMs: delay,
        response,
      });
    }
    run.note(["validate", { dryRun }]);

    const start = sim.now;
    const called: string[] = [];
    const webhooks = hooks.map(({ failurePolicy, sideEffects }, i) =>
      webhook(`h${i}`, { failurePolicy, sideEffects }),
    );
    const config = directConfig(
      sim,
      [{ metadata: { name: "all" }, webhooks }],
      async (host, { uid }) => {
        const { delay, does } = hooks[Number(host.slice(1))]!;
        called.push(`${host} at ${sim.now - start} ms`);
        await sim.clock.sleep(delay);
        return reviewed(
          { uid, allowed: does !== "deny", status: { code: 400 + Number(host.slice(1)) } },
          does === "fail" ? 503 : 200,
        );
      },
    );

    const plugin = new t.student.validating_webhook.ValidatingAdmissionWebhook(config);

    const first = plugin.validate(request({ dryRun }));
    const resource = { group: "", version: "v1", resource: "secrets" };
    const validateSecret = () =>
      plugin.validate(request({ resource })).then(
        () => "allowed",
        () => "rejected",
      );
    const during = validateSecret();
    const actual = await resultOf(sim, first);

    const endings = hooks.map(({ delay, does, failurePolicy, sideEffects }, i) => {
      const name = `h${i}.example.com`;
      if (dryRun && sideEffects === "Some")
        return { at: 0, error: `400: admission webhook "${name}" does not support dry run` };
      if (does === "deny") {
        return {
          at: delay,
          error: `${400 + i}: admission webhook "${name}" denied the request without explanation`,
        };
      }
      const isError = does === "fail" && failurePolicy !== "Ignore";
      return {
        at: delay,
        error:
          isError &&
          `500: Internal error occurred: ${failedCall(name, "failed to call webhook: …")}`,
      };
    });

    run.check(
      rules.parallel,
      {
        en: "the calls, and the ms until validate ended",
        zh: "各次调用，以及 validate 结束时经过的 ms",
      },
      [...called.sort(), sim.now - start],
      [
        ...endings.flatMap(({ at }, i) => (at > 0 ? [`h${i} at 0 ms`] : [])),
        Math.max(0, ...endings.map(({ at }) => at)),
      ],
    );

    run.check(
      rules.firstError,
      "validate()",
      actual,
      endings.sort((a, b) => a.at - b.at).find(({ error }) => error)?.error || "allowed",
    );
    run.check(
      rules.firstError,
      {
        en: "a concurrent and a later request, which no webhook matches",
        zh: "同时进行的请求和之后的请求，它们都不匹配任何 webhook",
      },
      [await during, await validateSecret()],
      ["allowed", "allowed"],
    );
  });
}
