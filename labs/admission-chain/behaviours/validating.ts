import type { ValidatingWebhook, ValidatingWebhookConfiguration } from "@reconcile/api";
import { deployment, rule } from "./matching";
import { addLabel, labelsOf, request, webhook } from "./requests";
import { Scene, cut, outcome, type Answer, type Server } from "./scene";
import type { Builder, Context } from "./student";

const allow: Answer = () => ({ allowed: true });

function validating(
  t: Context,
  servers: Readonly<Record<string, Answer | Server>>,
  hooks: readonly ValidatingWebhook[],
) {
  const scene = new Scene(t, servers);
  const plugin = new t.student.validating_webhook.ValidatingAdmissionWebhook(
    scene.config({ metadata: { name: "all" }, webhooks: [...hooks] }),
  );
  const attributes = request();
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
      en: "All webhooks are called at once, so the slowest one decides how long it takes",
      zh: "同时调用所有 webhook：耗时取决于最慢的那个",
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
      t.expect([ended, asked, scene.timed.filter((step) => step.endsWith("→"))], {
        en: "Webhooks that take 300, 200 and 100 ms, and one that does not match. The result of validate, and when each was called (←) and answered (→)",
        zh: "三个 webhook 分别需要 300、200、100 ms，另有一个不匹配：validate 的结果，以及各自何时收到调用（←）、何时响应（→）",
      }).toEqual([
        "allowed",
        ["0 ms: a ←", "0 ms: b ←", "0 ms: c ←"],
        ["100 ms: c →", "200 ms: b →", "300 ms: a →"],
      ]);
    },
  );

  lab.test(
    "validating.denied",
    {
      en: "One denial is enough, and the first one to arrive is the answer",
      zh: "有一个拒绝就拒绝，返回最先到达的那个",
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
      t.expect([await validate(), `${scene.sim.now} ms`], {
        en: "a denies after 300 ms, b after 100 ms, and c allows. The result of validate, and when it ended (it has to wait for all)",
        zh: "a 在 300 ms 后拒绝，b 在 100 ms 后拒绝，c 允许：validate 的结果，以及结束的时间（要等所有 webhook）",
      }).toEqual([`400: admission webhook "b.example.com" denied the request: quick no`, "300 ms"]);
    },
  );

  lab.test(
    "validating.failure",
    {
      en: "If a webhook cannot be reached, its failurePolicy decides",
      zh: "无法调用的 webhook，按它的 failurePolicy 处理",
    },
    async (t) => {
      const run = (failurePolicy: "Fail" | "Ignore", b: Answer = allow) =>
        validating(t, { b }, [webhook("nobody", { failurePolicy }), webhook("b")]).validate();
      t.expect(
        [await run("Ignore"), await run("Fail"), await run("Ignore", () => ({ allowed: false }))],
        {
          en: "A webhook that does not exist and has Ignore, with a second one that allows; the same with Fail; the same with Ignore, but the second one denies",
          zh: "一个不存在的 webhook 和一个允许的：policy 为 Ignore；为 Fail；另一个改为拒绝，policy 为 Ignore。validate 的结果",
        },
      ).toEqual([
        "allowed",
        `500: Internal error occurred: failed calling webhook "nobody.example.com": failed to call webhook: …`,
        `400: admission webhook "b.example.com" denied the request without explanation`,
      ]);
    },
  );

  lab.test(
    "validating.first-error",
    {
      en: "A failed call and a denial are both errors: the earlier one wins, and all warnings are kept",
      zh: "调用失败和拒绝都是错误：先到的为准，所有警告都保留",
    },
    async (t) => {
      const { scene, attributes, validate } = validating(
        t,
        { a: { delay: 100, answer: () => ({ allowed: false, warnings: ["from a"] }) } },
        [webhook("other", { rules: [] }), webhook("a"), webhook("nobody")],
      );
      t.expect([await validate(), `${scene.sim.now} ms`, attributes.warnings], {
        en: "The first webhook does not match, a denies with a warning after 100 ms, and the call to nobody fails at once. The result of validate, when it ended, and the warnings",
        zh: "第一个 webhook 不匹配，a 在 100 ms 后拒绝并给出警告，对 nobody 的调用立即失败。validate 的结果、结束时间和警告",
      }).toEqual([
        `500: Internal error occurred: failed calling webhook "nobody.example.com": failed to call webhook: …`,
        "100 ms",
        ["from a"],
      ]);
    },
  );

  lab.test(
    "validating.matching",
    {
      en: "Webhooks of all current configurations are called, as shouldCallHook decides",
      zh: "当前所有配置里的 webhook 都按 shouldCallHook 的决定调用",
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
        en: "After a first request, two configurations are added. Each has a webhook a: one for apps, one for extensions. The groups in the reviews for a Deployment",
        zh: "处理完第一个请求后新增了两个配置，各有一个 webhook a，分别针对 apps 和 extensions。一个 Deployment 请求发出的各个 review 里的组",
      }).toEqual(["apps", "extensions"]);
      const gone = { ...deployment, namespace: "gone" };
      t.expect(outcome(await scene.call("validate", gone, () => plugin.validate(gone))), {
        en: "The namespace does not exist, so shouldCallHook throws. That is no failed call, so Ignore does not apply. The result of validate",
        zh: "命名空间不存在，shouldCallHook 抛出异常。这不是调用失败，Ignore 不适用。validate 的结果",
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
      t.expect([await run("Fail"), await run("Ignore")], {
        en: "A validating webhook that sends a patch, with Fail and with Ignore. The result of validate, and the labels of the object",
        zh: "带 patch 的验证型 webhook，policy 为 Fail；为 Ignore：validate 的结果，以及对象的标签",
      }).toEqual([
        [
          `500: Internal error occurred: failed calling webhook "a.example.com": received invalid webhook response: validating webhook may not return response.patch`,
          "none",
        ],
        ["allowed", "none"],
      ]);
    },
  );
}
