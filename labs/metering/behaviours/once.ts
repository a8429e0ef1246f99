import type { Disk } from "@reconcile/api";
import { expectEach, nameCases, numberCases } from "@/labs/world/testing/expect-each";
import { frozen } from "@/labs/world/testing/given";
import { Billing, calendar, customer, usageEvent } from "../play";
import type { Builder, Context } from "./student";

export const newBilling = (t: Context) => new Billing(t.sim(), () => t.afresh());

export function onceTests(lab: Builder): void {
  lab.test(
    "once.sums",
    { en: "Usage adds up per customer and period", zh: "用量按客户和账期累加" },
    (t) => {
      const billing = newBilling(t);
      for (const event of [
        usageEvent("1", 0, 5),
        usageEvent("2", 1_000, 7),
        usageEvent("3", 999, 5),
      ])
        billing.deliver(event);
      expectEach(
        t,
        billing.totals(),
        {
          en: "Periods are 1000 ms long. The 5 units at 0 ms and the 5 at 999 ms belong in period 0, and the 7 at 1000 ms in period 1",
          zh: "每期 1000 ms。0 ms 和 999 ms 的各 5 个单位应计入第 0 期，1000 ms 的 7 个单位应计入第 1 期",
        },
        nameCases([0, 1, 2], { en: "The total of period #", zh: "第 # 期的用量" }),
      ).toEqual([10, 7, 0]);
      t.expect(billing.meter.usage("globex", 0), {
        en: "A customer with no events should have a usage of 0",
        zh: "没有任何事件的客户，用量应为 0",
      }).toBe(0);
      billing.meter.record(frozen({ ...usageEvent("4", 0, 3), customer: "globex" }));
      t.expect(
        { acme: billing.totals()[0], globex: billing.meter.usage("globex", 0) },
        {
          en: 'The customer "acme" used 10 units and "globex" used 3. Each customer should have its own total',
          zh: "客户 acme 用了 10 个单位，globex 用了 3 个，两者应分开统计",
        },
      ).toEqual({ acme: 10, globex: 3 });
      billing.meter.record(frozen({ ...usageEvent("5", 1_000, 4), customer: "acme1" }));
      t.expect(billing.meter.usage(customer, 11), {
        en: 'The usage of customer "acme1" in period 1 should not count toward "acme" in period 11. Check that their disk keys differ',
        zh: "客户 acme1 第 1 期的用量不应算作 acme 第 11 期的。请检查两者在磁盘上的键是否相同",
      }).toBe(0);
    },
  );

  lab.test("once.retry", { en: "A retry isn't counted again", zh: "重试不会重复计数" }, (t) => {
    const billing = newBilling(t);
    const first = usageEvent("1", 100, 5);
    const second = usageEvent("2", 100, 5);
    expectEach(
      t,
      [second, first, second].map((event) => billing.deliver(event)),
      {
        en: "Event 2 arrived, then event 1, then event 2 again. Only the retry should be a duplicate",
        zh: "依次收到事件 2、1、2，只有最后的重试应算重复",
      },
      numberCases(3, { en: "Call # of record()", zh: "第 # 次 record() 的返回值" }),
    ).toEqual(["counted", "counted", "duplicate"]);
    t.expect(billing.totals()[0], {
      en: "Two events of 5 units and one retry should add up to 10",
      zh: "两个各 5 个单位的事件加一次重试，用量应是 10",
    }).toBe(10);
    for (const [field, value] of [
      ["customer", "globex"],
      ["time", 1_100],
      ["units", 9],
    ] as const) {
      t.expect(billing.meter.record({ ...first, [field]: value }), {
        en: `Event 1 arrived again with ${field} changed to ${value}. Only source and id identify an event, so it should be a duplicate`,
        zh: `再次收到事件 1，但 ${field} 变成了 ${value}。事件只由 source 和 id 确定，所以应算重复`,
      }).toBe("duplicate");
    }
    const empty = usageEvent("3", 2_000, 0);
    t.expect(
      { event: billing.deliver(empty), retry: billing.deliver(empty) },
      {
        en: "An event of 0 units should be counted, and its retry should be a duplicate",
        zh: "用量为 0 的事件应正常计入，它的重试应算重复",
      },
    ).toEqual({ event: "counted", retry: "duplicate" });
  });

  lab.test(
    "once.sources",
    { en: "An id is unique only within its source", zh: "id 只在同一个发送方内唯一" },
    (t) => {
      const billing = newBilling(t);
      const events = [
        usageEvent("11", 0, 5, "node1"),
        usageEvent("11", 0, 5, "node2"),
        usageEvent("1", 0, 5, "node11"),
      ];
      t.expect(
        events.map((event) => billing.deliver(event)),
        {
          en: 'Event 11 from source "node1", event 11 from "node2", and event 1 from "node11" are different events, so all should be counted. Results of record()',
          zh: "发送方 node1 的事件 11、node2 的事件 11、node11 的事件 1 是不同的事件，都应计入。record() 各次的返回值",
        },
      ).toEqual(["counted", "counted", "counted"]);
      for (const separator of "/:-_.,;|#@ ") {
        const source = `a${separator}b`;
        const id = `b${separator}c`;
        billing.meter.record(usageEvent("c", 0, 1, source));
        t.expect(billing.meter.record(usageEvent(id, 0, 1, "a")), {
          en: `Event "${id}" from source "a" is not the same as event "c" from source "${source}", so it should be counted. Use keyOf so that their disk keys differ`,
          zh: `发送方 "a" 的事件 "${id}" 与发送方 "${source}" 的事件 "c" 不是同一个，应当计入。用 keyOf 生成键就不会混淆`,
        }).toBe("counted");
      }
      t.expect(billing.meter.record(usageEvent("0", 0, 5, customer)), {
        en: 'Event "0" from source "acme" should be counted, even though the customer acme has usage in period 0. Event ids and totals need different disk keys',
        zh: '即使客户 acme 在第 0 期已有用量，发送方 "acme" 的事件 "0" 也应计入。id 和用量不能共用同一个键',
      }).toBe("counted");
    },
  );

  lab.test(
    "once.crash",
    { en: "An acknowledged event survives a crash", zh: "确认过的事件，崩溃后仍然在" },
    (t) => {
      const billing = newBilling(t);
      const event = usageEvent("1", 100, 5);
      billing.deliver(event);
      billing.restart();
      t.expect(billing.totals()[0], {
        en: "The 5 units that were recorded should survive a crash. Usage after the restart",
        zh: "已记录的 5 个单位不应因崩溃而丢失。重启后的用量",
      }).toBe(5);
      t.expect(billing.deliver(event), {
        en: "A retry after the crash should still be a duplicate",
        zh: "重启后收到的重试仍应算重复",
      }).toBe("duplicate");
      billing.deliver(usageEvent("2", 200, 7));
      billing.restart();
      t.expect(billing.totals()[0], {
        en: "The meter recorded 5 units, crashed, recorded 7 more, and crashed again. The total should be 12",
        zh: "记录 5 个单位后崩溃，再记录 7 个单位后又崩溃，用量应是 12",
      }).toBe(12);
      t.expect(billing.deliver(event), {
        en: "After the second crash, a retry of the first event should still be a duplicate",
        zh: "第二次崩溃之后，第一个事件的重试仍应算重复",
      }).toBe("duplicate");
    },
  );

  lab.test(
    "once.atomic",
    { en: "An event's id and its units are synced together", zh: "id 和用量要一起落盘" },
    (t) => {
      expectAtomic(t, false);
    },
  );
}

/** Cuts the power after `record`'s first sync, then retries the event. If `late`, the event's period is closed. */
export function expectAtomic(t: Context, late: boolean): void {
  const event = usageEvent("1", 100, 5);
  let syncsLeft = Infinity;
  const process = t.sim().spawn("meter", ({ disk }) => {
    const failing: Disk = { ...disk, sync: () => (syncsLeft-- > 0 ? disk.sync() : undefined) };
    const { Meter } = t.afresh().meter;
    return { onStart() {}, meter: new Meter(failing, calendar) };
  });
  if (late) process.component!.meter.close(0, 1_200);
  syncsLeft = 1;
  process.component!.meter.record({ ...event });
  process.crash();
  process.restart();
  const { meter } = process.component!;
  meter.record(event);
  t.expect(meter.usage(customer, late ? 1 : 0), {
    en: `The power failed right after record's first sync(), and the ${late ? "late " : ""}event was retried. Its 5 units should be counted exactly once. Final usage`,
    zh: `record 第一次 sync() 之后立刻断电，这个${late ? "迟到的" : ""}事件随后被重试。它的 5 个单位应恰好计入一次。最终的用量`,
  }).toBe(5);
}
