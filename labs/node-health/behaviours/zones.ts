import type { ZoneState } from "../solution/zones";
import type { Builder, Context } from "./student";

/** The number of nodes that are down, the zone's size, and the expected result. */
type Case = readonly [down: number, size: number, expected: ZoneState | number];

function check(t: Context, name: "zoneState" | "taintInterval", cases: readonly Case[]): void {
  for (const [down, size, expected] of cases) {
    t.expect(t.student.zones[name]({ ready: size - down, notReady: down }), {
      en: `${name} for a zone in which ${down} of ${size} nodes are not ready`,
      zh: `可用区的 ${size} 个节点中有 ${down} 个未就绪时，${name} 的结果`,
    }).toBe(expected);
  }
}

export function zoneTests(lab: Builder): void {
  lab.test(
    "zones.full",
    { en: "A zone without a ready node is fully disrupted", zh: "没有就绪节点的可用区是完全中断" },
    (t) =>
      check(t, "zoneState", [
        [0, 5, "Normal"],
        [5, 5, "FullDisruption"],
        [1, 1, "FullDisruption"],
        [0, 0, "Normal"],
      ]),
  );

  lab.test(
    "zones.partial",
    {
      en: "A partial disruption takes three nodes and 55%",
      zh: "至少三个节点且达到 55% 才是部分中断",
    },
    (t) =>
      check(t, "zoneState", [
        [3, 5, "PartialDisruption"],
        [3, 4, "PartialDisruption"],
        [2, 3, "Normal"],
        [3, 6, "Normal"],
        [11, 20, "PartialDisruption"],
        [54, 100, "Normal"],
      ]),
  );

  lab.test(
    "zones.normal-rate",
    {
      en: "Healthy zones and dead zones are emptied at the normal rate",
      zh: "正常的和完全中断的可用区都按正常速率驱逐",
    },
    (t) =>
      check(t, "taintInterval", [
        [1, 5, 10_000],
        [1, 200, 10_000],
        [5, 5, 10_000],
        [200, 200, 10_000],
      ]),
  );

  lab.test(
    "zones.brakes",
    {
      en: "A partial disruption slows a large zone, and stops a small one",
      zh: "部分中断时，大可用区减速，小可用区暂停",
    },
    (t) =>
      check(t, "taintInterval", [
        [3, 5, Infinity],
        [30, 50, Infinity],
        [30, 51, 100_000],
      ]),
  );
}
