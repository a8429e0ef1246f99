import { experiment, type Workload } from "@/labs/preemption/public/generators";
import { generator, listed, sentences, shuffled } from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";

const names = ["api", "cache", "report", "backup", "search", "mailer"];

/** The obvious rule, which the scheduler does not use: delete the least important pods until there is room. */
function lowestFirst(pods: readonly Workload[], needed: number): Workload[] {
  const lowest = pods.at(-1);
  if (!lowest || needed <= 0) return [];
  return [...lowestFirst(pods.slice(0, -1), needed - lowest.cpu), lowest];
}

export default generator({
  title: { en: "Which pods are preempted", zh: "哪些 Pod 被抢占" },
  section: "victims",
  variants: ["reprieve", "reprieve", "reprieve", "lowest", "nobody"],
  draw(random, variant) {
    const priorities = shuffled(random, [10, 20, 30, 40, 50, 60]).slice(0, 4);
    const pods = shuffled(random, names)
      .slice(0, 4)
      .map((name, i) => ({ name, priority: priorities[i]!, cpu: random.int(1, 3) }))
      .sort((a, b) => b.priority - a.priority);
    const incoming = {
      name: "checkout",
      priority: random.pick([100, pods[0]!.priority, pods[0]!.priority, pods[1]!.priority]),
      cpu: random.int(2, 5),
    };
    const capacity = pods.reduce((sum, { cpu }) => sum + cpu, 0);
    if (incoming.cpu >= capacity) return undefined;
    const { attempts, victims } = experiment(capacity, pods, incoming);
    const obvious = lowestFirst(pods, incoming.cpu);
    const valueOf = (some: readonly Workload[]) => String(some.map(({ name }) => name));
    const isObvious = valueOf(obvious) === String(victims);
    if ((victims.length === 0 ? "nobody" : isObvious ? "lowest" : "reprieve") !== variant)
      return undefined;

    const lower = pods.filter(({ priority }) => priority < incoming.priority);
    const freed = lower.reduce((sum, { cpu }) => sum + cpu, 0);
    const stays = (name: string): Text => ({
      en: `\`${name}\` is put back, and \`checkout\` still fits.`,
      zh: `放回 \`${name}\`，\`checkout\` 仍然放得下。`,
    });
    const goes = (name: string): Text => ({
      en: `With \`${name}\` back, it does not fit.`,
      zh: `放回 \`${name}\` 就放不下了。`,
    });
    const removed: Text = {
      en: `Removing all pods of lower priority frees ${freed} CPUs.`,
      zh: `移走所有优先级更低的 Pod，能腾出 ${freed} 个 CPU。`,
    };

    const reasonFor = (chosen: readonly Workload[]): Text => {
      if (valueOf(chosen) === String(victims)) {
        return victims.length === 0
          ? sentences(removed, {
              en: `That is less than ${incoming.cpu}, so the scheduler deletes nothing.`,
              zh: `这不够 ${incoming.cpu} 个，所以调度器一个也不删。`,
            })
          : sentences(
              removed,
              ...attempts.map(({ putBack, fits }) =>
                putBack === undefined ? false : (fits ? stays : goes)(putBack),
              ),
            );
      }

      const safe = chosen.find((one) => !lower.includes(one));
      if (safe) {
        return {
          en: `\`${safe.name}\` does not have a lower priority than \`checkout\`, so it is never a victim.`,
          zh: `\`${safe.name}\` 的优先级不低于 \`checkout\`，不可能成为牺牲者。`,
        };
      }

      if (chosen.length === 0)
        return sentences(removed, { en: "That is enough.", zh: "这已经够用了。" });
      if (chosen.reduce((sum, { cpu }) => sum + cpu, 0) < incoming.cpu) {
        return {
          en: "`checkout` would still not fit, so the deletion would achieve nothing.",
          zh: "删完 `checkout` 还是放不下，等于白删。",
        };
      }

      const spared = chosen.find(({ name }) => !victims.includes(name))?.name;
      return {
        en: `\`${spared}\` may stay: when its turn comes to be put back, \`checkout\` still fits.`,
        zh: `\`${spared}\` 可以留下：轮到放回它时，\`checkout\` 仍然放得下。`,
      };
    };

    // The mistakes are the obvious rule, all lower priorities, nobody, and the fewest or the largest pods.
    const largest = pods.toSorted((a, b) => b.cpu - a.cpu);
    const offered = [
      pods.filter(({ name }) => victims.includes(name)),
      obvious,
      ...shuffled(random, [lower, [], largest.slice(0, 1), pods.slice(-1)]),
    ].filter((some, i, all) => all.findIndex((other) => valueOf(other) === valueOf(some)) === i);
    if (offered.length < 4 || lower.length < 2) return undefined;

    return {
      given: [
        {
          en: `\`checkout\` has priority ${incoming.priority} and requests ${incoming.cpu} CPUs. The only node has no free CPU, and there are no disruption budgets.`,
          zh: `\`checkout\` 的优先级是 ${incoming.priority}，请求 ${incoming.cpu} 个 CPU。唯一的节点已经没有空闲 CPU，集群里也没有 PDB。`,
        },
        {
          caption: { en: "The pods on the node", zh: "节点上的 Pod" },
          columns: [
            "Pod",
            { en: "Priority", zh: "优先级" },
            { en: "CPUs requested", zh: "请求的 CPU" },
          ],
          rows: pods.map(({ name, priority, cpu }) => [`\`${name}\``, `${priority}`, `${cpu}`]),
        },
      ],
      prompt: { en: "Which pods does the scheduler preempt?", zh: "调度器会抢占哪些 Pod？" },
      answer: String(victims),
      options: offered.slice(0, 4).map((chosen) => ({
        value: valueOf(chosen),
        text:
          chosen.length > 0
            ? listed(chosen.map(({ name }) => `\`${name}\``))
            : { en: "None", zh: "一个也不抢占" },
        reason: reasonFor(chosen),
      })),
    };
  },
});
