import { Billing, customer, usageEvent } from "../play";
import { expectAtomic, newBilling } from "./once";
import type { Builder, Context } from "./student";

export const lateStage = { en: "Stage 2: late data", zh: "阶段 2：迟到的数据" };

/** Random usage over a network that loses, repeats and reorders messages, while the meter crashes. */
export function storms(t: Context, count: number) {
  return t.seeds(count, (seed) => {
    const sim = t.sim({ seed, network: { delay: { kind: "uniform", min: 5, max: 60 } } });
    const { random } = sim;
    const events = Array.from({ length: 8 }, (_, i) =>
      usageEvent(`${i + 1}`, random.int(1, 1_999), random.int(1, 9)),
    );
    const billing = new Billing(sim, () => t.afresh());
    billing.start(events);
    sim.inject([
      { kind: "network", at: 1, for: 2_500, loss: 0.4, duplicate: 0.2, reorder: 0.5 },
      { kind: "crash", process: "meter", at: random.int(600, 2_200), for: 300 },
    ]);
    sim.runSync({ until: 3_000 });
    const totals = billing.totals();
    t.expect(
      totals.reduce((sum, units) => sum + units),
      { en: "Units billed over all periods", zh: "各期计费用量的总和" },
    ).toBe(events.reduce((sum, { units }) => sum + units, 0));
    t.expect(totals.slice(0, 2), {
      en: "Periods 0 and 1, compared with when they were closed",
      zh: "第 0、1 期的用量，与关账时相比",
    }).toEqual(billing.invoiced);
  });
}

export function lateTests(lab: Builder): void {
  lab.test(
    "late.grace",
    { en: "A period stays open through its grace time", zh: "宽限期内不能关账" },
    (t) => {
      const billing = newBilling(t);
      t.expect(billing.close(0, 1_199), {
        en: "close at 1199 ms, for a period that ends at 1000 ms with 200 ms of grace",
        zh: "账期在 1000 ms 结束，宽限 200 ms，在 1199 ms 调用 close",
      }).toBe(false);
      t.expect(billing.deliver(usageEvent("1", 900, 5)), {
        en: "The receipt for an event after a close that came too early",
        zh: "过早的 close 之后收到事件，得到的回执",
      }).toBe("counted");
      t.expect(billing.close(0, 1_200), {
        en: "close at 1200 ms",
        zh: "在 1200 ms 调用 close",
      }).toBe(true);
      t.expect([billing.close(2, 3_199), billing.deliver(usageEvent("2", 1_000, 5))], {
        en: "close(2) at 3199 ms is too early, so it must close no period at all. Its result, and the receipt for an event of period 1",
        zh: "在 3199 ms 调用 close(2) 还太早，不应关闭任何账期。它的返回值，以及随后第 1 期事件的回执",
      }).toEqual([false, "counted"]);
      t.expect(billing.close(2, 3_200), {
        en: "close(2) at 3200 ms",
        zh: "在 3200 ms 调用 close(2)",
      }).toBe(true);
      const { Meter } = t.student.meter;
      const { meter } = t.sim().spawn("meter", ({ disk }) => ({
        onStart() {},
        meter: new Meter(disk, { periodLength: 60, grace: 0 }),
      })).component!;
      t.expect([meter.close(1, 119), meter.close(1, 120)], {
        en: "close(1) at 119 ms and at 120 ms, with periods of 60 ms and no grace",
        zh: "每期 60 ms，没有宽限期。分别在 119 ms 和 120 ms 调用 close(1)",
      }).toEqual([false, true]);
    },
  );

  lab.test(
    "late.carried",
    { en: "Late usage goes into the first open period", zh: "迟到的用量计入第一个未关账的账期" },
    (t) => {
      const billing = newBilling(t);
      billing.close(1, 2_200);
      t.expect(billing.deliver(usageEvent("1", 900, 5)), {
        en: "The receipt for an event of period 0 after close(1)",
        zh: "close(1) 之后收到第 0 期的事件，得到的回执",
      }).toBe("late");
      t.expect(billing.totals(), {
        en: "Periods 0 to 2, after close(1) and 5 late units from period 0",
        zh: "close(1) 之后收到第 0 期迟到的用量 5，第 0 到 2 期的用量",
      }).toEqual([0, 0, 5]);
      const mixed = newBilling(t);
      mixed.deliver(usageEvent("1", 900, 1));
      mixed.deliver(usageEvent("2", 1_100, 20));
      mixed.close(0, 1_200);
      t.expect(
        [usageEvent("3", 999, 300), usageEvent("4", 1_000, 4_000), usageEvent("5", 2_000, 7)].map(
          (event) => mixed.deliver(event),
        ),
        {
          en: "Receipts for events of periods 0, 1 and 2, after close(0)",
          zh: "close(0) 之后收到第 0、1、2 期的事件，各自的回执",
        },
      ).toEqual(["late", "counted", "counted"]);
      t.expect(mixed.totals(), {
        en: "Periods 0 and 1 had 1 and 20 units at close(0). Then came 300 units for period 0, 4000 for period 1 and 7 for period 2. The totals",
        zh: "close(0) 时第 0、1 期的用量是 1 和 20。之后收到第 0 期的 300、第 1 期的 4000、第 2 期的 7，各期的用量",
      }).toEqual([1, 4_320, 7]);
    },
  );

  lab.test(
    "late.retry",
    { en: "A late retry is still a retry", zh: "迟到的重试仍然是重试" },
    (t) => {
      const billing = newBilling(t);
      const [onTime, late] = [usageEvent("1", 800, 5), usageEvent("2", 900, 7)];
      billing.deliver(onTime);
      billing.close(0, 1_200);
      t.expect(
        [onTime, late, late].map((event) => billing.deliver(event)),
        {
          en: "Event 1 was counted before its period closed. Receipts for 1, 2 and 2 afterward",
          zh: "事件 1 在关账前已计入。关账后依次收到 1、2、2，各自的回执",
        },
      ).toEqual(["duplicate", "late", "duplicate"]);
      billing.restart();
      t.expect(billing.totals(), {
        en: "Periods 0 to 2, after 5 units on time, 7 late units, retries of both, and a crash",
        zh: "按时收到用量 5，迟到用量 7，两者都重试过，随后崩溃。第 0 到 2 期的用量",
      }).toEqual([5, 7, 0]);
      billing.close(1, 2_200);
      t.expect(billing.deliver(late), {
        en: "The receipt for a retry of the late event, after a crash and close(1)",
        zh: "崩溃重启并 close(1) 之后，再次收到那个迟到的事件，得到的回执",
      }).toBe("duplicate");
      expectAtomic(t, true);
    },
  );

  lab.test(
    "late.stays-closed",
    { en: "A closed period never reopens", zh: "关账之后不会重新打开" },
    (t) => {
      const billing = newBilling(t);
      billing.close(1, 2_200);
      billing.restart();
      billing.close(0, 2_300);
      billing.deliver(usageEvent("1", 1_500, 5));
      t.expect(billing.totals(), {
        en: "Periods 0 to 2, after close(1), a crash, close(0), and 5 units from period 1",
        zh: "先 close(1)，崩溃重启，再 close(0)，然后收到第 1 期的用量 5，第 0 到 2 期的用量",
      }).toEqual([0, 0, 5]);
      t.expect([billing.close(1, 2_400), billing.close(0, 2_400)], {
        en: "The results of close(1) and close(0) at 2400 ms, when both periods are already closed",
        zh: "第 0、1 期都已关账，在 2400 ms 再调用 close(1) 和 close(0) 的返回值",
      }).toEqual([true, true]);
      for (const period of [8, 10, 9]) billing.close(period, 11_200);
      billing.restart();
      billing.deliver(usageEvent("2", 1_500, 7));
      t.expect(billing.meter.usage(customer, 11), {
        en: "Period 11, after close(8), close(10), close(9), a crash, and 7 late units",
        zh: "依次 close(8)、close(10)、close(9)，崩溃重启，再收到迟到的用量 7，第 11 期的用量",
      }).toBe(7);
    },
  );

  lab.test(
    "late.storm",
    { en: "Every unit is billed once, whatever fails", zh: "无论出什么故障，用量都不重不漏" },
    (t) => storms(t, 2),
  );
}
