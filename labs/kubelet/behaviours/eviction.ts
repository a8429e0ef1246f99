import { parseQuantity, type Pod } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { nodeOf } from "./loop";
import { containersOf, podOf } from "./node";
import type { Builder, Context, Modules } from "./student";

type Signal = Parameters<Modules["eviction"]["rankPods"]>[0];

/** `"300Mi of 1Gi"` by signal. */
export function leftOf(t: Record<string, string>) {
  return Object.fromEntries(
    Object.entries(t).map(([signal, text]) => {
      const [available = "", capacity = ""] = text.split(" of ");
      return [signal, { available: parseQuantity(available), capacity: parseQuantity(capacity) }];
    }),
  );
}

interface Form {
  readonly uses?: string;
  readonly requests?: string;
  readonly priority?: number;
}

function usageOf(name: string, resource: string, { uses, requests, priority }: Form) {
  const pod: Pod = {
    metadata: { name },
    spec: {
      priority,
      containers: [
        { name: "app", ...(requests && { resources: { requests: { [resource]: requests } } }) },
      ],
    },
  };
  return { pod, ...(uses && { usage: { [resource]: parseQuantity(uses) } }) };
}

function rank(t: Context, signal: Signal, pods: Readonly<Record<string, Form>>): string[] {
  const { resource } = t.student.thresholds.signals[signal];
  const given = frozen(Object.entries(pods).map(([name, form]) => usageOf(name, resource, form)));
  return t.student.eviction.rankPods(signal, given).map(({ pod }) => pod.metadata?.name ?? "");
}

export function evictionTests(lab: Builder): void {
  lab.test(
    "eviction.thresholds",
    {
      en: "A threshold is met when the available amount is below it",
      zh: "可用量低于阈值时，阈值触发",
    },
    (t) => {
      const thresholds = frozen(
        t.student.thresholds.parseThresholds({
          evictionHard: { "memory.available": "100Mi", "nodefs.available": "10%" },
          evictionMinimumReclaim: { "memory.available": "50Mi" },
        }),
      );
      const met = (left: Record<string, string>, withMinReclaim = false) =>
        t.student.eviction
          .thresholdsMet(thresholds, frozen(leftOf(left)), withMinReclaim)
          .map(({ signal }) => signal);
      t.expect(
        {
          "exactly 100Mi": met({ "memory.available": "100Mi of 8Gi" }),
          "99Mi, and 9 of 100Gi": met({
            "memory.available": "99Mi of 8Gi",
            "nodefs.available": "9Gi of 100Gi",
          }),
          "120Mi, with the minimum reclaim": met({ "memory.available": "120Mi of 8Gi" }, true),
        },
        {
          en: "The thresholds are 100Mi for memory.available (with a minimum reclaim of 50Mi) and 10% for nodefs.available. thresholdsMet should return only the thresholds whose signal was measured and is below the limit",
          zh: "memory.available 的阈值为 100Mi（最小回收量 50Mi），nodefs.available 的阈值为 10%。thresholdsMet 应只返回有观测值且可用量不足的阈值",
        },
      ).toEqual({
        "exactly 100Mi": [],
        "99Mi, and 9 of 100Gi": ["memory.available", "nodefs.available"],
        "120Mi, with the minimum reclaim": ["memory.available"],
      });
    },
  );

  lab.test(
    "eviction.soft",
    {
      en: "A soft threshold takes effect after its grace period, and a hard one immediately",
      zh: "软阈值持续触发达到宽限期后才生效，硬阈值立即生效",
    },
    (t) => {
      const thresholds = t.student.thresholds.parseThresholds({
        evictionHard: { "memory.available": "100Mi" },
        evictionSoft: { "memory.available": "500Mi" },
        evictionSoftGracePeriod: { "memory.available": "1m30s" },
      });
      const at = (now: number) =>
        t.student.eviction
          .thresholdsMetGracePeriod(new Map(thresholds.map((each) => [each, 0])), now * 1_000)
          .map(({ gracePeriod }) => (gracePeriod === 0 ? "hard" : "soft"));
      t.expect(
        { "0 s": at(0), "89 s": at(89), "90 s": at(90) },
        {
          en: "A hard threshold and a soft one (grace period 1m30s) have both been met since 0 s. thresholdsMetGracePeriod should include the soft one only from 90 s on",
          zh: "硬阈值和软阈值（宽限期 1m30s）都从第 0 秒起触发。thresholdsMetGracePeriod 应从第 90 秒起才包含软阈值",
        },
      ).toEqual({ "0 s": ["hard"], "89 s": ["hard"], "90 s": ["hard", "soft"] });
    },
  );

  lab.test(
    "eviction.rank",
    {
      en: "Pods are ranked by whether their usage exceeds their request, then by priority, then by the size of the excess",
      zh: "驱逐排序先看用量是否超过 request，再看优先级，最后看超出量",
    },
    (t) => {
      t.expect(
        rank(t, "memory.available", {
          modest: { uses: "1Gi", requests: "2Gi", priority: -10 },
          greedy: { uses: "900Mi", requests: "100Mi" },
          important: { uses: "4Gi", requests: "1Gi", priority: 1000 },
          small: { uses: "200Mi" },
          quiet: { uses: "100Mi", requests: "2Gi", priority: -10 },
        }),
        {
          en: 'rankPods returned the wrong order. "modest" uses 1Gi of a 2Gi request (priority -10). "greedy" uses 900Mi and requests 100Mi. "important" uses 4Gi and requests 1Gi (priority 1000). "small" uses 200Mi with no request. "quiet" uses 100Mi of a 2Gi request (priority -10)',
          zh: "rankPods 返回的顺序不正确。modest 用量 1Gi，request 2Gi，优先级 -10；greedy 用量 900Mi，request 100Mi；important 用量 4Gi，request 1Gi，优先级 1000；small 用量 200Mi，没有 request；quiet 用量 100Mi，request 2Gi，优先级 -10",
        },
      ).toEqual(["greedy", "small", "important", "modest", "quiet"]);
    },
  );

  lab.test(
    "eviction.unmeasured",
    {
      en: "A pod without statistics is evicted first",
      zh: "没有统计数据的 Pod 最先被驱逐",
    },
    (t) => {
      t.expect(
        rank(t, "memory.available", {
          greedy: { uses: "900Mi" },
          unmeasured: { priority: 1000 },
        }),
        {
          en: 'The pod "greedy" uses 900Mi with no request. The pod "unmeasured" has no statistics, so it should be evicted first despite its priority of 1000',
          zh: "Pod greedy 没有 request，用量为 900Mi。Pod unmeasured 没有统计数据，所以即使优先级为 1000，也应最先被驱逐",
        },
      ).toEqual(["unmeasured", "greedy"]);
      t.expect(rank(t, "memory.available", { a: {}, b: {} }).sort(), {
        en: "Two pods have no statistics and the same priority. rankPods should return both, in any order",
        zh: "两个 Pod 都没有统计数据，优先级也相同。rankPods 应当返回这两个 Pod，顺序不限",
      }).toEqual(["a", "b"]);
    },
  );

  lab.test(
    "eviction.reclaim",
    {
      en: "The minimum reclaim may be a percentage, and applies only if withMinReclaim is true",
      zh: "最小回收量只在指定 withMinReclaim 时计入，且可以是百分比",
    },
    (t) => {
      const thresholds = frozen(
        t.student.thresholds.parseThresholds({
          evictionHard: {
            "pid.available": "100",
            "memory.available": "100Mi",
            "nodefs.available": "10Gi",
          },
          evictionMinimumReclaim: { "nodefs.available": "25%" },
        }),
      );
      for (const [signal, left, withMinReclaim, expected] of [
        ["nodefs.available", "34Gi of 100Gi", false, false],
        ["nodefs.available", "34Gi of 100Gi", true, true],
        ["nodefs.available", "35Gi of 100Gi", true, false],
        ["memory.available", "99Mi of 8Gi", true, true],
        ["memory.available", "100Mi of 8Gi", true, false],
        ["memory.available", "0 of 8Gi", false, true],
      ] as const) {
        const met = t.student.eviction.thresholdsMet(
          thresholds,
          frozen(leftOf({ [signal]: left })),
          withMinReclaim || undefined,
        );
        t.expect(met, {
          en: `The memory threshold is 100Mi. The nodefs threshold is 10Gi, with a minimum reclaim of 25%. The signal ${signal} is ${left}, and withMinReclaim is ${withMinReclaim ? "true" : "not set"}. thresholdsMet returned the wrong thresholds`,
          zh: `内存阈值为 100Mi；nodefs 阈值为 10Gi，最小回收量为 25%。当前 ${signal} 为 ${left}，withMinReclaim ${withMinReclaim ? "为 true" : "未设置"}。thresholdsMet 的结果不正确`,
        }).toEqual(thresholds.filter((threshold) => expected && threshold.signal === signal));
      }
    },
  );

  lab.test(
    "eviction.since",
    {
      en: "Each threshold's grace period counts from when that threshold was first met",
      zh: "每个阈值的宽限期，从它自己触发时算起",
    },
    (t) => {
      const thresholds = t.student.thresholds.parseThresholds({
        evictionSoft: { "memory.available": "500Mi", "nodefs.available": "10%" },
        evictionSoftGracePeriod: { "memory.available": "1m", "nodefs.available": "1m" },
      });
      const since = new Map(
        thresholds.map((each) => [each, each.signal === "memory.available" ? 40_001 : 40_000]),
      );
      t.expect(
        t.student.eviction.thresholdsMetGracePeriod(since, 100_000).map(({ signal }) => signal),
        {
          en: "Both thresholds have a grace period of 1 minute. The memory threshold has been met since 40,001 ms, and the nodefs threshold since 40,000 ms. At 100,000 ms, thresholdsMetGracePeriod should return only the nodefs threshold",
          zh: "两个阈值的宽限期都是 1 分钟。内存阈值从 40001 ms 起触发，nodefs 阈值从 40000 ms 起触发。在 100000 ms 时，thresholdsMetGracePeriod 应只返回 nodefs 阈值",
        },
      ).toEqual(["nodefs.available"]);
    },
  );

  lab.test(
    "eviction.criteria",
    {
      en: "rankPods applies its criteria in order, to the resource of the given signal",
      zh: "rankPods 针对信号对应的资源，依次应用各排序条件",
    },
    (t) => {
      const pairs: [Form, Form][] = [
        [{ priority: 9 }, { priority: 10 }],
        [{ priority: 10 }, { uses: "0" }],
        [
          { uses: "1025", requests: "1Ki", priority: 10 },
          { uses: "1Ki", requests: "1Ki" },
        ],
        [{ uses: "1Mi", priority: -1 }, { uses: "1Gi" }],
        [{ uses: "1Mi" }, { uses: "1Gi", priority: 1 }],
        [
          { uses: "1Mi", requests: "1Gi", priority: 9 },
          { uses: "1Gi", requests: "1Gi", priority: 10 },
        ],
        [
          { uses: "2Gi", requests: "1Gi" },
          { uses: "8Gi", requests: "7500Mi" },
        ],
      ];
      for (const [first, second] of pairs) {
        for (const pods of [
          { first, second },
          { second, first },
        ]) {
          t.expect(rank(t, "nodefs.available", pods), {
            en: `For the signal nodefs.available, rankPods should put the pod "first" before "second". Their ephemeral-storage amounts are: ${JSON.stringify(pods)}`,
            zh: `信号为 nodefs.available 时，rankPods 应把 first 排在 second 之前。两个 Pod 的 ephemeral-storage 数据为 ${JSON.stringify(pods)}`,
          }).toEqual(["first", "second"]);
        }
      }
    },
  );

  lab.test(
    "eviction.node",
    {
      en: "Under memory pressure, one pod is evicted with the reason Evicted",
      zh: "内存不足时驱逐一个 Pod，reason 为 Evicted",
    },
    async (t) => {
      let left = "4Gi of 8Gi";
      const node = nodeOf(t, {
        measure: () => ({
          left: leftOf({ "memory.available": left }),
          pods: ["web", "batch"].flatMap((name) => {
            const pod = node.pod(name);
            const uses = name === "batch" ? "5Gi" : "1Gi";
            return pod ? [{ pod, usage: { memory: parseQuantity(uses) } }] : [];
          }),
        }),
      });
      for (const [name, memory] of [
        ["web", "2Gi"],
        ["batch", "1Gi"],
      ] as const) {
        const [app] = containersOf({ app: "web:1" });
        const containers = [{ ...app!, resources: { requests: { memory } } }];
        await node.create(podOf(name, {}, { spec: { containers } }));
      }
      await node.sim.advance(9_000);
      node.sim.note("the node has 50Mi of memory left");
      left = "50Mi of 8Gi";
      await node.sim.advance(2_000);
      left = "5Gi of 8Gi";
      await node.sim.advance(12_000);
      const shown = (name: string) => {
        const { phase, reason } = node.pod(name)?.status ?? {};
        return [phase, ...(reason ? [reason] : [])].join(", ");
      };
      t.expect(
        { web: shown("web"), batch: shown("batch"), running: await node.running() },
        {
          en: 'The pod "web" requests 2Gi and uses 1Gi, and the pod "batch" requests 1Gi and uses 5Gi. When only 50Mi is available, "batch" should be evicted and "web" should keep running',
          zh: "Pod web 的 request 为 2Gi、用量为 1Gi；Pod batch 的 request 为 1Gi、用量为 5Gi。可用内存只剩 50Mi 时，应驱逐 batch，web 继续运行",
        },
      ).toEqual({ web: "Running", batch: "Failed, Evicted", running: ["app"] });
    },
  );
}
