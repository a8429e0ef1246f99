import type { AdmissionPlugin, KubernetesObject, MutatingWebhook } from "@reconcile/api";
import { sequences, type Sequence, type SequencePlan } from "@/labs/world/testing/sequences";
import type { ResourceVersions } from "../../starter/config";
import { rule } from "../matching";
import { patch, request, webhook } from "../requests";
import { reviewed } from "../scene";
import type { Context } from "../student";
import { directConfig, resultOf } from "./direct";

const rules = {
  first: {
    en: "In the first round, each webhook is matched against the object as the earlier ones left it, and receives that object.",
    zh: "第一轮里，每个 webhook 都按前面的 webhook 修改后的对象来匹配，收到的也是这个对象。",
  },
  reinvokes: {
    en: "There is a second round if, and only if, a webhook changed the object according to deepEqual, or a plugin asked for one.",
    zh: "当且仅当有 webhook 改变了对象（以 deepEqual 为准），或有插件提出要求时，才有第二轮。",
  },
  marks: {
    en: "The second round calls only marked webhooks. Any change according to deepEqual, by a webhook or a plugin and in either round, marks the IfNeeded webhooks that were called before it.",
    zh: "第二轮只调用被标记的 webhook。webhook 或插件在任何一轮里改变对象（以 deepEqual 为准），都会标记此前调用过的 IfNeeded webhook。",
  },
  old: {
    en: "A patch applies only to the new object.",
    zh: "patch 只应用到新对象上。",
  },
  result: {
    en: "Every patch is applied to the object, which is converted to the webhook's group and version and back. A failed call with the policy Ignore changes nothing.",
    zh: "每个 patch 都要应用到对象上：先转换成 webhook 要的组和版本，应用之后再转换回来。策略为 Ignore 的调用失败时，不改变任何东西。",
  },
};

/** The parts of the object that the webhooks change: the label `a`, and the order of a list. */
interface State {
  readonly a?: string;
  readonly list: string;
}

const label = "/metadata/labels/";

/** In version v2, and in the group `old`, the object has `items` in place of `list`. */
const versions: ResourceVersions = {
  equivalentResourcesFor: (resource) => [
    { ...resource, version: "v2" },
    { ...resource, group: "old" },
  ],
  kindFor: ({ group, version }) => ({ group, version, kind: "Pod" }),
  convert(object, { group, version }) {
    const { list, items = list, ...rest } = object as Subject;
    return { ...rest, [version === "v2" || group === "old" ? "items" : "list"]: items };
  },
};

/** What a webhook or a plugin can do. A reordering moves the label `k` behind the others. */
const effects = {
  "change nothing": { apply: (state: State) => state, operations: undefined },
  "set label a to 1": {
    apply: (state: State) => ({ ...state, a: "1" }),
    operations: [{ op: "add", path: `${label}a`, value: "1" }],
  },
  "make label a empty": {
    apply: (state: State) => ({ ...state, a: "" }),
    operations: [{ op: "add", path: `${label}a`, value: "" }],
  },
  "reorder labels": {
    apply: (state: State) => state,
    operations: [
      { op: "remove", path: `${label}k` },
      { op: "add", path: `${label}k`, value: "" },
    ],
  },
  "reverse the list": {
    apply: (state: State) => ({ ...state, list: state.list === "xy" ? "yx" : "xy" }),
    operations: [{ op: "move", from: "/list/0", path: "/list/1" }],
  },
  "respond with 503": { apply: (state: State) => state, operations: undefined },
  "send an undecodable patch": { apply: (state: State) => state, operations: undefined },
};
type Effect = keyof typeof effects;

/** Every patch for a converted object uses `items`, so it fails on an unconverted one. */
function patchOf(effect: Effect, isConverted: boolean) {
  if (effect === "send an undecodable patch") return { ...patch(), patch: "ew==" };
  const { operations } = effects[effect];
  if (!operations || !isConverted) return operations && patch(...operations);
  return effect === "reverse the list"
    ? patch({ op: "move", from: "/items/0", path: "/items/1" })
    : patch({ op: "copy", from: "/items", path: "/items" }, ...operations);
}

interface Hook {
  readonly policy?: "IfNeeded" | "Never";
  /** The value of the label `a` that the webhook selects. */
  readonly selects?: string;
  /** What its first and its second call do. */
  readonly does: readonly [Effect, Effect];
}

type Subject = KubernetesObject & { list: string[]; items?: string[] };

const stateOf = ({ metadata, list }: Subject): State => ({
  a: metadata?.labels?.a,
  list: list.join(""),
});
const shown = ({ a, list }: State) =>
  `${a === undefined ? "no label a" : `label a='${a}'`} and the list [${[...list].join(", ")}]`;

function someHook(run: Sequence): Hook {
  const effect = () =>
    run.pick(
      "change nothing",
      "set label a to 1",
      "set label a to 1",
      "make label a empty",
      "reorder labels",
      "reorder labels",
      "reverse the list",
      "respond with 503",
      "send an undecodable patch",
    );
  return {
    policy: run.pick("IfNeeded", "IfNeeded", "IfNeeded", "Never", undefined),
    selects: run.chance(0.2) ? run.pick("1", "") : undefined,
    does: [effect(), effect()],
  };
}

function toSettings({ policy, selects }: Hook): Partial<MutatingWebhook> {
  return {
    failurePolicy: "Ignore",
    reinvocationPolicy: policy,
    objectSelector: selects === undefined ? undefined : { matchLabels: { a: selects } },
  };
}

/** The calls that the rules prescribe in each round, and the final state. */
function expectedRounds(
  hooks: readonly Hook[],
  initial: State,
  plugin: { asks: boolean; again: Effect },
) {
  let state = initial;
  const rounds: string[][] = [];
  const called = new Set<Hook>();
  const marked = new Set<Hook>();
  let isChanged = false;
  const apply = (effect: Effect) => {
    const before = shown(state);
    state = effects[effect].apply(state);
    if (shown(state) === before) return;
    isChanged = true;
    for (const hook of called) marked.add(hook);
  };
  for (const round of [0, 1] as const) {
    if (round === 1 && !isChanged && !plugin.asks) break;
    if (round === 1) apply(plugin.again);
    rounds.push([]);
    for (const [i, hook] of hooks.entries()) {
      if ((round === 1 && !marked.has(hook)) || (hook.selects ?? state.a) !== state.a) continue;
      rounds[round]!.push(`webhooks[${i}] sees ${shown(state)}`);
      apply(hook.does[round]);
      if (hook.policy === "IfNeeded") called.add(hook);
    }
  }
  return { rounds, state };
}

/** Stage 9: each step adds a webhook. They all have the same name, and follow one built-in plugin. */
export function mutatingSequences(t: Context, plan: SequencePlan): Promise<void> {
  return sequences(t, plan, async (run) => {
    const sim = t.sim();
    const initial = { a: run.pick(undefined, "1", "1"), list: "xy" };
    const builtIn = {
      asks: run.chance(0.3),
      again: run.cycle("reorder labels", "change nothing", "reorder labels", "reverse the list"),
    };
    run.noteValue("object", { labels: { k: "", z: "", a: initial.a }, list: ["x", "y"] });
    run.noteValue("earlierPlugin", {
      setsShouldReinvoke: builtIn.asks,
      inSecondRound: builtIn.again,
    });

    const [operation, dryRun, group, version] = run.cycle(
      ["CREATE", false, "old", "v1"],
      ["UPDATE", false, "", "v2"],
      ["UPDATE", true, "", "v1"],
      ["CREATE", false, "", "v1"],
      ["UPDATE", true, "", "v1"],
    );
    const isConverted = group !== "" || version !== "v1";
    run.noteValue("request", {
      operation,
      dryRun,
      version: "v1",
      webhooksWant: { group, version },
    });

    const hooks: Hook[] = [];
    for (const count = run.random.int(2, 4); hooks.length < count && run.next();) {
      const hook = someHook(run);
      run.noteValue(`webhooks[${hooks.length}]`, {
        ...toSettings(hook),
        inFirstRound: hook.does[0],
        inSecondRound: hook.does[1],
      });
      hooks.push(hook);
    }

    const rounds: string[][] = [];
    const plugin: AdmissionPlugin = {
      name: "built-in",
      handles: () => true,
      async admit({ object, reinvocation }) {
        const { metadata, list } = object as Subject;
        if (builtIn.asks) reinvocation!.shouldReinvoke = true;
        if (rounds.push([]) === 1) return;
        if (builtIn.again === "reverse the list") list.reverse();
        if (builtIn.again === "reorder labels")
          metadata!.labels = Object.fromEntries(Object.entries(metadata!.labels!).reverse());
      },
    };
    const webhooks = hooks.map((hook, i): MutatingWebhook =>
      webhook(`h${i}`, {
        name: "same.example.com",
        rules: [rule({ apiGroups: [group], apiVersions: [version] })],
        ...toSettings(hook),
      }),
    );
    const config = directConfig(
      sim,
      [{ metadata: { name: "all" }, webhooks }],
      async (host, { uid, object }) => {
        rounds
          .at(-1)!
          .push(
            `webhooks[${host.slice(1)}] sees ${shown(stateOf(versions.convert(object!, attributes.kind) as Subject))}`,
          );
        const effect = hooks[Number(host.slice(1))]!.does[rounds.length === 1 ? 0 : 1];
        return reviewed(
          {
            uid,
            allowed: true,
            ...patchOf(effect, isConverted),
          },
          effect === "respond with 503" ? 503 : 200,
        );
      },
    );

    const object: Subject = {
      metadata: { labels: { k: "", z: "", ...(initial.a && { a: initial.a }) } },
      list: ["x", "y"],
    };
    const attributes = request({ object, operation, dryRun });
    const chain = new t.student.admission_chain.AdmissionChain([
      plugin,
      new t.student.mutating_webhook.MutatingAdmissionWebhook({ ...config, versions }),
    ]);
    const oldObject = JSON.stringify(attributes.oldObject);

    const expected = expectedRounds(hooks, initial, builtIn);
    run.note("admit(request)");
    run.check(rules.result, "admit()", await resultOf(sim, chain.admit(attributes)), "allowed");

    run.check(
      rules.first,
      { en: "the calls in the first round", zh: "第一轮的调用" },
      rounds[0],
      expected.rounds[0],
    );
    run.check(
      rules.reinvokes,
      { en: "the number of rounds", zh: "轮数" },
      rounds.length,
      expected.rounds.length,
    );
    run.check(
      rules.marks,
      { en: "the calls in the second round", zh: "第二轮的调用" },
      rounds[1],
      expected.rounds[1],
    );
    run.check(
      rules.result,
      "attributes.object",
      shown(stateOf(attributes.object as Subject)),
      shown(expected.state),
    );
    run.check(rules.old, "attributes.oldObject", JSON.stringify(attributes.oldObject), oldObject);
  });
}
