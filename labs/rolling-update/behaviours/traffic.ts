import { deepCopy } from "@reconcile/api";
import { deployments } from "@/labs/world/apiserver/resources/strategies";
import type { Text } from "@/lib/contract/text";
import { readAllowance, syncOneUpdate } from "../play/given-controller";
import { losses, typicalTraffic, type Loss, type Traffic } from "../play/load-balancer";
import { Rollout } from "../play/rollout";
import { sizes } from "./scene";
import type { Builder, Context } from "./student";

const descriptions: Readonly<Record<Loss, Text>> = {
  cold: {
    en: "No request should reach a pod before it has warmed up. Requests that arrived too early",
    zh: "Pod 预热完之前不应收到请求。提前到达的请求数",
  },
  refused: {
    en: "No request should reach a pod after it has closed its port. Requests that arrived too late",
    zh: "Pod 关闭端口之后不应再收到请求。这样的请求数",
  },
  dropped: {
    en: "The server should not exit or respond before a request's work is done. Requests cut off",
    zh: "服务端不应在处理完之前退出或响应。因此中断的请求数",
  },
  killed: {
    en: "Every request should finish within the grace period. Requests cut off by SIGKILL",
    zh: "所有请求都应在宽限期内完成。被 SIGKILL 中断的请求数",
  },
  overloaded: {
    en: "The load balancer should always know of enough ready pods. Requests rejected for lack of capacity",
    zh: "负载均衡器应始终有足够的就绪 Pod。因容量不足被拒绝的请求数",
  },
};

interface Update {
  readonly replicas: number;
  readonly traffic?: Partial<Traffic>;
  readonly warmUp?: number;
  readonly seed?: number;
}

/** Updates the student's manifest and server from v1 to v2. */
export function expectNoLoss(
  t: Context,
  reasons: readonly Loss[],
  { replicas, traffic, warmUp, seed = t.seed }: Update,
): void {
  const { manifest, server } = t.student;
  const rollout = new Rollout(t.sim({ seed }), {
    sync: syncOneUpdate,
    spec: manifest.webSpec("v1", replicas),
    program: server.Server,
    traffic: { ...typicalTraffic(2 * replicas, replicas), ...traffic },
    warmUp,
  });
  rollout.edit(manifest.webSpec("v2", replicas));
  const finished = rollout.finish(240_000);
  rollout.advance(4_000);
  for (const loss of reasons)
    t.expect(rollout.balancer?.outcomes[loss], descriptions[loss]).toBe(0);
  t.expect(sizes(rollout.replicaSets), {
    en: "The update should finish with every pod on v2. A new pod must pass its probe before an old one is deleted",
    zh: "更新结束时，所有 Pod 都应是 v2。新 Pod 通过探测之后，旧 Pod 才会删除",
  }).toEqual({ v1: 0, v2: replicas });
  t.expect(finished, {
    en: "The old pods should be gone within 4 minutes",
    zh: "旧 Pod 应在 4 分钟内全部退出",
  }).toBe(true);
}

export function trafficTests(lab: Builder): void {
  const quick = () => 100;
  const slowExit: Traffic["lag"] = (_random, joins) => (joins ? 500 : 2_999);
  lab.test(
    "traffic.warm",
    { en: "A new pod gets no requests until it has warmed up", zh: "新 Pod 预热完才收到请求" },
    (t) =>
      expectNoLoss(t, ["cold"], {
        replicas: 1,
        warmUp: 8_000,
        traffic: { duration: quick, lag: slowExit },
      }),
  );
  lab.test(
    "traffic.race",
    {
      en: "An old pod keeps its port open until the load balancer stops using it",
      zh: "旧 Pod 被负载均衡器摘除之前，端口一直保持打开",
    },
    (t) =>
      expectNoLoss(t, ["refused"], {
        replicas: 1,
        warmUp: 4_000,
        traffic: { duration: quick, lag: slowExit },
      }),
  );
  lab.test(
    "traffic.long",
    {
      en: "A 40-second request that arrives at the last moment still finishes",
      zh: "最后一刻到达的 40 秒请求也能处理完",
    },
    (t) =>
      expectNoLoss(t, ["killed", "dropped"], {
        replicas: 1,
        warmUp: 4_000,
        traffic: { duration: () => 40_000, lag: slowExit },
      }),
  );
  lab.test(
    "traffic.capacity",
    {
      en: "With four busy pods, none may be unavailable during the update",
      zh: "四个 Pod 都很繁忙，更新期间一个也不能少",
    },
    (t) =>
      expectNoLoss(t, ["overloaded"], {
        replicas: 4,
        warmUp: 8_000,
        traffic: { duration: quick, lag: () => 500 },
      }),
  );
  lab.test(
    "traffic.handover",
    {
      en: "An old pod stays until the load balancer has discovered the new pod",
      zh: "负载均衡器发现新 Pod 之后，才删除旧 Pod",
    },
    (t) =>
      expectNoLoss(t, ["overloaded"], {
        replicas: 1,
        warmUp: 4_000,
        traffic: {
          perSecond: 5,
          podCapacity: 6,
          duration: quick,
          lag: (_random, joins) => (joins ? 2_999 : 0),
        },
      }),
  );
  lab.test(
    "traffic.random",
    { en: "With random delays, no request is lost", zh: "延迟随机变化，也不丢请求" },
    (t) => expectNoLoss(t, losses, { replicas: 2 }),
  );

  lab.test(
    "traffic.every-size",
    {
      en: "No pod may be unavailable, for any replica count from one to five",
      zh: "副本数从一到五，都不允许有 Pod 不可用",
    },
    (t) => {
      for (const replicas of [1, 2, 3, 4, 5]) {
        const spec = t.student.manifest.webSpec("v1", replicas);
        const stored = { spec: deepCopy(spec) };
        deployments.applyDefaults?.(stored);
        t.expect(
          { replicas: spec.replicas, unavailable: readAllowance(stored).missing },
          {
            en: `webSpec should ask for ${replicas} replicas, and let none be unavailable. At 90% load, the remaining pods can't absorb the loss of even one`,
            zh: `webSpec 应要求 ${replicas} 个副本，并且不允许任何 Pod 不可用。负载已达 90%，少一个 Pod，其余的就承受不住`,
          },
        ).toEqual({ replicas, unavailable: 0 });
      }
    },
  );
}
