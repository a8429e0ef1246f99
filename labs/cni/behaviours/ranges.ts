import type { AddressRange } from "@reconcile/api";
import { CNIError } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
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
    {
      en: "A range needs only a subnet, and its other fields have defaults",
      zh: "只给子网就够了，其余都有默认值",
    },
    (t) => {
      t.expect(t.student.ranges.completeRange({ subnet: "10.244.1.0/24" }), {
        en: "completeRange should fill in the defaults for 10.244.1.0/24. The last address is the broadcast address, so it is not part of the range",
        zh: "completeRange 应为 10.244.1.0/24 补全默认值。最后一个地址是广播地址，不在范围之内",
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
        en: "Every field is set, so completeRange should return the same values",
        zh: "所有字段都已给出，completeRange 应原样返回这些值",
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
          en: `completeRange(${JSON.stringify({ subnet: base.subnet, ...given })}) returned the wrong range. Each default depends only on the subnet`,
          zh: `completeRange(${JSON.stringify({ subnet: base.subnet, ...given })}) 的结果不正确。每个默认值都只取决于子网`,
        }).toEqual({ ...base, ...given });
      }
    },
  );

  lab.test("ranges.ipv6", { en: "IPv6 has no broadcast address", zh: "IPv6 没有广播地址" }, (t) => {
    t.expect(t.student.ranges.completeRange({ subnet: "fd00:10::/120" }).rangeEnd, {
      en: "IPv6 has no broadcast address, so the default rangeEnd of fd00:10::/120 should be its last address",
      zh: "IPv6 没有广播地址，fd00:10::/120 默认的 rangeEnd 应是它的最后一个地址",
    }).toBe("fd00:10::ff");
  });

  lab.test(
    "ranges.refused",
    { en: "An invalid range is rejected", zh: "拒绝不合法的范围" },
    (t) => {
      const odd: Readonly<Record<string, AddressRange>> = {
        "10.0.0.0/31 has no room": { subnet: "10.0.0.0/31" },
        "10.0.0.5/24 is an address, not a subnet": { subnet: "10.0.0.5/24" },
        "rangeStart 10.0.1.9 is outside": { subnet: "10.0.0.0/24", rangeStart: "10.0.1.9" },
        "rangeEnd 10.0.1.9 is outside": { subnet: "10.0.0.0/24", rangeEnd: "10.0.1.9" },
      };
      const codes = Object.entries(odd).map(([name, range]) => [name, refusal(t, range)]);
      t.expect(Object.fromEntries(codes) as Record<string, number | string>, {
        en: "completeRange should throw a CNIError with code 7 (invalid configuration) for each of these ranges",
        zh: "对下列每个范围，completeRange 都应抛出错误码为 7（配置无效）的 CNIError",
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
      for (const [range, expected] of cases) {
        t.expect(refusal(t, range), {
          en: `completeRange(${JSON.stringify(range)}) should throw a CNIError with code 7 only if the range is invalid`,
          zh: `只有范围不合法时，completeRange(${JSON.stringify(range)}) 才应抛出错误码为 7 的 CNIError`,
        }).toBe(expected);
      }
    },
  );

  lab.test(
    "ranges.first",
    {
      en: "The first container gets the address that follows the gateway address",
      zh: "第一个容器得到网关之后的地址",
    },
    (t) => {
      const [candidate] = t.student.ranges.candidates(frozen([first]));
      t.expect(candidate, {
        en: "The range is 10.0.0.1 to 10.0.0.6, and the gateway is 10.0.0.1. The first candidate should skip the gateway, and include the subnet's prefix length",
        zh: "范围是 10.0.0.1 到 10.0.0.6，网关是 10.0.0.1。第一个候选地址应跳过网关，并带上子网的前缀长度",
      }).toEqual({ address: "10.0.0.2/29", gateway: "10.0.0.1" });
    },
  );

  /** The addresses in order, without the subnet. */
  const order = (t: Context, last?: string, ranges = [first]) => {
    const found: (string | undefined)[] = [];
    for (const { address } of t.student.ranges.candidates(frozen(ranges), last)) {
      found.push(address.split("/")[0]);
      if (found.length > 20) break;
    }
    return found;
  };

  lab.test(
    "ranges.round",
    {
      en: "The search continues after the last allocated address, and wraps around",
      zh: "从上次分配的地址之后继续找，到头再从头开始",
    },
    (t) => {
      t.expect(order(t, "10.0.0.4"), {
        en: "The range is 10.0.0.1 to 10.0.0.6, and 10.0.0.4 was allocated last. candidates should start after it, wrap around, and end with 10.0.0.4",
        zh: "范围是 10.0.0.1 到 10.0.0.6，上次分配的是 10.0.0.4。candidates 应从它之后开始，绕回开头，最后才轮到 10.0.0.4",
      }).toEqual(["10.0.0.5", "10.0.0.6", "10.0.0.2", "10.0.0.3", "10.0.0.4"]);
    },
  );

  lab.test(
    "ranges.several",
    {
      en: "At the end of a range, the search moves to the next range",
      zh: "一个范围找完，接着找下一个",
    },
    (t) => {
      t.expect(order(t, "10.0.0.6", [first, second])[0], {
        en: "The ranges are 10.0.0.1-10.0.0.6 and 10.0.1.1-10.0.1.2, and 10.0.0.6 was allocated last. The first candidate should come from the second range, skipping its gateway 10.0.1.1",
        zh: "两个范围是 10.0.0.1-10.0.0.6 和 10.0.1.1-10.0.1.2，上次分配的是 10.0.0.6。第一个候选地址应来自第二个范围，并跳过它的网关 10.0.1.1",
      }).toBe("10.0.1.2");
      t.expect(order(t, "10.9.9.9", [first, second])[0], {
        en: "The last allocated address, 10.9.9.9, is in neither range, because the configuration has changed. The search should start at the beginning",
        zh: "配置改过，上次分配的地址 10.9.9.9 已不在任何范围里。查找应从头开始",
      }).toBe("10.0.0.2");
    },
  );

  lab.test(
    "ranges.whole-round",
    {
      en: "Every address appears exactly once, wherever the search starts",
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
          frozen(ranges.map((range) => ({ ...range }))),
          last,
        ))
          if (found.push(`${address} via ${gateway}`) > all.length) break;
        t.expect(found, {
          en: `candidates yielded the wrong sequence for the ranges ${given}, with last set to ${last}`,
          zh: `范围是 ${given}，last 为 ${last}。candidates 产出的序列不正确`,
        }).toEqual([...all.slice(start), ...all.slice(0, start)]);
      }
    },
  );
}
