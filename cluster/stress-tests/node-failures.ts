import { generateFaults, Simulation } from "@/lib/sim";
import { isNotFound, type ReplicaSet, type StorageClass } from "@reconcile/api";
import { Cluster, newNode } from "@/cluster/kubernetes/cluster";
import type { ClusterParts } from "@/cluster/kubernetes/processes/parts";
import { replicaSet } from "./control-plane-crashes";
import { persist } from "@/cluster/basics/client/persist";
import { leftoversIn, problemsOf, type Wanted } from "./inspection";

export interface NodeFailureOptions {
  readonly seed: number;
  readonly drain: () => Promise<void>;
  readonly parts?: Partial<ClusterParts>;
  /** 20 unless given; with fewer nodes there are fewer pods as well, ten for each. */
  readonly nodes?: number;
}

export interface NodeFailureResult {
  /** What is not as it was wanted in the end, in words. */
  readonly problems: readonly string[];
  /** Virtual ms until all was as wanted, and events of the simulation until the end. */
  readonly time: number;
  readonly events: number;
}

/** Of ten pods nine are web servers, in three sets with a Service each, and one is a database with a volume. */
function wantedFor(nodes: number): Wanted {
  const claims = Array.from({ length: nodes }, (_, i) => `db-${i + 1}`);
  return {
    claims,
    sets: [
      ...["shop", "blog", "mail"].map((name) => replicaSet(name, 3 * nodes)),
      ...claims.map((name) => withVolume(replicaSet(name, 1))),
    ],
    services: ["shop", "blog", "mail", "db-1"].map((app) => ({
      metadata: { name: app },
      spec: { selector: { app }, ports: [{ port: 80, targetPort: 8080 }] },
    })),
  };
}

const storageClass: StorageClass = {
  metadata: { name: "disks" },
  provisioner: "disks.csi.reconcile",
};

/** All faults happen in so many virtual ms. */
const horizon = 90_000;
/** After so many it is given up. That a volume of a lost machine comes to another takes eight minutes, as in a real cluster. */
const limit = 20 * 60_000;

/**
 * A cluster is to run 200 pods on 20 nodes, while kubelets and all other components but etcd crash, and two machines are lost. When it has reached that, everything is
 * deleted, to see what stays behind.
 */
export async function failNodes({
  seed,
  drain,
  parts = {},
  nodes = 20,
}: NodeFailureOptions): Promise<NodeFailureResult> {
  const sim = new Simulation({
    seed,
    drain,
    trace: { limit: 0 },
    network: { delay: { kind: "uniform", min: 1, max: 5 } },
  });
  const names = Array.from({ length: nodes }, (_, i) => `n${i + 1}`);
  const cluster = new Cluster(sim, { parts, nodes: names.map((name) => newNode(name)) });
  const wanted = wantedFor(nodes);
  disturb(cluster, names);
  await sim.advance(500);
  await sim.drive(() => createAll(cluster, wanted));
  await sim.advance(horizon - sim.now);
  const problems = await untilNone(sim, () => problemsOf(cluster, wanted));
  const time = sim.now;
  if (problems.length > 0) return { problems, time, events: sim.events };
  await sim.drive(() => deleteAll(cluster, wanted));
  const leftovers = await untilNone(sim, () => leftoversIn(cluster));
  return { problems: leftovers, time, events: sim.events };
}

function disturb(cluster: Cluster, nodes: readonly string[]): void {
  const { sim } = cluster;
  const { seed, random } = sim;
  const crashes = { seed, horizon, kinds: ["crash"] } as const;
  const others = [
    ...["apiserver", "scheduler", "controller-manager"],
    ...["csi-controller", "cloud-controller-manager", "cloud"],
    ...nodes.slice(0, 3).map((name) => `kube-proxy-${name}`),
  ];
  sim.inject([
    ...generateFaults({
      ...crashes,
      processes: nodes,
      count: Math.ceil(nodes.length * 0.75),
      duration: { min: 200, max: 70_000 },
    }),
    ...generateFaults({
      ...crashes,
      processes: others,
      count: 8,
      duration: { min: 200, max: 5_000 },
    }),
  ]);
  const first = random.int(0, nodes.length - 1);
  for (const lost of [first, (first + random.int(1, nodes.length - 1)) % nodes.length])
    sim.at(random.int(1_000, horizon), () => cluster.lose(nodes[lost]!));
}

/** The template's pods use the volume of the claim that has the set's name. */
function withVolume(set: ReplicaSet): ReplicaSet {
  const { template } = set.spec!;
  const source = { persistentVolumeClaim: { claimName: set.metadata?.name ?? "" } };
  const spec = { ...template!.spec!, volumes: [{ name: "data", ...source }] };
  return { ...set, spec: { ...set.spec!, template: { ...template, spec } } };
}

async function createAll(
  { sim, client }: Cluster,
  { claims, services, sets }: Wanted,
): Promise<void> {
  const classes = client.resource<StorageClass>(
    "storage.k8s.io",
    "v1",
    "storageclasses",
    undefined,
  );
  await persist(sim, () => classes.create(storageClass));
  const { name: storageClassName = "" } = storageClass.metadata!;
  for (const name of claims) {
    await persist(sim, () =>
      client.claims("default").create({
        metadata: { name },
        spec: {
          storageClassName,
          accessModes: ["ReadWriteOnce"],
          resources: { requests: { storage: "1Gi" } },
        },
      }),
    );
  }
  for (const service of services)
    await persist(sim, () => client.services("default").create(service));
  for (const set of sets) await persist(sim, () => client.replicaSets("default").create(set));
}

/** The sets first give up their pods: nobody else does it for them. */
async function deleteAll(
  { sim, client }: Cluster,
  { claims, services, sets }: Wanted,
): Promise<void> {
  for (const { metadata } of sets) {
    await persist(sim, async () => {
      const { spec, ...set } = await client.replicaSets("default").get(metadata?.name ?? "");
      await client.replicaSets("default").update({ ...set, spec: { ...spec!, replicas: 0 } });
    });
  }
  const gone = (deletion: Promise<void>) =>
    deletion.catch((error: unknown) => {
      if (!isNotFound(error)) throw error;
    });
  for (const { metadata } of services)
    await persist(sim, () => gone(client.services("default").delete(metadata?.name ?? "")));
  for (const name of claims) await persist(sim, () => gone(client.claims("default").delete(name)));
}

/** Looks again and again until there is nothing to complain about, or it has taken too long. */
async function untilNone(sim: Simulation, look: () => Promise<string[]>): Promise<string[]> {
  for (const deadline = sim.now + limit; ; await sim.advance(20_000)) {
    const problems = await look();
    if (problems.length === 0 || sim.now >= deadline) return problems;
  }
}
