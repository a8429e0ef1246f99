import type {
  AdmissionPlugin,
  MutatingWebhook,
  MutatingWebhookConfiguration,
} from "@reconcile/api";
import { asked, labels, mutating, plugin } from "./mutating-scene";
import { addLabel, labelsOf, request, webhook } from "./requests";
import { Scene, type Answer } from "./scene";
import type { Builder, Context } from "./student";

const again = { reinvocationPolicy: "IfNeeded" } as const;
const allow: Answer = () => ({ allowed: true });

/** The servers that one request reaches, in order. a and b add a label, quiet changes nothing, and broken answers 503. */
async function calls(
  t: Context,
  hooks: MutatingWebhook[],
  plugins?: Parameters<typeof mutating>[3],
): Promise<string> {
  const all: Record<string, Answer> = {
    a: labels("a"),
    b: labels("b"),
    quiet: allow,
    broken: () => ({ status: 503, headers: {}, body: "" }),
  };
  const used = Object.entries(all).filter(([name]) =>
    hooks.some(({ clientConfig }) => clientConfig.url === `https://${name}/admit`),
  );
  const { scene, admit } = mutating(t, Object.fromEntries(used), hooks, plugins);
  await admit(request());
  return asked(scene).join(" ");
}

export function roundTests(lab: Builder): void {
  lab.test(
    "mutating.denied",
    {
      en: "A denial ends the request immediately, even with Ignore",
      zh: "即使策略是 Ignore，拒绝也会立即终止请求",
    },
    async (t) => {
      const { scene, admit } = mutating(
        t,
        { a: () => ({ ...addLabel("a"), allowed: false }), b: allow },
        [webhook("a", { failurePolicy: "Ignore" }), webhook("b")],
      );
      t.expect(
        { result: await admit(request()), called: asked(scene) },
        {
          en: "Webhook a denies the request. Even though its policy is Ignore, admit should fail without calling b",
          zh: "a 拒绝了请求。虽然它的策略是 Ignore，admit 仍应失败，不再调用 b",
        },
      ).toEqual({
        result: `400: admission webhook "a.example.com" denied the request without explanation`,
        called: ["a"],
      });
    },
  );

  lab.test(
    "mutating.who-is-marked",
    {
      en: "A webhook is called again only if it was called before the change and still matches",
      zh: "只有在变更之前被调用过、且仍然匹配的 webhook 才会被再次调用",
    },
    async (t) => {
      const first = { ...again, name: "0.example.com" };
      const cases: [string, string, MutatingWebhook[], string][] = [
        [
          "the call to a webhook named broken (IfNeeded, Ignore) fails",
          "broken（IfNeeded、Ignore）调用失败",
          [webhook("broken", { ...first, failurePolicy: "Ignore" })],
          "broken b broken",
        ],
        [
          "webhook a (IfNeeded) is skipped because the object lacks the label b, which its objectSelector requires",
          "a（IfNeeded）的 objectSelector 要求对象带有标签 b，所以起初不匹配",
          [webhook("a", { ...first, objectSelector: { matchLabels: { b: "yes" } } })],
          "b",
        ],
        [
          "webhook a (IfNeeded), which matches only objects without the label b, is called",
          "a（IfNeeded）选择没有标签 b 的对象",
          [
            webhook("a", {
              ...first,
              objectSelector: { matchExpressions: [{ key: "b", operator: "DoesNotExist" }] },
            }),
          ],
          "a b",
        ],
        [
          "the webhooks a (Never) and quiet (IfNeeded) are called",
          "先调用 a（Never）和 quiet（IfNeeded）",
          [
            webhook("a", { ...first, reinvocationPolicy: "Never" }),
            webhook("quiet", { ...again, name: "1.example.com" }),
          ],
          "a quiet b quiet",
        ],
        [
          "a webhook (IfNeeded) in another configuration is called. It has the same name as webhook b, but is listed below as quiet",
          "先调用另一个配置里与 b 同名的 webhook（IfNeeded，下面显示为 quiet）",
          [webhook("quiet", { ...again, name: "b.example.com" })],
          "quiet b quiet",
        ],
      ];
      for (const [en, zh, before, expected] of cases) {
        t.expect(await calls(t, [...before, webhook("b")]), {
          en: `First, ${en}. Then webhook b, which has no reinvocationPolicy, adds a label. The wrong webhooks were called`,
          zh: `${zh}。随后，没有 reinvocationPolicy 的 b 添加了标签。调用的 webhook 与预期不符`,
        }).toBe(expected);
      }
    },
  );

  lab.test(
    "mutating.plugin-changes",
    {
      en: "Only actual changes trigger more calls, including a plugin's in-place changes",
      zh: "只有真正的变更才会引发更多调用，插件的原地修改也算变更",
    },
    async (t) => {
      const inPlace = (): AdmissionPlugin => ({
        name: "p",
        handles: () => true,
        async admit({ object, reinvocation }) {
          if (reinvocation?.isReinvoke) Object.assign(object?.metadata?.labels ?? {}, { p: "yes" });
        },
      });
      t.expect(await calls(t, [webhook("a", again)], { before: [inPlace] }), {
        en: "Webhook a (IfNeeded) adds a label. In the second round, an earlier plugin modifies the labels in place, so webhook a should be called again. Order of calls",
        zh: "a（IfNeeded）添加了一个标签。第二轮中，排在它前面的插件原地修改了标签，所以应再次调用 a。调用顺序",
      }).toBe("a a");
      t.expect(await calls(t, [webhook("a", again)], { after: [plugin("p")] }), {
        en: "Webhook a (IfNeeded) adds a label, and then plugin p adds another, so both should run again. Order of calls",
        zh: "a（IfNeeded）添加了一个标签，随后插件 p 又添加了一个，所以两者都应再执行一次。调用顺序",
      }).toBe("a p a p");
      const before = { before: [plugin("a")] };
      t.expect(await calls(t, [webhook("a", again)], before), {
        en: "Plugin a adds a label, and then a webhook also named a (IfNeeded) sets that label to the same value. The webhook changes nothing, so there should be no second round. Order of calls",
        zh: "插件 a 添加了一个标签，同名的 webhook a（IfNeeded）把它设成相同的值，所以不应有第二轮。调用顺序",
      }).toBe("a a");
    },
  );

  lab.test(
    "mutating.concurrent",
    {
      en: "Concurrent requests keep separate reinvocation state, and use the current configurations",
      zh: "同时处理的请求各自记录再次调用的状态，每个请求都读取当前的配置",
    },
    async (t) => {
      const scene = new Scene(t, {
        a: labels("a"),
        b: {
          delay: 10,
          answer: ({ name }) => (name === "first" ? addLabel("b") : { allowed: true }),
        },
      });
      let configurations: MutatingWebhookConfiguration[] = [];
      const chain = new t.student.admission_chain.AdmissionChain([
        new t.student.mutating_webhook.MutatingAdmissionWebhook({
          ...scene.config(),
          configurations: () => configurations,
        }),
      ]);
      await chain.admit(request());
      configurations = [
        { metadata: { name: "all" }, webhooks: [webhook("a", again), webhook("b")] },
      ];
      const first = request({ name: "first" });
      const second = request({ name: "second" });
      await scene.call("admit, twice at once", first, () =>
        Promise.all([chain.admit(first), chain.admit(second)]),
      );
      const count = (name: string) =>
        scene.requests.filter((one) => one.request.name === name).length;
      t.expect(
        [first, second].map(
          ({ name, object }) => `${name}: ${count(name)} calls, labels ${labelsOf(object)}`,
        ),
        {
          en: "The webhooks a (IfNeeded) and b are added after the plugin's first request. Then two requests run concurrently, and b changes only the first. Only that request should call webhook a again",
          zh: "插件处理过一个请求之后，才配置了 webhook a（IfNeeded）和 b。随后两个请求并发到达，b 只修改第一个，所以只有第一个请求应再次调用 a",
        },
      ).toEqual(["first: 3 calls, labels a b", "second: 2 calls, labels a"]);
    },
  );
}
