import type { Random } from "@reconcile/api";
import { comparedCases } from "@/labs/world/testing/hidden-case";
import { suite } from "@/lib/grader/harness/api";
import { claimServer, outcomeOf } from "./behaviours/claims";
import { boundPod, cacheOf, collectorServer } from "./behaviours/collector-server";
import { survivesIncidents } from "./behaviours/fencing";
import { fromTemplate, volumesOf } from "./behaviours/identity";
import { requestsOf, situation } from "./behaviours/situation";
import { stages } from "./behaviours/stages";
import type { Context, Modules } from "./behaviours/student";
import { partitioned, revisions } from "./behaviours/updates";
import { claimTemplate, newNode, newSet } from "./play/fixtures";
import * as reference from "./solution";

const troubles = ["NotReady", "JustReady", "Terminating", "Failed", "Succeeded", "missing"];

function randomSituation(random: Random) {
  const start = random.pick([0, 0, 8]);
  const replicas = random.int(0, 4);
  const spec = {
    replicas,
    ordinals: { start },
    podManagementPolicy: random.pick(["OrderedReady", "Parallel"] as const),
    ...partitioned(random.pick([0, 0, 1, 2])),
  };
  const pods = Array.from({ length: replicas + random.pick([0, 0, 0, 2, 3]) }, (_, i) => {
    const state = random.int(0, 3) === 0 ? random.pick(troubles) : "Ready";
    return `db-${start + i} ${state} ${random.pick(["v1", "v2", "v3"])}`;
  });
  return situation(spec, pods.filter((pod) => !pod.includes("missing")).join(", "));
}

function randomSituations(t: Context) {
  const { random } = t.sim({ seed: t.seed });
  return Array.from({ length: 25 }, () => randomSituation(random));
}

const otherSet = () =>
  newSet(
    {
      serviceName: "ring",
      volumeClaimTemplates: ["tmp", "log-2", "index"].map((name) => claimTemplate(name)),
    },
    "kv-7",
  );

export default suite<Modules>((lab) => {
  const compare = comparedCases<Modules>(lab, reference);

  compare(
    "identity",
    { en: "Identities in another StatefulSet", zh: "另一个 StatefulSet 里的身份" },
    ({ identity }) => {
      const pod = identity.withIdentity(otherSet(), fromTemplate, 104);
      const others = ["kv-7", "kv-7-20", "kv-70-2", "kv-7-2-2"].map((name) => ({
        metadata: { name },
      }));
      return [
        [pod.metadata?.labels, pod.spec?.hostname, pod.spec?.subdomain, volumesOf(pod)],
        [pod, ...others].map((one) => [
          identity.ordinalOf(one),
          identity.isMemberOf(otherSet(), one),
        ]),
      ];
    },
  );

  compare(
    "claims",
    { en: "Claims of another StatefulSet", zh: "另一个 StatefulSet 的 PVC" },
    async ({ claims }) => {
      const { client, createdNames } = claimServer("log-2-kv-7-13", "index-kv-7-1!");
      await claims.ensureClaims(client, otherSet(), 13);
      return [createdNames(), await outcomeOf(claims.ensureClaims(client, otherSet(), 1))];
    },
  );

  compare(
    "scaling",
    { en: "Scaling from random states", zh: "从随机状态开始扩缩容" },
    ({ scaling }, t) =>
      randomSituations(t).map(({ set, pods, isAvailable }) =>
        requestsOf(scaling.scale(set, pods, isAvailable)),
      ),
  );

  compare(
    "updates",
    { en: "Updates from random states", zh: "从随机状态开始更新" },
    ({ updates }, t) =>
      randomSituations(t).map(({ set, pods, isAvailable }) => [
        updates.podToUpdate(set, pods, revisions, isAvailable)?.metadata?.name ?? "",
        Array.from({ length: set.spec?.replicas ?? 0 }, (_, i) =>
          updates.revisionFor(set, (set.spec?.ordinals?.start ?? 0) + i, revisions),
        ),
      ]),
  );

  compare(
    "fencing",
    { en: "Other nodes that fail at other times", zh: "其他节点在其他时刻出故障" },
    async ({ collector }) => {
      const pods = [
        "a/kv-0 w1 Terminating",
        "b/kv-0 w10 Terminating",
        "c/kv-0 w2",
        "d/kv-0 w2",
      ].map((one) => boundPod(one));
      const { client, deleted } = collectorServer(
        [...pods.slice(0, 3), boundPod("d/kv-0 w10")],
        ["w1", "w10"],
      );
      const subject = new collector.PodCollector(client);
      const nodes = cacheOf(newNode("w1", "OutOfService"), newNode("w10", "Unreachable"));
      const rounds: string[][] = [];
      for (const now of [7_000, 46_000, 47_000, 9_000_000]) {
        await subject.collect(pods, nodes, now);
        rounds.push(deleted());
      }
      return rounds;
    },
  );

  lab.group("fencing", stages.fencing, () => {
    lab.test(
      "hidden.fencing",
      { en: "No write is lost in another incident", zh: "换一场故障，同样不丢写入" },
      (t) => survivesIncidents(t, t.seed ^ 1),
    );
  });
});
