import { expect, it } from "vitest";
import { reasonForError, type CustomResource, type CustomResourceDefinition } from "@reconcile/api";
import { worldOf } from "@/labs/world/testing/world-of";
import { databases, webhook } from "../databases";
import { customResourceDefinitions } from "../definition/resource";
import { customResources } from "./custom-resources";
import { referenceParts } from "./reference";

const database = (spec: object): CustomResource => ({ metadata: { name: "main" }, spec });

function server(crd: CustomResourceDefinition, converter = webhook) {
  const { world } = worldOf({ resources: customResources(crd, referenceParts, converter) });
  const client = (version: string) =>
    world.client.resource<CustomResource>(
      { group: "example.com", version, resource: "databases" },
      "shop",
    );
  return { world, v1: client("v1"), v2: client("v2") };
}

it("serves a definition's objects in all versions, to readers, lists and watches", async () => {
  const { world, v1, v2 } = server(databases({ storage: "v2", strategy: "Webhook" }));
  const watch = await v1.watch();
  await v2.create(database({ engine: "postgres", storage: { size: "5Gi" } }));
  expect(world.objects("databases", "example.com")).toMatchObject([
    { apiVersion: "example.com/v2", spec: { storage: { size: "5Gi" } } },
  ]);
  const seen = { apiVersion: "example.com/v1", spec: { size: "5Gi", replicas: 1 } };
  expect(await v1.get("main")).toMatchObject(seen);
  expect((await v1.list()).items).toMatchObject([seen]);
  expect(await watch.next()).toMatchObject({ type: "ADDED", object: seen });
  watch.stop();
});

it("refuses what breaks the schema, and lets old mistakes be", async () => {
  const crd = databases();
  const { world, v1 } = server(crd);
  await expect(v1.create(database({ engine: "oracle" }))).rejects.toThrow(
    'Database.example.com "main" is invalid: spec.engine: Unsupported value: "oracle"',
  );
  const created = await v1.create(database({ engine: "mysql" }));
  // The schema has become stricter since.
  const [stored] = world.store.range("/registry/example.com/databases/");
  const outdated = { ...created, spec: { engine: "oracle", replicas: 1 } };
  world.store.put(stored!.key, outdated);
  const old = await v1.get("main");
  const scaled = await v1.update({ ...old, spec: { ...(old.spec as object), replicas: 2 } });
  expect(scaled).toMatchObject({
    spec: { engine: "oracle", replicas: 2 },
    metadata: { generation: 2 },
  });
  await expect(v1.update({ ...scaled, spec: { engine: "db2" } })).rejects.toThrow("db2");
});

it("answers with an error when the webhook is down, and goes on without it where nothing is to convert", async () => {
  const down = { convert: () => Promise.reject(new Error("connection refused")) };
  const { v1, v2 } = server(databases({ strategy: "Webhook" }), down);
  await v1.create(database({ engine: "mysql" }));
  expect(await v1.get("main")).toMatchObject({ spec: { engine: "mysql" } });
  expect(reasonForError(await v2.get("main").catch((error: unknown) => error))).toBe(
    "InternalError",
  );
});

it("keeps definitions: with their defaults, and with all versions that were ever stored", async () => {
  const { world } = worldOf({ resources: [customResourceDefinitions] });
  const crds = world.client.resource<CustomResourceDefinition>({
    group: "apiextensions.k8s.io",
    resource: "customresourcedefinitions",
  });
  const { status: _, ...wanted } = databases();
  wanted.spec.names = { kind: "Database", plural: "databases" };
  const created = await crds.create(wanted);
  expect(created).toMatchObject({
    spec: { names: { singular: "database", listKind: "DatabaseList" } },
    status: { storedVersions: ["v1"] },
  });
  const { spec } = databases({ storage: "v2" });
  const changed = await crds.update({ ...created, spec });
  expect(changed.status?.storedVersions).toEqual(["v1", "v2"]);
  const without = { ...spec, versions: spec.versions.filter(({ name }) => name === "v2") };
  await expect(crds.update({ ...changed, spec: without })).rejects.toThrow(
    "v1 was previously a storage version",
  );
});
