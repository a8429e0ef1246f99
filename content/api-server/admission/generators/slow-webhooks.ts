import type { AdmissionRequest, RoundTripper } from "@reconcile/api";
import {
  newPod,
  pluginConfig,
  podWebhook,
  reviewed,
  runChain,
} from "@/labs/world/testing/webhooks";
import { AdmissionChain } from "@/labs/admission-chain/solution/admission_chain";
import { MutatingAdmissionWebhook } from "@/labs/admission-chain/solution/mutating_webhook";
import { ValidatingAdmissionWebhook } from "@/labs/admission-chain/solution/validating_webhook";
import {
  drain,
  generator,
  offerOutcomes,
  sentences,
  shuffled,
  type Random,
  type Reasoned,
} from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";
import { ManualClock } from "@/lib/sim/manual-clock";

interface Hook {
  readonly isMutating: boolean;
  readonly failurePolicy: "Fail" | "Ignore";
  readonly timeoutSeconds: number;
  /** The time that its server needs to respond. */
  readonly seconds: number;
  readonly allowed: boolean;
}

interface Outcome {
  readonly isStored: boolean;
  readonly seconds: number;
}

function drawHook(random: Random, isMutating: boolean, timeout: number): Hook {
  const isLate = random.int(0, 2) === 0;
  return {
    isMutating,
    failurePolicy: random.pick(
      isLate ? (["Ignore", "Ignore", "Fail"] as const) : (["Ignore", "Fail"] as const),
    ),
    timeoutSeconds: timeout,
    seconds: random.int(1, 4) + (isLate ? timeout : 0),
    allowed: random.int(0, isLate ? 1 : 4) > 0,
  };
}

async function admit(hooks: readonly Hook[]): Promise<Outcome> {
  const clock = new ManualClock();
  const serve =
    (name: string): RoundTripper =>
    async ({ body = "" }) => {
      const { uid } = (JSON.parse(body) as { request: AdmissionRequest }).request;
      const { seconds, allowed } = hooks[Number(name)]!;
      await clock.sleep(seconds * 1000);
      return reviewed({ uid, allowed });
    };
  const configOf = (isMutating: boolean) => {
    const webhooks = hooks
      .map((hook, index) => ({ ...podWebhook(`${index}`), ...hook }))
      .filter((hook) => hook.isMutating === isMutating);
    return {
      ...pluginConfig(clock, serve),
      configurations: () => [{ metadata: { name: "all" }, webhooks }],
    };
  };
  const chain = new AdmissionChain([
    new MutatingAdmissionWebhook(configOf(true)),
    new ValidatingAdmissionWebhook(configOf(false)),
  ]);

  const { took, error } = await runChain(chain, newPod(), clock, drain);
  return { isStored: error === undefined, seconds: took / 1000 };
}

function describe({ isStored, seconds }: Outcome): Text {
  return isStored
    ? { en: `It is allowed after ${seconds} s`, zh: `${seconds} 秒后通过` }
    : { en: `It is refused after ${seconds} s`, zh: `${seconds} 秒后被拒绝` };
}

/** With the key, two options allow the request and two refuse it, so that no majority points to it. */
function chooseMistakes(
  right: Outcome,
  mistakes: readonly Reasoned<Outcome>[],
): Reasoned<Outcome>[] {
  const alike = mistakes.find(
    ([{ isStored, seconds }]) => isStored === right.isStored && seconds !== right.seconds,
  );
  const opposite = mistakes.filter(([{ isStored }]) => isStored !== right.isStored);
  const [first] = opposite;
  const second = opposite.find(([{ seconds }]) => seconds !== first?.[0].seconds);
  return [alike, first, second].filter((mistake) => mistake !== undefined);
}

export default generator({
  title: { en: "A request that meets slow webhooks", zh: "遇到慢 webhook 的请求" },
  section: "failure",
  variants: ["stored", "refused"],
  async draw(random, variant) {
    const timeout = random.int(5, 10);
    const hooks = [true, true, false, false].map((isMutating) =>
      drawHook(random, isMutating, timeout),
    );
    const right = await admit(hooks);
    if (right.isStored !== (variant === "stored")) return undefined;

    const admitWith = (change: Partial<Hook>) =>
      admit(hooks.map((hook) => ({ ...hook, ...change })));
    const mutation = await admit(hooks.filter(({ isMutating }) => isMutating));

    const reason = sentences(
      {
        en: "A denial that arrives in time always refuses the request, and a timeout does so only with `Fail`.",
        zh: "按时返回的拒绝一定生效，超时则只在策略为 `Fail` 时才导致拒绝。",
      },
      mutation.isStored
        ? {
            en: `The mutating calls take ${mutation.seconds} s in turn, and the validating calls ${right.seconds - mutation.seconds} s together.`,
            zh: `变更型 webhook 逐个调用，共 ${mutation.seconds} 秒；验证型同时调用，用时 ${right.seconds - mutation.seconds} 秒。`,
          }
        : {
            en: "Here a mutating webhook ends the request, so no later webhook is called.",
            zh: "这里请求在变更型 webhook 处就结束了，后面的不会被调用。",
          },
    );

    const mistakes: Reasoned<Outcome>[] = [
      [
        await admit(
          hooks.map((hook) => ({
            ...hook,
            allowed: hook.allowed || hook.failurePolicy === "Ignore",
          })),
        ),
        {
          en: "That ignores a denial. `Ignore` covers only calls that fail.",
          zh: "这是忽略了 webhook 的拒绝。`Ignore` 只对失败的调用有效。",
        },
      ],
      [
        await admitWith({ timeoutSeconds: 30 }),
        {
          en: "That waits for a response after the timeout. By then the call has failed, and the failure policy decides.",
          zh: "这是在超时之后还等待响应。那时调用已经失败，结果由 `failurePolicy` 决定。",
        },
      ],
      [
        await admitWith({ failurePolicy: "Fail" }),
        {
          en: "That refuses the request after any timeout. With `Ignore`, it continues without that webhook.",
          zh: "这是一超时就拒绝请求。策略为 `Ignore` 时，请求会跳过这个 webhook 继续。",
        },
      ],
      [
        await admitWith({ failurePolicy: "Ignore" }),
        {
          en: "That skips every webhook that times out. With `Fail`, a timeout refuses the request.",
          zh: "这是跳过了所有超时的 webhook。策略为 `Fail` 时，超时会导致请求被拒绝。",
        },
      ],
      [
        await admitWith({ isMutating: true }),
        {
          en: "That calls the validating webhooks in turn. They are called all at once.",
          zh: "这是逐个调用验证型 webhook。它们其实是同时调用的。",
        },
      ],
      [
        await admitWith({ isMutating: false }),
        {
          en: "That calls all webhooks at once. Mutating webhooks take turns, before the validating ones.",
          zh: "这是同时调用所有 webhook。变更型要逐个调用，之后才轮到验证型。",
        },
      ],
    ];
    const choices = offerOutcomes(
      random,
      describe,
      [right, reason],
      chooseMistakes(right, shuffled(random, mistakes)),
    );
    if (!choices) return undefined;

    return {
      given: [
        {
          en: `Four webhooks match a new pod, and none changes it. Each has \`timeoutSeconds: ${timeout}\`. The API server responds once every call that it has started has returned or timed out.`,
          zh: `一个新 Pod 匹配四个 webhook，它们都不修改 Pod，且都设了 \`timeoutSeconds: ${timeout}\`。API Server 要等已经发起的调用全部返回或超时，才会响应。`,
        },
        {
          caption: {
            en: "The webhooks, in their configured order",
            zh: "各个 webhook，按配置顺序排列",
          },
          columns: [
            { en: "Kind", zh: "类型" },
            "failurePolicy",
            { en: "If called, its server", zh: "被调用时的响应" },
          ],
          rows: hooks.map(({ isMutating, failurePolicy, seconds, allowed }) => [
            isMutating ? { en: "Mutating", zh: "变更型" } : { en: "Validating", zh: "验证型" },
            failurePolicy,
            allowed
              ? { en: `allows after ${seconds} s`, zh: `${seconds} 秒后允许` }
              : { en: `denies after ${seconds} s`, zh: `${seconds} 秒后拒绝` },
          ]),
        },
      ],
      prompt: {
        en: "What happens to the request that creates the pod?",
        zh: "创建这个 Pod 的请求结果如何？",
      },
      ...choices,
    };
  },
});
