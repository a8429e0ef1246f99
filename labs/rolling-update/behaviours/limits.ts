import type { RollingUpdateDeployment } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { recreate, web } from "./scene";
import type { Builder, Context } from "./student";

function expectLimits(
  t: Context,
  settings: RollingUpdateDeployment,
  desired: number,
  [surge, unavailable]: [number, number],
): void {
  const call = `resolveFenceposts(${JSON.stringify(settings)}, ${desired})`;
  t.expect(t.student.limits.resolveFenceposts(frozen(settings), desired), {
    en: call,
    zh: call,
  }).toEqual({
    surge,
    unavailable,
  });
}

export function limitsTests(lab: Builder): void {
  lab.test(
    "limits.rounding",
    {
      en: "maxSurge rounds up, maxUnavailable rounds down",
      zh: "maxSurge 向上取整，maxUnavailable 向下取整",
    },
    (t) => {
      expectLimits(t, { maxSurge: 2, maxUnavailable: 1 }, 10, [2, 1]);
      expectLimits(t, { maxSurge: "25%", maxUnavailable: "25%" }, 10, [3, 2]);
      expectLimits(t, { maxSurge: "25%", maxUnavailable: "25%" }, 1, [1, 0]);
      expectLimits(t, { maxUnavailable: "39%" }, 10, [0, 3]);
      expectLimits(t, { maxSurge: "21%" }, 10, [3, 0]);
      expectLimits(t, { maxSurge: "7%", maxUnavailable: "29%" }, 100, [7, 29]);
      expectLimits(t, { maxSurge: "200%", maxUnavailable: 9 }, 3, [6, 9]);
    },
  );
  lab.test(
    "limits.never-stuck",
    {
      en: "If both limits round to 0, one pod may be unavailable",
      zh: "surge 和 unavailable 都算出 0 时，允许一个 Pod 不可用",
    },
    (t) => {
      expectLimits(t, { maxSurge: 0, maxUnavailable: "10%" }, 5, [0, 1]);
      expectLimits(t, {}, 5, [0, 1]);
      expectLimits(t, { maxSurge: "0%", maxUnavailable: 0 }, 5, [0, 1]);
      expectLimits(t, { maxSurge: "25%", maxUnavailable: "25%" }, 0, [0, 1]);
    },
  );
  lab.test(
    "limits.deployment",
    {
      en: "A Deployment's limits depend on its size and strategy",
      zh: "Deployment 的上下限取决于副本数和策略",
    },
    (t) => {
      const { limitsOf } = t.student.limits;
      t.expect(limitsOf(frozen(web(5, 1, 10))), {
        en: "With 5 replicas, maxSurge 1 and maxUnavailable 10, unavailable should be capped at 5",
        zh: "有 5 个副本，maxSurge 为 1，maxUnavailable 为 10 时，unavailable 最多只能是 5",
      }).toEqual({ surge: 1, unavailable: 5 });
      t.expect(limitsOf(frozen(web(5, 1, 1, recreate))), {
        en: "With the Recreate strategy, both limits should be 0",
        zh: "策略为 Recreate 时，surge 和 unavailable 都应为 0",
      }).toEqual({ surge: 0, unavailable: 0 });
      for (const [replicas, maxSurge, maxUnavailable, surge, unavailable] of [
        [10, "25%", "25%", 3, 2],
        [2, 5, 1, 5, 1],
        [5, 0, "10%", 0, 1],
        [0, "25%", "25%", 0, 0],
      ] as const) {
        t.expect(
          limitsOf({ ...web(replicas, maxSurge, maxUnavailable), status: { replicas: 20 } }),
          {
            en: `The Deployment wants ${replicas} replicas, with maxSurge ${maxSurge} and maxUnavailable ${maxUnavailable}. The limits should be based on that size, not on the 20 pods that exist`,
            zh: `期望 ${replicas} 个副本，maxSurge 为 ${maxSurge}，maxUnavailable 为 ${maxUnavailable}。应按期望值计算，而不是现有的 20 个 Pod`,
          },
        ).toEqual({ surge, unavailable });
      }
      t.expect(limitsOf(web(5, 1, 1, { strategy: { type: "RollingUpdate" } })), {
        en: "The strategy is RollingUpdate, but there is no rollingUpdate field. Both settings count as 0, so unavailable should be 1",
        zh: "策略是 RollingUpdate，但没有 rollingUpdate 字段。两个参数都按 0 算，所以 unavailable 应为 1",
      }).toEqual({ surge: 0, unavailable: 1 });
    },
  );
}
