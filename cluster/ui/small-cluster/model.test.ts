import * as fc from "fast-check";
import { expect, it } from "vitest";
import {
  apply,
  firstState,
  livePods,
  nodes,
  podsIn,
  podsOn,
  settle,
  slots,
  step,
  type Change,
  type Cluster,
} from "./model";

const healthy = settle(firstState());
const after = (...changes: Change[]): Cluster =>
  changes.reduce((cluster, change) => settle(apply(cluster, change, "visitor")), healthy);
const counts = (cluster: Cluster) => nodes.map((node) => podsOn(cluster, node).length);

it("starts in the middle of a repair", () => {
  const first = firstState();
  expect(podsIn(first, "Deleted")).toMatchObject([{ name: "web-c" }]);
  expect(podsIn(first, "Pending")).toMatchObject([{ name: "web-h" }]);
  expect(counts(healthy).toSorted()).toEqual([2, 2, 3]);
});

it("replaces a deleted pod with a new one: controller, scheduler, kubelet", () => {
  const { events, pods } = after({ kind: "delete", pod: "web-a" });
  expect(events).toMatchObject([
    { actor: "controller", pods: ["web-i"] },
    { actor: "scheduler", pods: ["web-i"] },
    { actor: "kubelet", pods: ["web-i"] },
  ]);
  expect(pods.map(({ name }) => name)).not.toContain("web-a");
});

it("moves no pod back to a node that returns, but gives it the next one", () => {
  const outage: Change[] = [
    { kind: "stop", node: "node-2" },
    { kind: "start", node: "node-2" },
  ];
  expect(counts(after(...outage))[1]).toBe(0);
  expect(counts(after(...outage, { kind: "scale", replicas: 8 }))[1]).toBe(1);
});

it("leaves pods pending without room, and deletes those first", () => {
  const outage = nodes.slice(1).map((node): Change => ({ kind: "stop", node }));
  const full = after(...outage);
  expect(full.events.at(-1)).toMatchObject({ kind: "unschedulable", pods: { length: 3 } });
  expect(after(...outage, { kind: "scale", replicas: 4 }).pods).toEqual(podsIn(full, "Running"));
});

it("converges after any changes, even in the middle of a repair", async () => {
  const moves = fc.array(fc.tuple(fc.nat(3), fc.nat(11)), { maxLength: 60 });
  await fc.assert(
    fc.property(moves, (list) => {
      let cluster = firstState();
      for (const [kind, number] of list) {
        const node = nodes[number % nodes.length]!;
        const pod = livePods(cluster)[number];
        const change: Change | undefined = [
          pod && { kind: "delete" as const, pod: pod.name },
          { kind: cluster.down.includes(node) ? ("start" as const) : ("stop" as const), node },
          { kind: "scale" as const, replicas: number - 1 },
        ][kind];
        cluster = change ? apply(cluster, change, "visitor") : (step(cluster) ?? cluster);
        const places = cluster.pods.flatMap(({ place }) => (place ? [JSON.stringify(place)] : []));
        expect(new Set(places).size).toBe(places.length);
      }
      const end = settle(cluster);
      const room = (nodes.length - end.down.length) * slots.length;
      expect(end.pods).toHaveLength(end.replicas);
      expect(podsIn(end, "Running")).toHaveLength(Math.min(end.replicas, room));
      expect(end.down.flatMap((node) => podsOn(end, node))).toEqual([]);
    }),
  );
});
