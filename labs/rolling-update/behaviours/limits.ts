import type { RollingUpdateDeployment } from "@reconcile/api";
import { recreate, web } from "./scene";
import type { Builder, Context } from "./student";

function expectLimits(
  t: Context,
  settings: RollingUpdateDeployment,
  desired: number,
  [surge, unavailable]: [number, number],
): void {
  const call = `resolveFenceposts(${JSON.stringify(settings)}, ${desired})`;
  t.expect(t.student.limits.resolveFenceposts(settings, desired), { en: call, zh: call }).toEqual({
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
      en: "If both come out as 0, one pod may be unavailable",
      zh: "两者都算出 0 时，允许一个 Pod 不可用",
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
      t.expect(limitsOf(web(5, 1, 10)), {
        en: "5 replicas with maxSurge 1 and maxUnavailable 10",
        zh: "5 个副本，maxSurge 为 1，maxUnavailable 为 10",
      }).toEqual({ surge: 1, unavailable: 5 });
      t.expect(limitsOf(web(5, 1, 1, recreate)), {
        en: "The limits of the Recreate strategy",
        zh: "Recreate 策略的上下限",
      }).toEqual({ surge: 0, unavailable: 0 });
      for (const [replicas, maxSurge, maxUnavailable, surge, unavailable] of [
        [10, "25%", "25%", 3, 2],
        [2, 5, 1, 5, 1],
        [5, 0, "10%", 0, 1],
        [0, "25%", "25%", 0, 0],
      ] as const)
        t.expect(
          limitsOf({ ...web(replicas, maxSurge, maxUnavailable), status: { replicas: 20 } }),
          {
            en: `${replicas} desired replicas with maxSurge ${maxSurge} and maxUnavailable ${maxUnavailable}, while 20 pods exist`,
            zh: `期望 ${replicas} 个副本，maxSurge 为 ${maxSurge}，maxUnavailable 为 ${maxUnavailable}，现有 20 个 Pod`,
          },
        ).toEqual({ surge, unavailable });
      t.expect(limitsOf(web(5, 1, 1, { strategy: { type: "RollingUpdate" } })), {
        en: "5 replicas with the RollingUpdate strategy and no rollingUpdate field, so both settings are missing",
        zh: "5 个副本，策略是 RollingUpdate，但没有 rollingUpdate 字段，即两个参数都没有设置",
      }).toEqual({ surge: 0, unavailable: 1 });
    },
  );
}
