import { describe, expect, it } from "vitest";
import { newForbidden, type KubernetesObject, type ReplicaSet } from "@reconcile/api";
import { outcomeOf, podOf, worldOf } from "../testing/world-of";
import { customResource } from "./resources/definitions";

const replicaSet = (name: string, replicas = 1): ReplicaSet => ({
  metadata: { name },
  spec: {
    replicas,
    selector: { matchLabels: { app: name } },
    template: { metadata: { labels: { app: name } }, spec: { containers: [] } },
  },
});

describe("a new object", () => {
  it("gets its identity, defaults and first generation from the server, whatever the client says of them", async () => {
    const { world } = worldOf();
    const sent = podOf("web");
    sent.metadata = { ...sent.metadata, uid: "mine", generation: 7, deletionTimestamp: "now" };
    sent.status = { phase: "Running" };
    const pod = await world.client.pods().create(sent);
    expect(pod).toMatchObject({
      apiVersion: "v1",
      kind: "Pod",
      metadata: {
        name: "web",
        namespace: "default",
        creationTimestamp: "2026-01-01T00:00:00Z",
        generation: 1,
        resourceVersion: "2",
      },
      spec: { restartPolicy: "Always", terminationGracePeriodSeconds: 30 },
      status: { phase: "Pending" },
    });
    expect(pod.metadata?.uid).toMatch(/^[0-9a-f]{8}-[0-9a-f]{4}-4/);
    expect(pod.metadata?.deletionTimestamp).toBeUndefined();
    expect(await world.client.pods().get("web")).toEqual(pod);
  });

  it("gets a name that is free if it has only the beginning of one", async () => {
    const { world } = worldOf();
    const pod = podOf("");
    pod.metadata = { generateName: "web-" };
    const names = [];
    for (let i = 0; i < 20; i++) names.push((await world.client.pods().create(pod)).metadata?.name);
    expect(new Set(names).size).toBe(20);
    expect(names[0]).toMatch(/^web-[bcdfghjklmnpqrstvwxz2456789]{5}$/);
  });

  it("is refused with the reason: taken, invalid, or in no namespace", async () => {
    const { world } = worldOf();
    const pods = world.client.pods();
    await pods.create(podOf("web"));
    expect(await outcomeOf(pods.create(podOf("web")))).toBe(
      '409 AlreadyExists: pods "web" already exists',
    );
    expect(await outcomeOf(pods.create(podOf("Web")))).toMatch(
      /^422 Invalid: Pod "Web" is invalid/,
    );
    expect(await outcomeOf(world.client.pods("").create(podOf("web")))).toMatch(/^404 NotFound/);
  });

  it("has owners that are named in full, and one controller at most", async () => {
    const { world } = worldOf();
    const owner = (name: string, uid = "1") => ({
      apiVersion: "apps/v1",
      kind: "ReplicaSet",
      name,
      uid,
      controller: true,
    });
    const owned = (...ownerReferences: ReturnType<typeof owner>[]) => {
      const pod = podOf("web");
      return { ...pod, metadata: { ...pod.metadata, ownerReferences } };
    };
    const pods = world.client.pods();
    expect(await outcomeOf(pods.create(owned(owner("a", ""))))).toMatch(
      /metadata.ownerReferences\[0\].uid: Required value/,
    );
    expect(await outcomeOf(pods.create(owned(owner("a"), owner("b"))))).toMatch(
      /Only one reference can have Controller set to true. Found "true" in references for ReplicaSet\/a and ReplicaSet\/b/,
    );
    expect(await outcomeOf(pods.create(owned(owner("a"))))).toBe("ok");
  });
});

describe("an update", () => {
  it("is a conflict if it is made of an old version, and goes through without one", async () => {
    const { world } = worldOf();
    const sets = world.client.replicaSets();
    const old = await sets.create(replicaSet("web"));
    await sets.update({ ...old, spec: { ...old.spec!, replicas: 2 } });
    expect(await outcomeOf(sets.update({ ...old, spec: { ...old.spec!, replicas: 3 } }))).toBe(
      '409 Conflict: Operation cannot be fulfilled on replicasets.apps "web": the object has been modified; please apply your changes to the latest version and try again',
    );
    expect((await sets.update(replicaSet("web", 4))).spec?.replicas).toBe(4);
  });

  it("must name the version where upstream asks for it: a lease is taken by whoever is first", async () => {
    const { world } = worldOf();
    const leases = world.client.leases();
    await leases.create({ metadata: { name: "leader" }, spec: { holderIdentity: "a" } });
    expect(
      await outcomeOf(
        leases.update({ metadata: { name: "leader" }, spec: { holderIdentity: "b" } }),
      ),
    ).toMatch(/^422 Invalid: .*metadata.resourceVersion: .*must be specified for an update/);
  });

  it("makes a new version if something changes, and a new generation if that is the spec", async () => {
    const { world } = worldOf();
    const sets = world.client.replicaSets();
    const first = await sets.create(replicaSet("web"));
    const versions = ({ metadata }: KubernetesObject) => [
      metadata?.resourceVersion,
      metadata?.generation,
    ];
    expect(versions(await sets.update(first))).toEqual(["2", 1]);
    const labelled = await sets.update({
      ...first,
      metadata: { ...first.metadata, labels: { tier: "front" } },
    });
    expect(versions(labelled)).toEqual(["3", 1]);
    expect(
      versions(await sets.update({ ...labelled, spec: { ...labelled.spec!, replicas: 2 } })),
    ).toEqual(["4", 2]);
  });

  it("leaves the status alone, as one of the status leaves everything else", async () => {
    const { world } = worldOf();
    const sets = world.client.replicaSets();
    const set = await sets.create(replicaSet("web"));
    const changed = { ...set, spec: { ...set.spec!, replicas: 5 }, status: { replicas: 5 } };
    const updated = await sets.update(changed);
    expect([updated.spec?.replicas, updated.status?.replicas]).toEqual([5, 0]);
    const told = await sets.updateStatus({
      ...updated,
      spec: { ...set.spec!, replicas: 1 },
      status: { replicas: 3 },
    });
    expect([told.spec?.replicas, told.status?.replicas]).toEqual([5, 3]);
    expect(told.metadata?.generation).toBe(2);
  });

  it("by a patch needs no version: it is applied to whatever there is", async () => {
    const { world } = worldOf();
    const sets = world.client.replicaSets();
    await sets.create(replicaSet("web"));
    const merged = await sets.patch("web", "application/merge-patch+json", {
      spec: { replicas: 2 },
    });
    expect(merged.spec?.replicas).toBe(2);
    const replace = { op: "replace", path: "/spec/replicas", value: 3 };
    expect((await sets.patch("web", "application/json-patch+json", [replace])).spec?.replicas).toBe(
      3,
    );
    expect(
      await outcomeOf(
        sets.patch("web", "application/json-patch+json", [{ ...replace, op: "test", value: 9 }]),
      ),
    ).toMatch(/^422 Invalid/);
  });

  it("of the scale changes the number of replicas alone", async () => {
    const { world } = worldOf();
    const sets = world.client.replicaSets();
    await sets.create(replicaSet("web"));
    const scale = await sets.getScale("web");
    expect(scale).toMatchObject({ spec: { replicas: 1 }, status: { selector: "app=web" } });
    await sets.updateScale("web", { ...scale, spec: { replicas: 4 } });
    expect(await sets.get("web")).toMatchObject({
      metadata: { generation: 2 },
      spec: { replicas: 4, selector: { matchLabels: { app: "web" } } },
    });
    expect(await outcomeOf(sets.updateScale("web", { ...scale, spec: { replicas: 9 } }))).toMatch(
      /^409 Conflict/,
    );
  });
});

describe("a deletion", () => {
  it("waits for the finalizers, which can only become fewer", async () => {
    const { sim, world } = worldOf();
    const sets = world.client.replicaSets();
    const set = replicaSet("web");
    set.metadata = { ...set.metadata, finalizers: ["example.com/a", "example.com/b"] };
    await sets.create(set);
    await sim.advance(5_000);
    await sets.delete("web");
    const leaving = await sets.get("web");
    expect(leaving.metadata).toMatchObject({
      deletionTimestamp: "2026-01-01T00:00:05Z",
      deletionGracePeriodSeconds: 0,
      generation: 2,
    });
    const withFinalizers = (...finalizers: string[]) =>
      sets.update({ ...leaving, metadata: { name: "web", finalizers } });
    expect(await outcomeOf(withFinalizers("example.com/a", "example.com/c"))).toMatch(
      /no new finalizers can be added if the object is being deleted, found new finalizers \[\]string\{"example.com\/c"\}/,
    );
    expect(await outcomeOf(sets.create(replicaSet("web")))).toBe(
      '409 AlreadyExists: object is being deleted: replicasets.apps "web" already exists',
    );
    await withFinalizers("example.com/b");
    expect((await sets.get("web")).metadata?.deletionTimestamp).toBeDefined();
    await withFinalizers();
    expect(await outcomeOf(sets.get("web"))).toMatch(/^404/);
  });

  it("gives a pod that runs its grace period, which can be made shorter only", async () => {
    const { sim, world } = worldOf();
    const pods = world.client.pods();
    await pods.create(podOf("idle"));
    await pods.delete("idle");
    expect(world.objects("pods")).toEqual([]);

    await world.client.bind(await pods.create(podOf("web")), "n1");
    await pods.delete("web");
    const end = async () => (await pods.get("web")).metadata?.deletionTimestamp;
    expect(await end()).toBe("2026-01-01T00:00:30Z");
    await sim.advance(2_000);
    await pods.delete("web", { gracePeriodSeconds: 60 });
    expect(await end()).toBe("2026-01-01T00:00:30Z");
    await pods.delete("web", { gracePeriodSeconds: 10 });
    expect(await end()).toBe("2026-01-01T00:00:10Z");
    await pods.delete("web", { gracePeriodSeconds: 0 });
    expect(await outcomeOf(pods.get("web"))).toMatch(/^404/);
  });

  it("leaves a finalizer for the garbage collector if dependents are to go first, or to stay", async () => {
    const { world } = worldOf();
    const sets = world.client.replicaSets();
    for (const [name, propagationPolicy] of [
      ["orphan", "Orphan"],
      ["foreground", "Foreground"],
      ["background", "Background"],
    ] as const) {
      await sets.create(replicaSet(name));
      await sets.delete(name, { propagationPolicy });
    }
    expect(
      world.objects<ReplicaSet>("replicasets", "apps").map(({ metadata }) => metadata?.finalizers),
    ).toEqual([["foregroundDeletion"], ["orphan"]]);
  });

  it("can be bound to one object or one version of it", async () => {
    const { world } = worldOf();
    const pods = world.client.pods();
    const { metadata } = await pods.create(podOf("web"));
    const deletion = (preconditions: object) => outcomeOf(pods.delete("web", { preconditions }));
    expect(await deletion({ uid: "of-another" })).toMatch(/^409 Conflict/);
    expect(await deletion({ resourceVersion: "1" })).toMatch(/^409 Conflict/);
    expect(await deletion({ uid: metadata?.uid })).toBe("ok");
  });
});

it("asks the test's hooks, who may change or refuse what is written", async () => {
  const { world } = worldOf({
    admission: {
      admit: ({ object, operation }) => {
        if (operation === "CREATE" && object)
          object.metadata = { ...object.metadata, labels: { by: "hook" } };
      },
      validate: ({ operation, resource, name }) => {
        if (operation === "DELETE") throw newForbidden(resource, name, "the test says no");
      },
    },
  });
  const pods = world.client.pods();
  expect((await pods.create(podOf("web"))).metadata?.labels).toEqual({ by: "hook" });
  expect(await outcomeOf(pods.delete("web"))).toBe(
    '403 Forbidden: pods "web" is forbidden: the test says no',
  );
});

it("stores nothing in a dry run, and answers what would be stored", async () => {
  const { world } = worldOf();
  const sets = world.client.replicaSets();
  const dryRun = ["All"];
  expect((await sets.create(replicaSet("web"), { dryRun })).metadata?.name).toBe("web");
  expect(world.objects("replicasets", "apps")).toEqual([]);
  await sets.create(replicaSet("web"));
  expect((await sets.update(replicaSet("web", 3), { dryRun })).spec?.replicas).toBe(3);
  await sets.delete("web", { dryRun });
  expect(await sets.get("web")).toMatchObject({
    metadata: { generation: 1 },
    spec: { replicas: 1 },
  });
});

it("serves resources of one's own, whose status is a part of the object unless it has a sub-resource", async () => {
  const names = { group: "example.com", version: "v1", kind: "Database" };
  const { world } = worldOf({
    resources: [
      customResource({ ...names, resource: "databases" }, "status"),
      customResource({ ...names, resource: "caches", kind: "Cache" }),
    ],
  });
  const generationAfterStatus = async (resource: string) => {
    const client = world.client.resource<KubernetesObject & { spec?: object; status?: object }>(
      { group: "example.com", resource },
      "default",
    );
    const object = await client.create({ metadata: { name: "main" }, spec: { size: 1 } });
    return (await client.update({ ...object, status: { ready: true } })) as object;
  };
  expect(await generationAfterStatus("databases")).not.toHaveProperty("status");
  expect(await generationAfterStatus("caches")).toMatchObject({
    metadata: { generation: 2 },
    status: { ready: true },
  });
});
