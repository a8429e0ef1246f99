import { parseQuantity, type Pod } from "@reconcile/api";
import { nodeOf } from "./loop";
import { containersOf, podOf } from "./node";
import type { Builder, Context, Modules } from "./student";

type Signal = Parameters<Modules["eviction"]["rankPods"]>[0];

/** `"300Mi of 1Gi"` by signal. */
function leftOf(t: Record<string, string>) {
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
  const given = Object.entries(pods).map(([name, form]) => usageOf(name, resource, form));
  const names = (list: typeof given) => list.map(({ pod }) => pod.metadata?.name ?? "");
  const ranked = names(t.student.eviction.rankPods(signal, given));
  t.expect(names(given), {
    en: "rankPods must not reorder the list that it was given. Sort a copy",
    zh: "rankPods 不能打乱传入的列表，请对副本排序",
  }).toEqual(Object.keys(pods));
  return ranked;
}

export function evictionTests(lab: Builder): void {
  lab.test(
    "eviction.thresholds",
    {
      en: "A threshold is met while less than its amount is left",
      zh: "剩余量低于阈值，就算触发",
    },
    (t) => {
      const thresholds = t.student.thresholds.parseThresholds({
        evictionHard: { "memory.available": "100Mi", "nodefs.available": "10%" },
        evictionMinimumReclaim: { "memory.available": "50Mi" },
      });
      const met = (left: Record<string, string>, withMinReclaim = false) =>
        t.student.eviction
          .thresholdsMet(thresholds, leftOf(left), withMinReclaim)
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
          en: "Thresholds: memory.available 100Mi, with a minimum reclaim of 50Mi, and nodefs.available 10%. Those that are met, by what is left. What was not measured is not met",
          zh: "阈值：memory.available 为 100Mi（最小回收量 50Mi），nodefs.available 为 10%。按剩余量，触发了哪些。没有测量到的不算触发",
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
      en: "A soft threshold has to be met for its grace period, a hard one acts at once",
      zh: "软阈值要持续触发满宽限期，硬阈值立即生效",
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
          en: "A hard threshold, and a soft one with a grace period of 1m30s, have both been met since second 0. Those that count, by time",
          zh: "硬阈值和宽限期为 1m30s 的软阈值，都从第 0 秒起触发。各时刻生效的有哪些",
        },
      ).toEqual({ "0 s": ["hard"], "89 s": ["hard"], "90 s": ["hard", "soft"] });
    },
  );

  lab.test(
    "eviction.rank",
    {
      en: "Pods that use more than they asked for go first, then those of low priority, then those that use most",
      zh: "先驱逐用量超过请求的，再看优先级低的，最后看超出最多的",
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
          en: 'The pods in the order in which they are evicted. "modest" uses 1Gi and requests 2Gi (priority -10), "greedy" 900Mi and 100Mi, "important" 4Gi and 1Gi (priority 1000), "small" 200Mi and nothing, "quiet" 100Mi and 2Gi (priority -10)',
          zh: "驱逐的先后。用量与请求：modest 1Gi、2Gi（优先级 -10），greedy 900Mi、100Mi，important 4Gi、1Gi（优先级 1000），small 200Mi、无请求，quiet 100Mi、2Gi（优先级 -10）",
        },
      ).toEqual(["greedy", "small", "important", "modest", "quiet"]);
    },
  );

  lab.test(
    "eviction.unmeasured",
    {
      en: "A pod without statistics is evicted first",
      zh: "没有任何数据的 Pod 最先驱逐",
    },
    (t) => {
      t.expect(
        rank(t, "memory.available", {
          greedy: { uses: "900Mi" },
          unmeasured: { priority: 1000 },
        }),
        {
          en: 'The pod "greedy" uses 900Mi without a request. There are no statistics for "unmeasured", which has priority 1000. The order of eviction',
          zh: "greedy 没有请求，用了 900Mi；unmeasured 优先级为 1000，但没有统计数据。驱逐的先后",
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
      en: "The minimum reclaim counts only when it is asked for, and may be a percentage",
      zh: "最小回收量只在指定时才计入，也可以是百分比",
    },
    (t) => {
      const thresholds = t.student.thresholds.parseThresholds({
        evictionHard: {
          "pid.available": "100",
          "memory.available": "100Mi",
          "nodefs.available": "10Gi",
        },
        evictionMinimumReclaim: { "nodefs.available": "25%" },
      });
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
          leftOf({ [signal]: left }),
          withMinReclaim || undefined,
        );
        t.expect(met, {
          en: `thresholdsMet ${withMinReclaim ? "with" : "without"} the minimum reclaim, when ${signal} is ${left}. The thresholds are 100Mi of memory, and 10Gi of nodefs with a minimum reclaim of 25%`,
          zh: `${signal} 为 ${left}、${withMinReclaim ? "计入" : "不计"}最小回收量时，thresholdsMet 的结果。阈值：内存 100Mi；nodefs 10Gi，最小回收量 25%`,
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
          en: "Two thresholds have a grace period of 1 minute. Memory has been short since 40,001 ms, nodefs since 40,000 ms. thresholdsMetGracePeriod at 100,000 ms",
          zh: "两个阈值的宽限期都是 1 分钟。内存从 40001 ms 起不足，nodefs 从 40000 ms 起不足。100000 ms 时 thresholdsMetGracePeriod 的结果",
        },
      ).toEqual(["nodefs.available"]);
    },
  );

  lab.test(
    "eviction.criteria",
    {
      en: "Each criterion breaks the ties of the one before, for the signal's own resource",
      zh: "前一个条件相同时才看下一个，比较的是信号对应的资源",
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
      for (const [first, second] of pairs)
        for (const pods of [
          { first, second },
          { second, first },
        ])
          t.expect(rank(t, "nodefs.available", pods), {
            en: `The order of eviction for nodefs.available, given this use of ephemeral-storage: ${JSON.stringify(pods)}`,
            zh: `ephemeral-storage 的使用情况为 ${JSON.stringify(pods)} 时，nodefs.available 触发的驱逐顺序`,
          }).toEqual(["first", "second"]);
    },
  );

  lab.test(
    "eviction.node",
    {
      en: "When memory runs short, one pod is evicted and says why",
      zh: "内存不足时，驱逐一个 Pod，并说明原因",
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
          en: "web requests 2Gi and uses 1Gi, batch requests 1Gi and uses 5Gi; then only 50Mi are left. Phase and reason of both, and what runs",
          zh: "web 请求 2Gi、用了 1Gi，batch 请求 1Gi、用了 5Gi，随后只剩 50Mi。两者的 phase 和 reason，以及还在运行的容器",
        },
      ).toEqual({ web: "Running", batch: "Failed, Evicted", running: ["app"] });
    },
  );
}
