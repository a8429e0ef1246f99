import type { ValidatingWebhook, ValidatingWebhookConfiguration } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { deployment, rule } from "./matching";
import { addLabel, labelsOf, pod, request, webhook } from "./requests";
import { Scene, cut, outcome, type Answer, type Server } from "./scene";
import type { Builder, Context } from "./student";

const allow: Answer = () => ({ allowed: true });

export function validating(
  t: Context,
  servers: Readonly<Record<string, Answer | Server>>,
  hooks: readonly ValidatingWebhook[],
) {
  const scene = new Scene(t, servers);
  const plugin = new t.student.validating_webhook.ValidatingAdmissionWebhook(
    scene.config({ metadata: { name: "all" }, webhooks: [...hooks] }),
  );
  const attributes = request({ object: frozen(pod()) });
  return {
    scene,
    attributes,
    validate: async () =>
      cut(outcome(await scene.call("validate", attributes, () => plugin.validate(attributes)))),
  };
}

export function validatingTests(lab: Builder): void {
  lab.test(
    "validating.parallel",
    {
      en: "Validating webhooks are called in parallel",
      zh: "并行调用验证型 webhook",
    },
    async (t) => {
      const { scene, validate } = validating(
        t,
        {
          a: { answer: allow, delay: 300 },
          b: { answer: allow, delay: 200 },
          c: { answer: allow, delay: 100 },
        },
        [webhook("a"), webhook("b"), webhook("c"), webhook("other", { rules: [] })],
      );
      const ended = await validate();
      const asked = scene.timed.filter((step) => step.endsWith("←")).sort();
      t.expect(
        {
          result: ended,
          calls: asked,
          responses: scene.timed.filter((step) => step.endsWith("→")),
        },
        {
          en: "Three matching webhooks take 300, 200 and 100 ms, and a fourth does not match. All three should be called (←) at 0 ms, before any responds (→)",
          zh: "三个匹配的 webhook 分别耗时 300、200、100 ms，另有一个不匹配。三者都应在 0 ms 收到调用（←），之后才陆续响应（→）",
        },
      ).toEqual({
        result: "allowed",
        calls: ["0 ms: a ←", "0 ms: b ←", "0 ms: c ←"],
        responses: ["100 ms: c →", "200 ms: b →", "300 ms: a →"],
      });
    },
  );

  lab.test(
    "validating.denied",
    {
      en: "Any denial rejects the request, and the first to arrive is returned",
      zh: "任何一个 webhook 拒绝，请求即被拒绝，并返回最先到达的错误",
    },
    async (t) => {
      const no = (message: string, delay: number): Server => ({
        delay,
        answer: () => ({ allowed: false, status: { message } }),
      });
      const { scene, validate } = validating(
        t,
        { a: no("slow no", 300), b: no("quick no", 100), c: allow },
        [webhook("a"), webhook("b"), webhook("c")],
      );
      t.expect(await validate(), {
        en: "Webhook a denies after 300 ms, b denies after 100 ms, and c allows. validate should throw the error that arrived first, which is b's",
        zh: "webhook a 在 300 ms 后拒绝，b 在 100 ms 后拒绝，c 允许。validate 应抛出最先到达的错误，也就是 b 的",
      }).toBe(`400: admission webhook "b.example.com" denied the request: quick no`);
      t.expect(scene.sim.now, {
        en: "Webhook b denied after 100 ms, but webhook a takes 300 ms. validate should wait for all webhooks. Time at which it ended, in ms",
        zh: "webhook b 在 100 ms 后就拒绝了，但 a 需要 300 ms。validate 应等待所有 webhook。它结束的时间（ms）",
      }).toBe(300);
    },
  );

  lab.test(
    "validating.failure",
    {
      en: "failurePolicy decides what happens when a webhook is unreachable",
      zh: "无法调用的 webhook，按它的 failurePolicy 处理",
    },
    async (t) => {
      const run = (failurePolicy: "Fail" | "Ignore", b: Answer = allow) =>
        validating(t, { b }, [webhook("nobody", { failurePolicy }), webhook("b")]).validate();
      t.expect(
        {
          Ignore: await run("Ignore"),
          Fail: await run("Fail"),
          "Ignore and another webhook denies": await run("Ignore", () => ({ allowed: false })),
        },
        {
          en: "One of two webhooks is unreachable. With Fail, the request should be rejected. With Ignore, the other webhook should decide",
          zh: "两个 webhook 中有一个无法访问。它的策略为 Fail 时应拒绝请求；为 Ignore 时应由另一个 webhook 决定",
        },
      ).toEqual({
        Ignore: "allowed",
        Fail: `500: Internal error occurred: failed calling webhook "nobody.example.com": failed to call webhook: …`,
        "Ignore and another webhook denies": `400: admission webhook "b.example.com" denied the request without explanation`,
      });
    },
  );

  lab.test(
    "validating.first-error",
    {
      en: "The earliest error wins, whether it is a failed call or a denial, and all warnings are kept",
      zh: "调用失败和拒绝都是错误：先到的为准，所有警告都保留",
    },
    async (t) => {
      const { scene, attributes, validate } = validating(
        t,
        { a: { delay: 100, answer: () => ({ allowed: false, warnings: ["from a"] }) } },
        [webhook("other", { rules: [] }), webhook("a"), webhook("nobody")],
      );
      t.expect(
        {
          result: await validate(),
          finishedAt: `${scene.sim.now} ms`,
          warnings: attributes.warnings,
        },
        {
          en: "The call to the webhook named nobody fails immediately, and webhook a denies with a warning after 100 ms. validate should wait for webhook a, keep its warning, and throw the earlier error",
          zh: "对名为 nobody 的 webhook 的调用立即失败，a 在 100 ms 后拒绝并给出警告。validate 应等待 a，保留它的警告，并抛出先到的那个错误",
        },
      ).toEqual({
        result: `500: Internal error occurred: failed calling webhook "nobody.example.com": failed to call webhook: …`,
        finishedAt: "100 ms",
        warnings: ["from a"],
      });
    },
  );

  lab.test(
    "validating.matching",
    {
      en: "Matching webhooks from all current configurations are called",
      zh: "调用当前所有配置中匹配的 webhook",
    },
    async (t) => {
      const scene = new Scene(t, { a: allow });
      let configurations: ValidatingWebhookConfiguration[] = [];
      const plugin = new t.student.validating_webhook.ValidatingAdmissionWebhook({
        ...scene.config(),
        configurations: () => configurations,
      });
      await plugin.validate(deployment);
      const namespaceSelector = { matchLabels: { team: "shop" } };
      configurations = ["apps", "extensions"].map((name) => ({
        metadata: { name },
        webhooks: [
          webhook("a", {
            rules: [rule({ apiGroups: [name] })],
            namespaceSelector,
            failurePolicy: "Ignore",
          }),
        ],
      }));
      await scene.call("validate", deployment, () => plugin.validate(deployment));
      t.expect(scene.requests.map((one) => one.request.kind.group).sort(), {
        en: "Two configurations are added after the first request. Their webhooks share a name, but one wants the group apps and the other extensions. Each should receive the Deployment in the API group it asked for",
        zh: "处理完第一个请求后新增了两个配置。它们的 webhook 同名，但分别要求 apps 组和 extensions 组。每个 webhook 收到的 Deployment 都应属于它要求的 API 组",
      }).toEqual(["apps", "extensions"]);
      const gone = { ...deployment, namespace: "gone" };
      t.expect(outcome(await scene.call("validate", gone, () => plugin.validate(gone))), {
        en: "shouldCallHook throws because the namespace does not exist. That is not a failed call, so validate should fail even with Ignore",
        zh: "命名空间不存在，shouldCallHook 抛出异常。这不是调用失败，所以即使策略为 Ignore，validate 也应失败",
      }).toBe(`404: namespaces "gone" not found`);
    },
  );

  lab.test(
    "validating.never-mutates",
    {
      en: "A patch from a validating webhook changes nothing, and counts as a failed call",
      zh: "验证型 webhook 返回 patch，不会修改对象，只算调用失败",
    },
    async (t) => {
      const run = async (failurePolicy: "Fail" | "Ignore") => {
        const { validate, attributes } = validating(t, { a: () => addLabel("a") }, [
          webhook("a", { failurePolicy }),
        ]);
        return [await validate(), labelsOf(attributes.object)];
      };
      t.expect(
        { Fail: await run("Fail"), Ignore: await run("Ignore") },
        {
          en: "A validating webhook returns a patch. That should count as a failed call, and leave the object unchanged. Result and labels for each policy",
          zh: "验证型 webhook 返回了 patch。这应算作调用失败，且对象保持不变。各策略下的结果和标签",
        },
      ).toEqual({
        Fail: [
          `500: Internal error occurred: failed calling webhook "a.example.com": received invalid webhook response: validating webhook may not return response.patch`,
          "none",
        ],
        Ignore: ["allowed", "none"],
      });
    },
  );
}
