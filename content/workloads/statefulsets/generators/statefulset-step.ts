import type { Pod, StatefulSet } from "@reconcile/api";
import { nextStep } from "@/labs/statefulsets/solution/controller";
import { nameOf, revisionLabel } from "@/labs/statefulsets/solution/objects";
import { generator, type DraftOption } from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";

const states = {
  ready: { en: "Ready", zh: "就绪" },
  unready: { en: "Not ready", zh: "未就绪" },
  terminating: { en: "Terminating", zh: "终止中" },
  missing: { en: "Doesn't exist", zh: "不存在" },
};
type State = keyof typeof states;
const troubles: readonly State[] = ["unready", "terminating", "missing", "missing"];

/** The rule that decides, given the first wanted ordinal without a ready pod. */
function ruleFor(pod: string, state: State | undefined, hasExtra: boolean): Text {
  if (state === "missing") {
    return {
      en: `${pod} is the lowest ordinal without a ready pod, and its name is free.`,
      zh: `${pod} 是第一个没有就绪 Pod 的序号，而且名字是空闲的。`,
    };
  }
  if (state) {
    return {
      en: `${pod} still holds its name and isn't healthy, so nothing else happens until that changes.`,
      zh: `${pod} 还占着名字，却不健康。在这一点改变之前，控制器不做别的事。`,
    };
  }
  if (hasExtra) {
    return {
      en: "All wanted pods are ready. Scaling down comes before updating, and starts at the highest ordinal.",
      zh: "期望的 Pod 都已就绪。缩容先于更新，并从最大的序号开始。",
    };
  }
  return {
    en: "All pods are ready, so the update continues with the highest outdated pod.",
    zh: "所有 Pod 都已就绪，更新从序号最大的过时 Pod 继续。",
  };
}

export default generator({
  title: { en: "A StatefulSet's next step", zh: "StatefulSet 的下一步" },
  section: "updates",
  variants: ["create", "delete", "delete", "wait"],
  draw(random, variant) {
    const count = random.int(4, 7);
    const replicas = count - random.pick([0, 0, 1, 2]);
    const firstUpdated = random.int(2, count);
    const members = Array.from({ length: count }, (_, ordinal) => ({
      name: `db-${ordinal}`,
      state: ordinal < replicas && random.int(0, 3) === 0 ? random.pick(troubles) : "ready",
      revision: ordinal < firstUpdated ? "v1" : "v2",
    }));

    const pods = members
      .filter(({ state }) => state !== "missing")
      .map(({ name, state, revision }): Pod => ({
        metadata: {
          name,
          labels: { [revisionLabel]: revision },
          deletionTimestamp: state === "terminating" ? "2026-01-01T00:00:00Z" : undefined,
        },
      }));
    const set: StatefulSet = { spec: { selector: {}, template: {}, replicas } };
    const isAvailable = (pod: Pod) =>
      members.some(({ name, state }) => name === nameOf(pod) && state === "ready");

    const { create, remove } = nextStep(set, pods, { current: "v1", update: "v2" }, isAvailable);
    const [answer = "wait"] = [
      ...create.map((ordinal) => `create db-${ordinal}`),
      ...remove.map((pod) => `delete ${nameOf(pod)}`),
    ];
    if (!answer.startsWith(variant ?? "")) return undefined;

    const first = members.find(({ state }) => state !== "ready");
    const reason = ruleFor(first?.name ?? "", first?.state, replicas < count);
    const outdated = members.filter((one) => one.revision === "v1" && one.state !== "missing");
    const candidates = new Set([
      answer,
      "wait",
      ...members.filter(({ state }) => state !== "ready").map(({ name }) => `create ${name}`),
      ...[outdated.at(-1), outdated[0], members.at(-1)].flatMap((one) =>
        one && one.state !== "missing" ? [`delete ${one.name}`] : [],
      ),
    ]);
    const options = [...candidates].slice(0, 4).map((value): DraftOption => {
      const [verb, pod] = value.split(" ");
      if (verb === "wait") return { value, reason, text: { en: "It only waits", zh: "只是等待" } };
      const zh = `${verb === "create" ? "创建" : "删除"} ${pod}`;
      return { value, reason, text: { en: `It ${verb}s ${pod}`, zh } };
    });
    if (options.length < 4) return undefined;

    return {
      given: [
        {
          en: `The StatefulSet \`db\` has \`replicas: ${replicas}\` and the default policies. Its template has changed from v1 to v2.`,
          zh: `StatefulSet \`db\` 设置了 \`replicas: ${replicas}\`，各项策略都是默认值。它的模板已从 v1 改为 v2。`,
        },
        {
          caption: { en: "Its pods", zh: "它的 Pod" },
          columns: ["Pod", { en: "State", zh: "状态" }, { en: "Version", zh: "版本" }],
          rows: members.map(({ name, state, revision }) => [
            name,
            states[state],
            state === "missing" ? "–" : revision,
          ]),
        },
      ],
      prompt: {
        en: "What does the StatefulSet controller do next?",
        zh: "StatefulSet 控制器下一步做什么？",
      },
      answer,
      options,
    };
  },
});
