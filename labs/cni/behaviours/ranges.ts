import type { AddressRange } from "@reconcile/api";
import { CNIError } from "@reconcile/api";
import type { Builder, Context } from "./student";

/** Ranges of which all fields are given, so that a test of the order needs nothing else. */
const first = {
  subnet: "10.0.0.0/29",
  rangeStart: "10.0.0.1",
  rangeEnd: "10.0.0.6",
  gateway: "10.0.0.1",
};
const second = {
  subnet: "10.0.1.0/30",
  rangeStart: "10.0.1.1",
  rangeEnd: "10.0.1.2",
  gateway: "10.0.1.1",
};

/** The code of the error with which a range is refused. */
function refusal(t: Context, range: AddressRange): number | string {
  try {
    t.student.ranges.completeRange(range);
    return "no error";
  } catch (error) {
    if (error instanceof CNIError) return error.code;
    throw error;
  }
}

export function rangeTests(lab: Builder): void {
  lab.test(
    "ranges.defaults",
    { en: "A subnet is enough: the rest has defaults", zh: "只给子网就够了，其余都有默认值" },
    (t) => {
      t.expect(t.student.ranges.completeRange({ subnet: "10.244.1.0/24" }), {
        en: 'completeRange({ subnet: "10.244.1.0/24" }). The last address is the broadcast address: it goes to everyone, so no container can have it',
        zh: 'completeRange({ subnet: "10.244.1.0/24" })。最后一个地址是广播地址，发往所有机器，不能分给容器',
      }).toEqual({
        subnet: "10.244.1.0/24",
        rangeStart: "10.244.1.1",
        rangeEnd: "10.244.1.254",
        gateway: "10.244.1.1",
      });
    },
  );

  lab.test(
    "ranges.given",
    { en: "Values from the configuration are kept", zh: "配置里写明的值保持不变" },
    (t) => {
      const range = {
        subnet: "10.244.1.0/24",
        rangeStart: "10.244.1.20",
        rangeEnd: "10.244.1.50",
        gateway: "10.244.1.254",
      };
      t.expect(t.student.ranges.completeRange(range), {
        en: "completeRange of a range in which every field is given",
        zh: "所有字段都已给出时，completeRange 的结果",
      }).toEqual(range);
      const defaults = {
        subnet: "10.0.1.128/25",
        rangeStart: "10.0.1.129",
        rangeEnd: "10.0.1.254",
        gateway: "10.0.1.129",
      };
      const inSmall = {
        subnet: "10.0.0.0/28",
        rangeStart: "10.0.0.1",
        rangeEnd: "10.0.0.14",
        gateway: "10.0.0.1",
      };
      for (const [base, given] of [
        [defaults, {}],
        [defaults, { rangeStart: "10.0.1.200" }],
        [defaults, { rangeEnd: "10.0.1.200" }],
        [defaults, { gateway: "10.0.1.200" }],
        [inSmall, { rangeStart: "10.0.0.9", rangeEnd: "10.0.0.10" }],
        [inSmall, { rangeStart: "10.0.0.9", rangeEnd: "10.0.0.9" }],
      ] as const) {
        const partial = { subnet: base.subnet, ...given };
        t.expect(t.student.ranges.completeRange(partial), {
          en: `completeRange(${JSON.stringify({ subnet: base.subnet, ...given })}). Each default depends only on the subnet`,
          zh: `completeRange(${JSON.stringify({ subnet: base.subnet, ...given })})。每个默认值都只取决于子网`,
        }).toEqual({ ...base, ...given });
      }
    },
  );

  lab.test("ranges.ipv6", { en: "IPv6 has no broadcast address", zh: "IPv6 没有广播地址" }, (t) => {
    t.expect(t.student.ranges.completeRange({ subnet: "fd00:10::/120" }).rangeEnd, {
      en: 'rangeEnd of completeRange({ subnet: "fd00:10::/120" }). In IPv6 the last address of a subnet is an ordinary address',
      zh: 'completeRange({ subnet: "fd00:10::/120" }) 的 rangeEnd。在 IPv6 里，子网的最后一个地址与其他地址没有区别',
    }).toBe("fd00:10::ff");
  });

  lab.test(
    "ranges.refused",
    { en: "A range that makes no sense is refused", zh: "拒绝不合理的范围" },
    (t) => {
      const odd: Readonly<Record<string, AddressRange>> = {
        "10.0.0.0/31 has no room": { subnet: "10.0.0.0/31" },
        "10.0.0.5/24 is an address, not a subnet": { subnet: "10.0.0.5/24" },
        "rangeStart 10.0.1.9 is outside": { subnet: "10.0.0.0/24", rangeStart: "10.0.1.9" },
        "rangeEnd 10.0.1.9 is outside": { subnet: "10.0.0.0/24", rangeEnd: "10.0.1.9" },
      };
      const codes = Object.entries(odd).map(([name, range]) => [name, refusal(t, range)]);
      t.expect(Object.fromEntries(codes) as Record<string, number | string>, {
        en: "The code of the CNIError for each of these ranges. 7 is an invalid configuration: without the error, containers would get addresses that reach nobody",
        zh: "这几个范围各自得到的 CNIError 错误码。7 表示配置无效；如果不报错，容器就会拿到无法通信的地址",
      }).toEqual(Object.fromEntries(Object.keys(odd).map((name) => [name, 7])));
      const cases: [AddressRange, number | string][] = [
        [{ subnet: "10.0.0.0/30" }, "no error"],
        [{ subnet: "10.0.0.0/32" }, 7],
        [{ subnet: "10.0.0.0/31", rangeStart: "10.0.0.0", rangeEnd: "10.0.0.1" }, 7],
        [{ subnet: "10.0.1.0/16" }, 7],
        [{ subnet: "fd00::/126" }, "no error"],
        [{ subnet: "fd00::/32" }, "no error"],
        [{ subnet: "fd00::/127" }, 7],
        [{ subnet: "fd00::/128" }, 7],
        [{ subnet: "fd00::5/64" }, 7],
        [{ subnet: "10.0.1.0/24", rangeStart: "10.0.0.9" }, 7],
        [{ subnet: "10.0.1.0/24", rangeEnd: "10.0.10.9" }, 7],
        [{ subnet: "10.0.1.0/25", rangeEnd: "10.0.1.128" }, 7],
      ];
      for (const [range, expected] of cases)
        t.expect(refusal(t, range), {
          en: `The code of the CNIError from completeRange(${JSON.stringify(range)})`,
          zh: `completeRange(${JSON.stringify(range)}) 抛出的 CNIError 错误码`,
        }).toBe(expected);
    },
  );

  lab.test(
    "ranges.first",
    {
      en: "The first container gets the address after the gateway's",
      zh: "第一个容器得到网关之后的地址",
    },
    (t) => {
      const [candidate] = t.student.ranges.candidates([first]);
      t.expect(candidate, {
        en: "The first of candidates([10.0.0.1 to 10.0.0.6]), the gateway being 10.0.0.1. The address carries the length of its subnet",
        zh: "candidates([10.0.0.1 到 10.0.0.6]) 的第一个，网关是 10.0.0.1。地址要带上子网的前缀长度",
      }).toEqual({ address: "10.0.0.2/29", gateway: "10.0.0.1" });
    },
  );

  /** The addresses in order, without the subnet. */
  const order = (t: Context, last?: string, ranges = [first]) => {
    const found: (string | undefined)[] = [];
    for (const { address } of t.student.ranges.candidates(ranges, last)) {
      found.push(address.split("/")[0]);
      if (found.length > 20) break;
    }
    return found;
  };

  lab.test(
    "ranges.round",
    {
      en: "The search continues after the last address, then starts over",
      zh: "从上次的地址之后继续找，到头再从头开始",
    },
    (t) => {
      t.expect(order(t, "10.0.0.4"), {
        en: "candidates([10.0.0.1 to 10.0.0.6]) after 10.0.0.4 was given last. 10.0.0.4 itself comes last, because others may still send packets to it",
        zh: "上次分出的是 10.0.0.4 时，candidates([10.0.0.1 到 10.0.0.6]) 的顺序。10.0.0.4 排在最后，因为可能还有人在向它发数据",
      }).toEqual(["10.0.0.5", "10.0.0.6", "10.0.0.2", "10.0.0.3", "10.0.0.4"]);
    },
  );

  lab.test(
    "ranges.several",
    { en: "After the end of a range comes the next range", zh: "一个范围找完，接着找下一个" },
    (t) => {
      t.expect(order(t, "10.0.0.6", [first, second])[0], {
        en: "The first candidate of 10.0.0.1-10.0.0.6 and 10.0.1.1-10.0.1.2 after 10.0.0.6 was given last. The gateway 10.0.1.1 is skipped",
        zh: "两个范围 10.0.0.1-10.0.0.6 和 10.0.1.1-10.0.1.2，上次分出的是 10.0.0.6，这时的第一个候选地址。网关 10.0.1.1 要跳过",
      }).toBe("10.0.1.2");
      t.expect(order(t, "10.9.9.9", [first, second])[0], {
        en: "The first candidate if the last address, 10.9.9.9, is in neither range: an administrator has changed the configuration",
        zh: "上次的地址 10.9.9.9 不在任何范围里（有人改过配置）时，第一个候选地址",
      }).toBe("10.0.0.2");
    },
  );

  lab.test(
    "ranges.whole-round",
    {
      en: "Every address comes exactly once, wherever the search starts",
      zh: "无论从哪里开始，每个地址都恰好出现一次",
    },
    (t) => {
      const ranges = [
        {
          subnet: "10.0.0.0/24",
          rangeStart: "10.0.0.9",
          rangeEnd: "10.0.0.12",
          gateway: "10.0.0.11",
        },
        {
          subnet: "10.0.2.0/23",
          rangeStart: "10.0.2.255",
          rangeEnd: "10.0.3.1",
          gateway: "10.0.3.1",
        },
        {
          subnet: "10.0.1.0/25",
          rangeStart: "10.0.1.10",
          rangeEnd: "10.0.1.11",
          gateway: "10.0.1.1",
        },
      ];
      const all = [
        "10.0.0.9/24 via 10.0.0.11",
        "10.0.0.10/24 via 10.0.0.11",
        "10.0.0.12/24 via 10.0.0.11",
        "10.0.2.255/23 via 10.0.3.1",
        "10.0.3.0/23 via 10.0.3.1",
        "10.0.1.10/25 via 10.0.1.1",
        "10.0.1.11/25 via 10.0.1.1",
      ];
      const starts: [last: string | undefined, start: number][] = [
        [undefined, 0],
        ...all.map((line, i): [string, number] => [line.slice(0, line.indexOf("/")), i + 1]),
        ["10.0.0.11", 2],
        ["10.0.3.1", 5],
        ["10.0.0.8", 0],
        ["10.0.1.100", 0],
        ["10.0.2.7", 0],
      ];
      const given = ranges
        .map(({ rangeStart, rangeEnd }) => `${rangeStart}-${rangeEnd}`)
        .join(", ");
      for (const [last, start] of starts) {
        const found: string[] = [];
        for (const { address, gateway } of t.student.ranges.candidates(
          ranges.map((range) => ({ ...range })),
          last,
        ))
          if (found.push(`${address} via ${gateway}`) > all.length) break;
        t.expect(found, {
          en: `The candidates of the ranges ${given}, when last is ${last}`,
          zh: `范围是 ${given}，last 为 ${last} 时的候选地址`,
        }).toEqual([...all.slice(start), ...all.slice(0, start)]);
      }
    },
  );
}
