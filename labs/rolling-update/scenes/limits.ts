import { scene } from "@/lib/contract/scene";
import type { WrittenText } from "@/lib/contract/text";
import { draw, layout, places, replicas, rollOut, type Counts } from "./shared/two-sets";

function describe(before: Counts, after: Counts): WrittenText {
  const added = after.new - before.new;
  const removed = before.old - after.old;
  if (after.old === 0 && after.available === replicas) {
    return {
      en: "The rollout is complete. It never rose above the ceiling, or fell below the floor.",
      zh: "发布完成。全程没有超过上限，也没有跌破下限。",
    };
  }
  if (added > 0) {
    return {
      en: `There is room under the ceiling, so the new ReplicaSet grows to ${after.new}.`,
      zh: `上限之内还有名额，新 ReplicaSet 扩到 ${after.new} 个。`,
    };
  }
  if (removed > 0 && after.newAvailable > 0) {
    return {
      en: `With ${after.newAvailable} of the new pods available, the old ReplicaSet may shrink to ${after.old}.`,
      zh: `已有 ${after.newAvailable} 个新 Pod 可用，旧 ReplicaSet 可以缩到 ${after.old} 个。`,
    };
  }
  if (removed > 0) {
    return {
      en: `The floor allows the old ReplicaSet to shrink to ${after.old}.`,
      zh: `下限允许旧 ReplicaSet 缩到 ${after.old} 个。`,
    };
  }
  return { en: "Another new pod becomes available.", zh: "又有新 Pod 变为可用。" };
}

export default scene({
  layout,
  places,
  controls: {
    maxSurge: { label: "maxSurge", options: [1, 2, 4] },
    maxUnavailable: { label: "maxUnavailable", options: [0, 1, 2] },
  },
  run({ show }, rollingUpdate) {
    const ceiling = replicas + rollingUpdate.maxSurge;
    const floor = replicas - rollingUpdate.maxUnavailable;
    const note = { en: `ceiling ${ceiling}, floor ${floor}`, zh: `上限 ${ceiling}，下限 ${floor}` };
    const states = rollOut({ rollingUpdate });
    for (const [i, counts] of states.entries()) {
      const picture = draw(counts);
      show(
        i === 0
          ? {
              en: `There may be at most ${ceiling} pods, and ${floor} must stay available.`,
              zh: `Pod 总数最多 ${ceiling} 个，可用的至少 ${floor} 个。`,
            }
          : describe(states[i - 1]!, counts),
        { ...picture, counts: { items: picture.counts, note } },
      );
    }
  },
});
