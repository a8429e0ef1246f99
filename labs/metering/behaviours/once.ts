import type { Disk } from "@reconcile/api";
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
      t.expect(billing.totals(), {
        en: "Periods 0 to 2 (1000 ms each), after 5 units at 0 ms, 7 at 1000 ms and 5 at 999 ms",
        zh: "每期 1000 ms。0 ms 用了 5，1000 ms 用了 7，999 ms 用了 5，第 0 到 2 期的用量",
      }).toEqual([10, 7, 0]);
      t.expect(billing.meter.usage("globex", 0), {
        en: "The usage of a customer with no events",
        zh: "没有任何事件的客户的用量",
      }).toBe(0);
      billing.meter.record({ ...usageEvent("4", 0, 3), customer: "globex" });
      t.expect(
        { acme: billing.totals()[0], globex: billing.meter.usage("globex", 0) },
        {
          en: "Period 0, after acme used 10 units and globex 3",
          zh: "acme 用了 10，globex 用了 3，各自第 0 期的用量",
        },
      ).toEqual({ acme: 10, globex: 3 });
      billing.meter.record({ ...usageEvent("5", 1_000, 4), customer: "acme1" });
      t.expect(billing.meter.usage(customer, 11), {
        en: "The usage of acme in period 11, after acme1 used 4 units in period 1",
        zh: "acme1 在第 1 期用了 4 之后，acme 第 11 期的用量",
      }).toBe(0);
    },
  );

  lab.test("once.retry", { en: "A retry isn't counted again", zh: "重试不会重复计数" }, (t) => {
    const billing = newBilling(t);
    const [first, second] = [usageEvent("1", 100, 5), usageEvent("2", 100, 5)];
    t.expect(
      [second, first, second].map((event) => billing.deliver(event)),
      { en: "Receipts for the events 2, 1 and 2 again", zh: "依次收到事件 2、1、2，各自的回执" },
    ).toEqual(["counted", "counted", "duplicate"]);
    t.expect(billing.totals()[0], {
      en: "Usage after two events of 5 units and one retry",
      zh: "两个用量为 5 的事件加一次重试之后的用量",
    }).toBe(10);
    for (const [field, value] of [
      ["customer", "globex"],
      ["time", 1_100],
      ["units", 9],
    ] as const)
      t.expect(billing.meter.record({ ...first, [field]: value }), {
        en: `The receipt for event 1 again, now with ${field} ${value}. Only source and id identify an event`,
        zh: `再次收到事件 1，但 ${field} 变成了 ${value}，得到的回执。事件只由 source 和 id 确定`,
      }).toBe("duplicate");
    const empty = usageEvent("3", 2_000, 0);
    t.expect([billing.deliver(empty), billing.deliver(empty)], {
      en: "Receipts for an event of 0 units, and for its retry",
      zh: "用量为 0 的事件及其重试，各自的回执",
    }).toEqual(["counted", "duplicate"]);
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
          en: "Receipts for id 11 from node1, id 11 from node2, and id 1 from node11",
          zh: "node1 的 11 号、node2 的 11 号、node11 的 1 号事件，各自的回执",
        },
      ).toEqual(["counted", "counted", "counted"]);
      for (const separator of "/:-_.,;|#@ ") {
        const [source, id] = [`a${separator}b`, `b${separator}c`];
        billing.meter.record(usageEvent("c", 0, 1, source));
        t.expect(billing.meter.record(usageEvent(id, 0, 1, "a")), {
          en: `The receipt for id "${id}" from source "a", after id "c" from source "${source}". keyOf keeps such keys apart`,
          zh: `先收到发送方 "${source}" 的事件 "c"，再收到发送方 "a" 的事件 "${id}"，后者的回执。keyOf 生成的 key 不会混淆`,
        }).toBe("counted");
      }
      t.expect(billing.meter.record(usageEvent("0", 0, 5, customer)), {
        en: 'The receipt for id "0" from source "acme", when the customer acme has usage in period 0. Ids and totals need different keys',
        zh: '客户 acme 在第 0 期已有用量，这时收到发送方 "acme" 的事件 "0"，得到的回执。id 和用量不能共用同一个 key',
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
        en: "Usage after 5 units and a crash",
        zh: "记录用量 5 之后崩溃，重启后的用量",
      }).toBe(5);
      t.expect(billing.deliver(event), {
        en: "The receipt for a retry after the crash",
        zh: "重启后收到重试，得到的回执",
      }).toBe("duplicate");
      billing.deliver(usageEvent("2", 200, 7));
      billing.restart();
      t.expect(billing.totals()[0], {
        en: "Usage after 5 units, a crash, 7 more units and another crash",
        zh: "记录用量 5，崩溃，再记录用量 7，再次崩溃之后的用量",
      }).toBe(12);
      t.expect(billing.deliver(event), {
        en: "The receipt for a retry of the first event after the second crash",
        zh: "第二次崩溃之后收到第一个事件的重试，得到的回执",
      }).toBe("duplicate");
    },
  );

  lab.test(
    "once.atomic",
    { en: "The id and the units are stored together", zh: "id 和用量要一起落盘" },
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
    en: `The power fails right after record's first sync(), and the ${late ? "late " : ""}event of 5 units is retried. The usage`,
    zh: `record 第一次 sync() 之后立刻断电，这个用量为 5 的${late ? "迟到" : ""}事件随后被重试，最终的用量`,
  }).toBe(5);
}
