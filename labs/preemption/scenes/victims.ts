import { scene, type Item, type Tone } from "@/lib/contract/scene";
import { budget } from "../behaviours/manifests";
import { experiment } from "./shared/experiment";

const capacity = 4;
const running = [
  { name: "api", priority: 30, cpu: 1 },
  { name: "report", priority: 20, cpu: 2 },
  { name: "cleanup", priority: 10, cpu: 1 },
];

export default scene({
  layout: ["removed copy victims"],
  phone: ["removed", "copy", "victims"],
  places: {
    removed: { kind: "set", label: { en: "Removed", zh: "暂时移走" } },
    copy: { kind: "node", label: { en: "Copy of the node", zh: "节点的副本" } },
    victims: { kind: "set", label: { en: "Victims", zh: "牺牲者" } },
  },
  controls: {
    cpu: { label: { en: "CPUs for checkout", zh: "checkout 请求的 CPU" }, options: [2, 3, 1] },
    budget: {
      label: { en: "Budget for report", zh: "report 的预算" },
      options: [
        { value: false, label: { en: "no", zh: "无" } },
        { value: true, label: { en: "yes", zh: "有" } },
      ],
    },
  },
  run({ show }, { cpu, budget: protectReport }) {
    const where = new Map(running.map(({ name }) => [name, "copy"]));
    const podsIn = (place: string) => running.filter(({ name }) => where.get(name) === place);
    const items = (place: string, tone?: Tone): Item[] =>
      podsIn(place).map((one) => ({ id: one.name, label: `${one.name} · ${one.cpu} CPU`, tone }));

    const places = () => {
      const free = podsIn("copy").reduce((left, one) => left - one.cpu, capacity);
      return {
        removed: items("removed"),
        victims: items("victims", "fail"),
        copy: {
          items: items("copy"),
          note: { en: `${free} free, ${cpu} needed`, zh: `空闲 ${free}，需要 ${cpu}` },
          meter: 1 - free / capacity,
          tone: free < cpu ? ("warn" as const) : ("ok" as const),
        },
      };
    };

    show(
      {
        en: "The node is full. `api` is its most important pod, and `cleanup` the least.",
        zh: "节点已满。其中 `api` 最重要，`cleanup` 最不重要。",
      },
      places(),
    );

    const checkout = { name: "checkout", priority: 100, cpu };
    const budgets = protectReport ? [budget("report", 0)] : [];
    for (const { putBack, fits } of experiment(capacity, running, checkout, budgets).attempts) {
      if (putBack === undefined) {
        for (const { name } of running) where.set(name, "removed");
        show(
          {
            en: "With all three removed, `checkout` fits. So this node is a candidate.",
            zh: "三个全部移走后，`checkout` 放得下，所以这个节点是候选。",
          },
          places(),
        );
        continue;
      }

      where.set(putBack, "copy");
      show(
        fits
          ? {
              en: `Put \`${putBack}\` back. \`checkout\` still fits, so \`${putBack}\` may stay.`,
              zh: `放回 \`${putBack}\`。\`checkout\` 仍然放得下，\`${putBack}\` 可以留下。`,
            }
          : {
              en: `Put \`${putBack}\` back. Now \`checkout\` does not fit.`,
              zh: `放回 \`${putBack}\`。这下 \`checkout\` 放不下了。`,
            },
        places(),
      );

      if (fits) continue;
      where.set(putBack, "victims");
      show(
        { en: `So \`${putBack}\` is a victim.`, zh: `所以 \`${putBack}\` 是牺牲者。` },
        places(),
      );
    }

    const victims = podsIn("victims").map(({ name }) => name);
    const quoted = victims.map((name) => `\`${name}\``);
    const isViolated = protectReport && victims.includes("report");
    const remark = isViolated
      ? { en: " That violates the budget of `report`.", zh: "这违反了 `report` 的预算。" }
      : { en: "", zh: "" };
    show(
      {
        en: `The scheduler evicts ${quoted.join(" and ")} to make room for \`checkout\`.${remark.en}`,
        zh: `要给 \`checkout\` 腾出位置，就得移走 ${quoted.join(" 和 ")}。${remark.zh}`,
      },
      places(),
    );
    return { victims };
  },
});
