import { expect, it } from "vitest";
import type { CustomResourceDefinition } from "@reconcile/api";
import { worldOf } from "@/labs/world/testing/world-of";
import { databases } from "../databases";
import { customResourceDefinitions } from "./resource";
import { definitionErrors } from "./validate";

const fieldsOf = (crd: object): string[] =>
  definitionErrors(crd as CustomResourceDefinition).map(({ field }) => field);

it("reports each required field of a definition without a spec", () => {
  expect(fieldsOf({ metadata: { name: "caches.example.com" } })).toEqual([
    "metadata.name",
    "spec.group",
    "spec.scope",
    ...["plural", "singular", "kind", "listKind"].map((name) => `spec.names.${name}`),
    "spec.versions",
    "status.storedVersions",
  ]);
});

it("makes the API server answer Invalid to a definition without names", async () => {
  const { world } = worldOf({ resources: [customResourceDefinitions] });
  const definitions = world.client.resource<CustomResourceDefinition>({
    group: "apiextensions.k8s.io",
    version: "v1",
    resource: "customresourcedefinitions",
  });
  const crd = databases();
  Reflect.deleteProperty(crd.spec, "names");
  await expect(definitions.create(crd)).rejects.toThrow(
    /is invalid: .*spec\.names\.kind: Required value, spec\.names\.listKind: Required value/,
  );
});

it("reports an invalid pattern at its field, also when there is a default to check against it", () => {
  const crd = databases();
  const tier = { type: "string", pattern: "(gold", default: "gold" };
  const schema = { openAPIV3Schema: { type: "object", properties: { tier } } };
  const versions = [{ name: "v1", served: true, storage: true, schema }];
  expect(fieldsOf({ ...crd, spec: { ...crd.spec, versions } })).toContain(
    "spec.versions[0].schema.openAPIV3Schema.properties[tier].pattern",
  );
});
