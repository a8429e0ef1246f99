import { describe, expect, it } from "vitest";
import type { Simulation } from "@/lib/sim";
import { newServiceUnavailable, type ListOptions, type Pod } from "@reconcile/api";
import { outcomeOf, podOf, worldOf } from "./testing/world-of";
import { lineOf, RemoteApi, type World } from "./world";

/** A component with a client that goes over the network. */
function connect(sim: Simulation, name = "controller"): RemoteApi {
  return sim.spawn(name, (cap) => {
    const api = new RemoteApi(cap);
    return { api, start() {}, onMessage: (from, message) => void api.onMessage(from, message) };
  }).component!.api;
}

const merge = "application/merge-patch+json";

describe("over the network", () => {
  it("a component reads and writes what the test sees, and takes its time", async () => {
    const { sim, world } = worldOf();
    const { client } = connect(sim);
    await sim.drive(() => client.pods().create(podOf("web")));
    expect(sim.now).toBe(2);
    expect(world.objects<Pod>("pods").map(({ metadata }) => metadata?.name)).toEqual(["web"]);
    expect(world.requests.map(lineOf)).toEqual(["create pods default"]);
    expect(await sim.drive(() => outcomeOf(client.pods().get("db")))).toMatch(/^404 NotFound/);
  });

  it("a list in place of a name deletes nothing", async () => {
    const { sim, world } = worldOf();
    const { client } = connect(sim);
    await sim.drive(() => client.pods().create(podOf("web")));
    const deleted = sim.drive(() => client.pods().delete([] as unknown as string));
    await expect(deleted).rejects.toThrow("expected one name, but got the list []");
    expect(world.objects("pods")).toHaveLength(1);
  });

  it("what is stored outlives the server, and watches do not", async () => {
    const { sim, world } = worldOf();
    const { client } = connect(sim);
    await world.client.pods().create(podOf("web"));
    const watch = await sim.drive(() => client.pods().watch({ resourceVersion: "2" }));
    world.process.crash();
    world.process.restart();
    expect(await sim.drive(() => watch.next())).toBeUndefined();
    expect((await sim.drive(() => client.pods().list())).items).toHaveLength(1);
  });

  it("a watch ends after the time that was asked for, or when the server wants it to", async () => {
    const { sim, world } = worldOf();
    const { client } = connect(sim);
    const watch = (options: ListOptions) => sim.drive(() => client.pods().watch(options));
    const short = await watch({ timeoutSeconds: 60 });
    expect(await sim.drive(() => short.next())).toBeUndefined();
    expect(sim.now).toBeGreaterThan(60_000);
    const long = await watch({});
    world.server.endWatches();
    expect(await sim.drive(() => long.next())).toBeUndefined();
    expect(world.server.watches).toBe(0);
  });
});

describe("what goes wrong on demand", () => {
  /** A world with the pod "web", a component's client, and what one of its calls comes to. */
  async function scene(): Promise<{ world: World; call: (pod?: Pod) => Promise<string> }> {
    const { sim, world } = worldOf();
    const { client } = connect(sim);
    const web = await world.client.pods().create(podOf("web"));
    const labelled = { ...web, metadata: { ...web.metadata, labels: { tier: "front" } } };
    return {
      world,
      call: (pod = labelled) => sim.drive(() => outcomeOf(client.pods().update(pod))),
    };
  }
  const label = (world: World) => world.objects<Pod>("pods")[0]?.metadata?.labels?.tier;

  it("is for the requests that were named, once each, in order", async () => {
    const { world, call } = await scene();
    world.faults.next({ verb: "delete" }, "lost");
    world.faults.next({ verb: "update", name: "web" }, newServiceUnavailable("starting"), "lost");
    expect(await call()).toBe("503 ServiceUnavailable: starting");
    expect(await call()).toMatch(/^ConnectionError/);
    expect(label(world)).toBeUndefined();
    expect(await call()).toBe("ok");
    expect(world.faults.left).toBe(1);
  });

  it("may leave open whether a request was carried out", async () => {
    const { world, call } = await scene();
    world.faults.next({ verb: "update" }, "unanswered");
    expect(await call()).toMatch(/^ConnectionError/);
    expect(label(world)).toBe("front");
  });

  it("is a real conflict if somebody is faster: the same object does not get through later either", async () => {
    const { world, call } = await scene();
    world.faults.next({ resource: "pods" }, "outrun");
    expect(await call()).toMatch(/^409 Conflict/);
    expect(await call()).toMatch(/^409 Conflict/);
    const newest = world.objects<Pod>("pods")[0] as Pod;
    expect(await call(newest)).toBe("ok");
  });

  it("holds a server's cache back: watches bring nothing new, and the newest can still be read", async () => {
    const { sim, world } = worldOf();
    const { client } = connect(sim);
    world.server.holdAt(1);
    const watch = await sim.drive(() => client.pods().watch({ resourceVersion: "1" }));
    let heard = 0;
    void watch.next().then(() => heard++);
    await world.client.pods().create(podOf("web"));
    await world.client.pods().patch("web", merge, { metadata: { labels: { tier: "front" } } });
    await sim.advance(1_000);
    expect(heard).toBe(0);
    expect((await sim.drive(() => client.pods().list())).items).toHaveLength(1);
    world.server.holdAt(undefined);
    await sim.advance(10);
    expect(heard).toBe(1);
  });
});
