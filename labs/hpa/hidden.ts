import { suite } from "@/lib/grader/harness/api";
import { decideStage, follow } from "./behaviours/decide";
import { percent, pods } from "./behaviours/limits";
import { replicasOf } from "./behaviours/missing";
import type { Modules } from "./behaviours/student";
import { hiddenCases } from "./hidden-cases";
import * as reference from "./solution";

/**
 * Random inputs, compared with the reference. It always runs first, so student code can't
 * influence it.
 */
export default suite<Modules>((lab) => {
  lab.group("missing", { en: "Stage 3: missing metrics", zh: "阶段 3：处理缺失的指标" }, () => {
    lab.test(
      "hidden.fleets",
      {
        en: "Random mixes of ready, unready and missing pods",
        zh: "就绪、未就绪和缺失的 Pod 随机组合",
      },
      (t) => {
        const { random } = t.sim();
        for (let i = 0; i < 40; i++) {
          const usage = Array.from({ length: random.int(1, 5) }, () => random.int(0, 120));
          // A multiple of 5 can land exactly on the tolerance or on a whole replica count, where
          // floating-point error would decide the result.
          const total = usage.reduce((sum, value) => sum + value, 0);
          if (total % 5 === 0) continue;
          const fleet = {
            usage,
            current: random.int(1, 8),
            unready: random.int(0, 2),
            missing: random.int(0, 2),
          };
          const expected = replicasOf(reference, fleet);
          t.expect(replicasOf(t.student, fleet), {
            en: "replicasForPods returned the wrong count for a random set of pods",
            zh: "对随机生成的一组 Pod，replicasForPods 的结果不对",
          }).toBe(expected);
        }
      },
    );
  });

  lab.group("decide", decideStage, () => {
    lab.test(
      "hidden.behaviors",
      { en: "Random proposals under random windows and policies", zh: "随机的指标、窗口和策略" },
      (t) => {
        const { random } = t.sim();
        const rules = () => ({
          stabilizationWindowSeconds: random.pick([0, 120, 300]),
          selectPolicy: random.pick(["Max", "Min"] as const),
          // These percentages are exact in floating point, so the order of operations can't matter.
          policies: [
            pods(random.int(1, 5), random.pick([60, 180])),
            percent(random.pick([25, 50, 100]), 120),
          ],
        });
        for (let i = 0; i < 6; i++) {
          const spec = {
            minReplicas: random.int(1, 4),
            maxReplicas: 24,
            behavior: i === 0 ? undefined : { scaleUp: rules(), scaleDown: rules() },
          };
          const proposals = Array.from({ length: 16 }, () => random.int(0, 30));
          const expected = follow(reference, spec, 8, proposals);
          t.expect(follow(t.student, spec, 8, proposals), {
            en: "The replica counts are wrong for a random spec.behavior",
            zh: "使用随机生成的 spec.behavior 时，各轮的副本数不对",
          }).toEqual(expected);
        }
      },
    );
  });

  hiddenCases(lab);
});
