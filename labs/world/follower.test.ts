import { expect, it } from "vitest";
import { isResourceExpired, type ListOptions, type Pod } from "@reconcile/api";
import { podOf, worldOf } from "./testing/world-of";
import type { World } from "./world";

const names = ["a", "b", "c", "d"];

/** Pods as the events of a watch tell of them. */
class Follower {
  readonly pods = new Map<string, string>();
  readonly selection: ListOptions;
  readonly #world: World;
  #version: string;

  /** @param pods what there is as of the version */
  constructor(world: World, selection: ListOptions, pods: readonly Pod[], version: string) {
    this.#world = world;
    this.selection = selection;
    this.#version = version;
    for (const pod of pods) this.pods.set(pod.metadata?.name ?? "", versionOf(pod));
  }

  /** Reads a watch from the version that it knows until its end; a new one begins where it ended. */
  async follow(): Promise<"end" | "expired"> {
    const watch = await this.#world.client
      .pods()
      .watch({ ...this.selection, resourceVersion: this.#version, allowWatchBookmarks: true });
    for (;;) {
      const event = await watch.next();
      if (event === undefined) return "end";
      if (event.type === "ERROR") return "expired";
      const { object, type } = event;
      expect(Number(versionOf(object))).toBeGreaterThanOrEqual(Number(this.#version));
      this.#version = versionOf(object);
      const name = object.metadata?.name ?? "";
      if (type === "DELETED") expect(this.pods.delete(name)).toBe(true);
      else if (type !== "BOOKMARK") {
        expect(this.pods.has(name)).toBe(type === "MODIFIED");
        this.pods.set(name, versionOf(object));
      }
    }
  }
}

const versionOf = ({ metadata }: Pod): string => metadata?.resourceVersion ?? "";

it("a watcher that starts from any version, with whatever breaks, ends with what a list shows", async () => {
  let compacted = 0;
  let broken = 0;
  for (let seed = 0; seed < 60; seed++) {
    const { sim, world } = worldOf({}, seed);
    const pods = world.client.pods();
    const { random } = sim;
    const followers: Follower[] = [];
    const running: Promise<void>[] = [];
    let over = false;
    const selection = () => (random.int(0, 1) === 0 ? {} : { labelSelector: "tier=front" });

    const run = async (first: Follower): Promise<void> => {
      for (let follower = first; ;) {
        const why = await follower.follow();
        if (over) return;
        if (why === "end") {
          broken++;
          continue;
        }
        // As every client does: from the newest list.
        compacted++;
        const { items, metadata } = await pods.list(follower.selection);
        const next = new Follower(
          world,
          follower.selection,
          items,
          metadata?.resourceVersion ?? "",
        );
        followers[followers.indexOf(follower)] = next;
        follower = next;
      }
    };

    const steps = random.int(10, 60);
    for (let step = 0; step < steps; step++) {
      const name = random.pick(names);
      const tier = random.pick(["front", "back"]);
      const what = random.int(0, 12);
      if (what < 8) {
        const there = world.objects<Pod>("pods").some(({ metadata }) => metadata?.name === name);
        if (!there) {
          await pods.create(podOf(name, { tier }));
        } else if (what < 3) {
          await pods.delete(name);
        } else {
          await pods.patch(name, "application/merge-patch+json", {
            metadata: { labels: { tier } },
          });
        }
      } else if (what === 8) {
        // From any moment that is still known.
        const version = random.int(Math.max(1, world.store.compacted), world.store.revision);
        const options = selection();
        const list = await pods
          .list({ ...options, resourceVersion: String(version), resourceVersionMatch: "Exact" })
          .catch((error: unknown) => {
            if (isResourceExpired(error)) return undefined;
            throw error;
          });
        if (list === undefined) continue;
        const follower = new Follower(world, options, list.items, String(version));
        followers.push(follower);
        running.push(run(follower));
      } else if (what === 9) world.hand.endWatches();
      else if (what === 10) world.hand.bookmark();
      else if (what === 11)
        world.hand.holdAt(random.int(0, 1) === 0 ? undefined : world.store.revision);
      else world.store.compact(random.int(1, world.store.revision));
      if (random.int(0, 3) === 0) await sim.advance(1);
    }
    world.hand.holdAt(undefined);
    await sim.advance(1);
    for (const { selection: selected, pods: seen } of followers) {
      const { items } = await pods.list(selected);
      const shown = items.map((pod) => [pod.metadata?.name ?? "", versionOf(pod)]);
      expect([...seen].sort(), `seed ${seed}`).toEqual(shown);
    }
    over = true;
    world.hand.endWatches();
    await Promise.all(running);
  }
  // Otherwise the test would show less than it says.
  expect(compacted).toBeGreaterThan(0);
  expect(broken).toBeGreaterThan(0);
});
