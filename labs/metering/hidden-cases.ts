import { hiddenCase } from "@/labs/world/testing/hidden-case";
import { audit } from "./behaviours/licenses";
import type { Builder, Context } from "./behaviours/student";

/** A meter with a calendar that no visible test uses. `restarted` crashes it, and returns the new one. */
function otherMeter(t: Context) {
  const process = t.sim().spawn("meter", ({ disk }) => ({
    onStart() {},
    meter: new (t.afresh().meter.Meter)(disk, { periodLength: 750, grace: 45 }),
  }));
  const restarted = () => {
    process.crash();
    process.restart();
    return process.component!.meter;
  };
  return { meter: process.component!.meter, restarted };
}

const eventOf = (id: string, time: number, units: number) => ({
  source: "edge-7",
  id,
  customer: "initech",
  time,
  units,
});

/** The visible rules of each stage, with other names and numbers. */
export function hiddenCases(lab: Builder): void {
  hiddenCase(
    lab,
    "once",
    { en: "Other events are counted exactly once", zh: "其他事件同样恰好计数一次" },
    (t, same) => {
      const { meter, restarted } = otherMeter(t);
      same(
        [
          eventOf("p", 5_300, 41),
          eventOf("q", 6_000, 17),
          eventOf("p", 5_300, 41),
          eventOf("r", 5_999, 230),
        ].map((event) => meter.record(event)),
        ["counted", "counted", "duplicate", "counted"],
      );
      const next = restarted();
      same(next.record(eventOf("q", 6_000, 17)), "duplicate");
      same(
        [6, 7, 8].map((period) => next.usage("initech", period)),
        [0, 271, 17],
      );
    },
  );

  hiddenCase(
    lab,
    "late",
    { en: "Periods close on time in another calendar", zh: "换用另一种账期，关账时间依然正确" },
    (t, same) => {
      const { meter } = otherMeter(t);
      same(
        [6_044, 6_045].map((now) => meter.close(7, now)),
        [false, true],
      );
      same([meter.record(eventOf("p", 3_100, 41)), meter.usage("initech", 8)], ["late", 41]);
    },
  );

  hiddenCase(
    lab,
    "plans",
    { en: "Invoices and limits are right for other plans", zh: "换用其他套餐，账单和限额依然正确" },
    (t, same) => {
      const { invoice, allows } = t.student.plans;
      const hobby = { fee: 470, included: 85 };
      const scale = { fee: 12_900, included: 2_150, unitPrice: 13 };

      same(
        invoice(
          [
            { plan: hobby, days: 11 },
            { plan: scale, days: 17 },
          ],
          1_777,
        ),
        { fee: 8016, included: 1339, overage: 5694 },
      );

      same(
        [
          allows(hobby, 84, "write"),
          allows(hobby, 85, "write"),
          allows(hobby, 91, "export"),
          allows(scale, 2_600, "write"),
        ],
        [true, false, true, true],
      );
    },
  );

  hiddenCase(
    lab,
    "licenses",
    { en: "audit checks other dependencies", zh: "audit 能检查其他依赖" },
    (t, same) => {
      const graph = {
        cli: ["MIT", "args", "term"],
        args: ["ISC OR MIT", "glob", "cli"],
        term: ["MPL-2.0", "ansi"],
        ansi: [""],
        unused: ["BUSL-1.1"],
      };
      same(audit(t, graph, ["cli"]), ["ansi", "glob", "term"]);
    },
  );
}
