import { scene } from "@/lib/contract/scene";
import type { WrittenText } from "@/lib/contract/text";
import { zoneState, type ZoneState } from "../solution/zones";
import { draw, startFleet, steps } from "./shared/fleet";

const zones = { a: ["a1", "a2", "a3", "a4", "a5"], b: ["b1", "b2", "b3", "b4", "b5"] };

const verdicts: Record<ZoneState, WrittenText> = {
  Normal: {
    en: "Most of zone a is fine, so the controller believes that these nodes have failed.",
    zh: "可用区 a 的多数节点正常，控制器相信这几个节点确实坏了。",
  },
  PartialDisruption: {
    en: "Most of zone a is silent, but not all of it. The controller suspects the network.",
    zh: "可用区 a 的多数节点失联，但不是全部。控制器怀疑是网络问题。",
  },
  FullDisruption: {
    en: "All of zone a is silent, while zone b reports. The controller believes that the zone is lost.",
    zh: "可用区 a 全部失联，而 b 还在上报。控制器认为 a 整个不可用了。",
  },
};

export default scene({
  layout: ["ready ready ready", "unknown tainted evicted"],
  phone: ["ready ready", "unknown tainted", "evicted evicted"],
  places: steps,
  controls: {
    down: {
      label: { en: "Failed nodes in zone a", zh: "可用区 a 的故障节点数" },
      options: [2, 3, 5],
    },
  },
  /** Returns the number of nodes whose pods were evicted. */
  async run({ show }, { down }) {
    const { sim, fleet } = await startFleet({ zones });
    const start = sim.now;
    const step = (say: WrittenText) => show(say, draw(fleet), { time: sim.now - start });
    fleet.set("off", zones.a.slice(0, down));
    step({
      en: `${down} of the five nodes in zone a lose power.`,
      zh: `可用区 a 的五个节点中，有 ${down} 个断电了。`,
    });
    await sim.advance(51_000);
    step(verdicts[zoneState({ ready: 5 - down, notReady: down })]);
    for (let shown = 0; sim.now < start + 120_000; await sim.advance(5_000)) {
      const next = fleet.taintings()[shown];
      if (!next) continue;
      step(
        shown++ === 0
          ? { en: `${next.node} is tainted first.`, zh: `${next.node} 最先被打上污点。` }
          : { en: `Ten seconds later, ${next.node} follows.`, zh: `十秒后轮到 ${next.node}。` },
      );
    }
    await sim.advance(start + 600_000 - sim.now);
    const count = fleet.where(({ evicted }) => evicted).length;
    step(
      count > 0
        ? {
            en: "The countdowns have ended, and the failed nodes' pods have moved.",
            zh: "倒计时结束，故障节点上的 Pod 都已迁走。",
          }
        : {
            en: "Ten minutes later, the controller still suspects the network, and has evicted nothing.",
            zh: "十分钟过去了，控制器仍然怀疑是网络问题，没有驱逐任何 Pod。",
          },
    );
    return count;
  },
});
