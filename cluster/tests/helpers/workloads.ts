import type { KubernetesObject, Pod, PodSpec, ResourceInterface } from "@reconcile/api";
import { isReady } from "@/cluster/basics/objects/pod-state";
import { Simulation } from "@/lib/sim";
import { drain } from "@/lib/sim/testing/drain";
import { Cluster, newNode } from "@/cluster/kubernetes/cluster";

/** Whatever a manifest holds. */
type Manifest = KubernetesObject & Record<string, unknown>;

/** A selector and a template for pods with the label `app`. */
export const workload = (app: string, image: string, spec: Partial<PodSpec> = {}) => ({
  selector: { matchLabels: { app } },
  template: {
    metadata: { labels: { app } },
    spec: { containers: [{ name: "app", image }], ...spec },
  },
});

/** A cluster of two nodes with all its controllers, for the tests of one file to share. */
export async function workloadRig() {
  const sim = new Simulation({ seed: 1, drain, trace: { limit: 0 } });
  const cluster = new Cluster(sim, {
    nodes: ["n1", "n2"].map((name) => newNode(name)),
    addons: ["cloud"],
    interactive: { schemas: {} },
  });
  await sim.advance(2_000);

  /** @param path `apps/statefulsets`, `pods` @param namespace null for a kind that has none */
  function api<T extends KubernetesObject = Manifest>(
    path: string,
    namespace: string | null = "default",
  ) {
    const [resource = "", group = ""] = path.split("/").reverse();
    const client: ResourceInterface<T> = cluster.client.resource(
      group,
      "v1",
      resource,
      namespace ?? undefined,
    );
    return {
      client,
      create: (name: string, rest: object) =>
        sim.drive(() => client.create({ metadata: { name }, ...rest } as T)),
      get: (name: string) => sim.drive(() => client.get(name)),
      list: async (labelSelector?: string) =>
        (await sim.drive(() => client.list({ labelSelector }))).items,
      patch: (name: string, patch: object) =>
        sim.drive(() => client.patch(name, "application/merge-patch+json", patch)),
      delete: (name: string) => sim.drive(() => client.delete(name)),
    };
  }

  const podsOf = (app: string) => api<Pod>("pods").list(`app=${app}`);

  return {
    sim,
    cluster,
    api,
    podsOf,
    /** Every state that the app's pods go through in so many ms after the change. A pod that is not ready has a `?` after its description. */
    async history(
      app: string,
      ms: number,
      describe: (pod: Pod) => string,
      change?: () => Promise<unknown>,
    ): Promise<string[][]> {
      const watch = await sim.drive(() =>
        api<Pod>("pods").client.watch({ labelSelector: `app=${app}` }),
      );
      const pods = new Map<string | undefined, string>();
      const states: string[][] = [];
      void (async () => {
        for (let event; (event = await watch.next());) {
          const pod = event.object as Pod;
          const isUp = isReady(pod) && !pod.metadata?.deletionTimestamp;
          if (event.type === "DELETED") pods.delete(pod.metadata?.uid);
          else pods.set(pod.metadata?.uid, `${describe(pod)}${isUp ? "" : "?"}`);
          const state = [...pods.values()].sort();
          if (state.join() !== states.at(-1)?.join()) states.push(state);
        }
      })();
      await change?.();
      await sim.advance(ms);
      watch.stop();
      return states;
    },
  };
}

export type WorkloadRig = Awaited<ReturnType<typeof workloadRig>>;
