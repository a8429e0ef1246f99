import type { Text } from "@/lib/contract/text";
import { losses, typicalTraffic, type Loss, type Traffic } from "../play/load-balancer";
import { Rollout } from "../play/rollout";
import { sizes } from "./scene";
import type { Builder, Context } from "./student";

const descriptions: Readonly<Record<Loss, Text>> = {
  cold: {
    en: "Requests that reached a pod before it had warmed up",
    zh: "Pod 还没预热完就收到的请求数",
  },
  refused: {
    en: "Requests sent to a pod that had already closed its port",
    zh: "发给已关闭端口的 Pod 的请求数",
  },
  dropped: {
    en: "Requests cut off because the server exited or responded before the work was done",
    zh: "因服务端没处理完就退出或响应而中断的请求数",
  },
  killed: {
    en: "Requests cut off by SIGKILL at the end of the grace period",
    zh: "宽限期结束时被 SIGKILL 中断的请求数",
  },
  overloaded: {
    en: "Requests rejected because the load balancer knew too few ready pods",
    zh: "因负载均衡器已知的就绪 Pod 太少而被拒绝的请求数",
  },
};

interface Update {
  readonly replicas: number;
  readonly traffic?: Partial<Traffic>;
  readonly warmUp?: number;
  readonly seed?: number;
}

/** Updates the student's manifest and server from v1 to v2 with the student's controller. */
export function expectNoLoss(
  t: Context,
  reasons: readonly Loss[],
  { replicas, traffic, warmUp, seed = t.seed }: Update,
): void {
  const { controller, manifest, server } = t.student;
  const rollout = new Rollout(t.sim({ seed }), {
    sync: controller.syncDeployment,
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
    en: "The sizes after the update (a new pod must pass its probe before an old one goes)",
    zh: "更新之后的副本数（新 Pod 通过探测，旧 Pod 才会删除）",
  }).toEqual({ v1: 0, v2: replicas });
  t.expect(finished, {
    en: "Whether the old pods were gone within 4 minutes",
    zh: "旧 Pod 是否在 4 分钟内全部退出",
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
      en: "An old pod keeps its port open until the load balancer lets go",
      zh: "负载均衡器摘除旧 Pod 之前，它的端口一直开着",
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
    { en: "Four busy pods can't spare one", zh: "四个繁忙的 Pod 一个也不能少" },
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
      en: "An old pod stays until the load balancer has found its replacement",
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
      en: "No size from one to five pods can spare one",
      zh: "从一个到五个 Pod，哪种规模都一个不能少",
    },
    (t) => {
      for (const replicas of [1, 2, 3, 4, 5]) {
        const spec = t.student.manifest.webSpec("v1", replicas);
        t.expect(
          { replicas: spec.replicas, unavailable: t.student.limits.limitsOf({ spec }).unavailable },
          {
            en: `The size of webSpec for ${replicas} replicas, and how many pods its strategy lets be unavailable. At 90% load, the others can't take over for even one`,
            zh: `${replicas} 个副本时 webSpec 的副本数，以及它的策略允许几个 Pod 不可用。负载已达 90%，少一个 Pod，其余的就接不住`,
          },
        ).toEqual({ replicas, unavailable: 0 });
      }
    },
  );
}
