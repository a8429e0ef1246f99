import type { AdmissionRequest, RoundTripper } from "@reconcile/api";
import { newPod, patched, pluginConfig, podWebhook, reviewed } from "@/labs/world/testing/webhooks";
import { AdmissionChain } from "@/labs/admission-chain/solution/admission_chain";
import { MutatingAdmissionWebhook } from "@/labs/admission-chain/solution/mutating_webhook";
import { generator, offerOutcomes, shuffled, type Reasoned } from "@/lib/contract/generator";
import { ManualClock } from "@/lib/sim/manual-clock";

interface Hook {
  readonly label: string;
  /** The webhook adds its label only to a pod that has this one. */
  readonly needs: string | undefined;
  readonly reinvocationPolicy: "Never" | "IfNeeded";
}

/** Sends a pod through the reference, and returns its labels in the order in which it got them. */
async function admit(hooks: readonly Hook[], initial: readonly string[] = []): Promise<string[]> {
  const serve =
    (label: string): RoundTripper =>
    async ({ body = "" }) => {
      const { uid, object } = (JSON.parse(body) as { request: AdmissionRequest }).request;
      const { needs } = hooks.find((hook) => hook.label === label)!;
      if (needs && !object?.metadata?.labels?.[needs]) return reviewed({ uid, allowed: true });
      const patch = [{ op: "add", path: `/metadata/labels/${label}`, value: "true" }];
      return patched(uid, btoa(JSON.stringify(patch)));
    };
  const webhooks = hooks.map(({ label, reinvocationPolicy }) => ({
    ...podWebhook(label),
    reinvocationPolicy,
  }));
  const plugin = new MutatingAdmissionWebhook({
    ...pluginConfig(new ManualClock(), serve),
    configurations: () => [{ metadata: { name: "labels" }, webhooks }],
  });

  const attributes = newPod();
  const labels = Object.fromEntries(initial.map((label) => [label, "true"]));
  attributes.object = { ...attributes.object, metadata: { name: "web", labels } };
  await new AdmissionChain([plugin]).admit(attributes);
  return Object.keys(attributes.object.metadata?.labels ?? {});
}

export default generator({
  title: { en: "A pod after the second round of mutation", zh: "第二轮变更之后的 Pod" },
  section: "reinvocation",
  // In most random cases the key's number of labels is between the others', which would be a clue.
  variants: ["any", "any", "fewest"],
  async draw(random, variant) {
    const labels = shuffled(random, [..."abcdefghkmnprstu"])
      .slice(0, 6)
      .sort();
    // Each label depends on one of the two before it in this order, so enough rounds would add all.
    const chain = shuffled(random, labels);
    const hooks = labels.map((label): Hook => ({
      label,
      needs: chain[chain.indexOf(label) - random.int(1, 2)],
      reinvocationPolicy: random.pick(["IfNeeded", "IfNeeded", "Never"] as const),
    }));
    const withPolicy = (reinvocationPolicy: Hook["reinvocationPolicy"]) =>
      admit(hooks.map((hook) => ({ ...hook, reinvocationPolicy })));
    const right = await admit(hooks);
    // A single label would be right too often. With five, there cannot be three larger options.
    if (right.length < 2 || (variant === "fewest" && right.length > 4)) return undefined;

    const firstRound = await withPolicy("Never");
    const repeatable = hooks.filter(({ reinvocationPolicy }) => reinvocationPolicy === "IfNeeded");

    const describe = (added: readonly string[]) =>
      added
        .toSorted()
        .map((label) => `\`${label}\``)
        .join(", ");
    const mistakes: Reasoned<string[]>[] = [
      [
        firstRound,
        {
          en: "That stops after one round. A webhook with `IfNeeded` is called again if another has changed the pod since.",
          zh: "这是只跑了一轮。如果 Pod 后来被别的 webhook 改过，设了 `IfNeeded` 的会再被调用一次。",
        },
      ],
      [
        await withPolicy("IfNeeded"),
        {
          en: "That calls every webhook twice. One with `Never` does not see later changes.",
          zh: "这是把每个 webhook 都调用了两次。设了 `Never` 的看不到后来的修改。",
        },
      ],
      [
        await admit(repeatable, right),
        {
          en: "That takes more than two rounds. Changes in the second round do not cause a third.",
          zh: "这需要两轮以上。第二轮的修改不会引发第三轮。",
        },
      ],
      [
        labels,
        {
          en: "That repeats all webhooks until nothing changes. There are at most two rounds, and only some webhooks take part in both.",
          zh: "这是反复调用所有 webhook，直到不再变化。实际上最多两轮，而且不是每个 webhook 都参加第二轮。",
        },
      ],
      [
        await admit(hooks.filter(({ needs }) => !needs)),
        {
          en: "That shows each webhook the original pod. Each one sees the changes of those before it.",
          zh: "这是让每个 webhook 都看到最初的 Pod。其实每一个都能看到前面的修改。",
        },
      ],
    ];
    const choices = offerOutcomes(
      random,
      describe,
      [
        right,
        {
          en: `The first round adds ${describe(firstRound)}. The second round calls only webhooks with \`IfNeeded\`, in the same order, and there is no third.`,
          zh: `第一轮添加了 ${describe(firstRound)}。第二轮按同样的顺序，只调用设了 \`IfNeeded\` 的 webhook，而且没有第三轮。`,
        },
      ],
      variant === "fewest" ? mistakes.filter(([added]) => added.length > right.length) : mistakes,
    );
    if (!choices) return undefined;

    return {
      given: [
        {
          en: "A pod is created without labels. Each of six mutating webhooks may add one label, and nothing else changes the pod.",
          zh: "创建一个没有标签的 Pod。六个变更型 webhook 各自可能添加一个标签，此外没有别的修改。",
        },
        {
          caption: {
            en: "The webhooks, in the order in which they are called",
            zh: "各个 webhook，按调用顺序排列",
          },
          columns: [{ en: "Adds", zh: "添加" }, { en: "When", zh: "条件" }, "reinvocationPolicy"],
          rows: hooks.map(({ label, needs, reinvocationPolicy }) => [
            `\`${label}\``,
            needs
              ? { en: `If the pod has \`${needs}\``, zh: `Pod 已有 \`${needs}\`` }
              : { en: "Always", zh: "无条件" },
            reinvocationPolicy,
          ]),
        },
      ],
      prompt: { en: "Which labels does the stored pod have?", zh: "最终存储的 Pod 有哪些标签？" },
      ...choices,
    };
  },
});
