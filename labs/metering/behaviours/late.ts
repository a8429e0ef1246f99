import { expectEach, nameCases, numberCases } from "@/labs/world/testing/expect-each";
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
      {
        en: "Every unit should be billed exactly once. Total over all periods",
        zh: "用量应不重不漏地计费。各期的总和",
      },
    ).toBe(events.reduce((sum, { units }) => sum + units, 0));
    expectEach(
      t,
      totals.slice(0, 2),
      {
        en: "The totals of periods 0 and 1 should not change after they are closed",
        zh: "第 0、1 期关账之后，用量不应再变",
      },
      nameCases([0, 1], { en: "The total of period #", zh: "第 # 期的用量" }),
    ).toEqual(billing.invoiced);
  });
}

export function lateTests(lab: Builder): void {
  lab.test(
    "late.grace",
    { en: "A period stays open until its grace period ends", zh: "宽限期内不能关账" },
    (t) => {
      const billing = newBilling(t);
      t.expect(billing.close(0, 1_199), {
        en: "The period ends at 1000 ms, with a 200 ms grace period, so calling close at 1199 ms should return false",
        zh: "账期在 1000 ms 结束，宽限 200 ms，在 1199 ms 调用 close 应返回 false",
      }).toBe(false);
      t.expect(billing.deliver(usageEvent("1", 900, 5)), {
        en: "A close that came too early should leave the period open, so the next event should be counted",
        zh: "过早的 close 不应关账，之后的事件应正常计入",
      }).toBe("counted");
      t.expect(billing.close(0, 1_200), {
        en: "The grace period is over at 1200 ms, so close should return true",
        zh: "1200 ms 时宽限期已过，close 应返回 true",
      }).toBe(true);
      t.expect(
        {
          "close(2)": billing.close(2, 3_199),
          "event in period 1": billing.deliver(usageEvent("2", 1_000, 5)),
        },
        {
          en: "close(2) at 3199 ms is too early, so it should close no period at all, not even period 1",
          zh: "在 3199 ms 调用 close(2) 还太早，不应关闭任何账期，第 1 期也不例外",
        },
      ).toEqual({ "close(2)": false, "event in period 1": "counted" });
      t.expect(billing.close(2, 3_200), {
        en: "close(2) at 3200 ms should return true",
        zh: "在 3200 ms 调用 close(2) 应返回 true",
      }).toBe(true);
      const { Meter } = t.student.meter;
      const { meter } = t.sim().spawn("meter", ({ disk }) => ({
        onStart() {},
        meter: new Meter(disk, { periodLength: 60, grace: 0 }),
      })).component!;
      t.expect(
        { "at 119 ms": meter.close(1, 119), "at 120 ms": meter.close(1, 120) },
        {
          en: "With 60 ms periods and no grace period, close(1) should succeed from 120 ms on",
          zh: "每期 60 ms，没有宽限期，close(1) 应从 120 ms 起才成功",
        },
      ).toEqual({ "at 119 ms": false, "at 120 ms": true });
    },
  );

  lab.test(
    "late.carried",
    { en: "Late usage goes into the first open period", zh: "迟到的用量计入第一个未关账的账期" },
    (t) => {
      const billing = newBilling(t);
      billing.close(1, 2_200);
      t.expect(billing.deliver(usageEvent("1", 900, 5)), {
        en: "After close(1), a new event for period 0 should be reported as late",
        zh: "close(1) 之后，第 0 期的新事件应返回 late",
      }).toBe("late");
      expectEach(
        t,
        billing.totals(),
        {
          en: "After close(1), 5 late units from period 0 should go into period 2",
          zh: "close(1) 之后，第 0 期迟到的 5 个单位应计入第 2 期",
        },
        nameCases([0, 1, 2], { en: "The total of period #", zh: "第 # 期的用量" }),
      ).toEqual([0, 0, 5]);
      const mixed = newBilling(t);
      mixed.deliver(usageEvent("1", 900, 1));
      mixed.deliver(usageEvent("2", 1_100, 20));
      mixed.close(0, 1_200);
      expectEach(
        t,
        [usageEvent("3", 999, 300), usageEvent("4", 1_000, 4_000), usageEvent("5", 2_000, 7)].map(
          (event) => mixed.deliver(event),
        ),
        {
          en: "After close(0), events arrived for periods 0, 1 and 2. Only the first should be late",
          zh: "close(0) 之后收到第 0、1、2 期的事件，只有第一个应算迟到",
        },
        numberCases(3, { en: "Call # of record()", zh: "第 # 次 record() 的返回值" }),
      ).toEqual(["late", "counted", "counted"]);
      expectEach(
        t,
        mixed.totals(),
        {
          en: "Periods 0 and 1 had 1 and 20 units when close(0) was called. Then 300, 4000 and 7 units arrived for periods 0, 1 and 2. The 300 late units should go into period 1",
          zh: "close(0) 时第 0、1 期的用量是 1 和 20。之后第 0、1、2 期又分别收到 300、4000、7 个单位，迟到的 300 应计入第 1 期",
        },
        nameCases([0, 1, 2], { en: "The total of period #", zh: "第 # 期的用量" }),
      ).toEqual([1, 4_320, 7]);
    },
  );

  lab.test(
    "late.retry",
    {
      en: "A retry that arrives after its period has closed is still a duplicate",
      zh: "关账之后才到达的重试仍算重复",
    },
    (t) => {
      const billing = newBilling(t);
      const onTime = usageEvent("1", 800, 5);
      const late = usageEvent("2", 900, 7);
      billing.deliver(onTime);
      billing.close(0, 1_200);
      expectEach(
        t,
        [onTime, late, late].map((event) => billing.deliver(event)),
        {
          en: "Event 1 was counted before its period closed. Then event 1 arrived again, and event 2 arrived twice. Both retries should be duplicates",
          zh: "事件 1 在关账前已计入，关账后依次收到事件 1、2、2。两次重试都应算重复",
        },
        numberCases(3, { en: "Call # of record()", zh: "第 # 次 record() 的返回值" }),
      ).toEqual(["duplicate", "late", "duplicate"]);
      billing.restart();
      expectEach(
        t,
        billing.totals(),
        {
          en: "The meter received 5 units on time and 7 late. Retries and a crash should not change the totals",
          zh: "5 个单位按时到达，7 个单位迟到。重试和崩溃都不应改变用量",
        },
        nameCases([0, 1, 2], { en: "The total of period #", zh: "第 # 期的用量" }),
      ).toEqual([5, 7, 0]);
      billing.close(1, 2_200);
      t.expect(billing.deliver(late), {
        en: "After a crash and close(1), a retry of the late event should still be a duplicate",
        zh: "崩溃重启并 close(1) 之后，迟到事件的重试仍应算重复",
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
      expectEach(
        t,
        billing.totals(),
        {
          en: "The test ran close(1), crashed the meter, and ran close(0). Period 1 should stay closed, so 5 units that arrive late for it belong in period 2",
          zh: "先 close(1)，崩溃重启，再 close(0)。第 1 期应保持关账，它迟到的 5 个单位应计入第 2 期",
        },
        nameCases([0, 1, 2], { en: "The total of period #", zh: "第 # 期的用量" }),
      ).toEqual([0, 0, 5]);
      t.expect(
        { "close(1)": billing.close(1, 2_400), "close(0)": billing.close(0, 2_400) },
        {
          en: "Closing a period that is already closed should return true",
          zh: "对已关账的账期再调用 close，应返回 true",
        },
      ).toEqual({ "close(1)": true, "close(0)": true });
      for (const period of [8, 10, 9]) billing.close(period, 11_200);
      billing.restart();
      billing.deliver(usageEvent("2", 1_500, 7));
      t.expect(billing.meter.usage(customer, 11), {
        en: "After close(8), close(10), close(9) and a crash, 7 late units should go into period 11. Total for period 11",
        zh: "依次 close(8)、close(10)、close(9) 并崩溃重启之后，迟到的 7 个单位应计入第 11 期。该期的用量",
      }).toBe(7);
    },
  );

  lab.test(
    "late.storm",
    {
      en: "Every unit is billed exactly once under random faults",
      zh: "无论出什么故障，用量都不重不漏",
    },
    (t) => storms(t, 2),
  );
}
