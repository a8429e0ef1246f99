import { beforeAll, expect, it } from "vitest";
import { Session } from "@/cluster/session/session";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";

const session = new Session({ kit: readClusterBundle(), drain, nodes: 1, addons: [] });
const run = async (line: string) => (await session.play([line])).replace(/^\$ .*\n/gm, "");

const nested = (depth: number) => `${'{"a":'.repeat(depth)}1${"}".repeat(depth)}`;
const create = (name: string, depth: number) =>
  run(
    `echo '{"apiVersion":"example.com/v1","kind":"Thing","metadata":{"name":"${name}"},"spec":${nested(depth)}}' | kubectl create -f -`,
  );

beforeAll(async () => {
  const schema = {
    openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true },
  };
  const definition = {
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    metadata: { name: "things.example.com" },
    spec: {
      group: "example.com",
      scope: "Namespaced",
      names: { plural: "things", kind: "Thing" },
      versions: [{ name: "v1", served: true, storage: true, schema }],
    },
  };
  await run(`echo '${JSON.stringify(definition)}' | kubectl create -f -; sleep 5`);
});

it("stores an object at the limit, and takes it back with its managed fields", async () => {
  expect(await create("deepest", 99)).toContain("created");
  expect(
    await run("kubectl get thing deepest -o json --show-managed-fields | kubectl replace -f -"),
  ).toContain("replaced");
});

it.each([100, 2_000, 20_000])("refuses a spec of %i levels, and names the limit", async (depth) => {
  expect(await create("deeper", depth)).toContain("up to 100 levels");
});

it("refuses a patch that is too deep, or that makes its object too deep", async () => {
  await create("patched", 60);
  const deepen = `[{"op":"replace","path":"/spec${"/a".repeat(60)}","value":${nested(60)}}]`;
  expect(await run(`kubectl patch thing patched --type=json -p '${deepen}'`)).toContain(
    "100 levels",
  );
  expect(await run(`kubectl patch thing patched --type=merge -p '${nested(20_000)}'`)).toContain(
    "100 levels",
  );
});
