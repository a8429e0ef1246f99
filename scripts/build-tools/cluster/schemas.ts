import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import type { Schema, Schemas } from "@/cluster/kubernetes/apiserver/openapi/schema";

const removeBackslashes = (text: string | undefined) => text?.replace(/\\(.)/g, "$1");

/** Adds the descriptions in the official JavaScript client's model of a type (Apache-2.0), if it has one. */
function addDescriptions(models: string, name: string, schema: Schema): Schema {
  const [group, version, type] = name
    .split(".")
    .slice(-3)
    .map((word) => word[0]?.toUpperCase() + word.slice(1));
  const file = [`${group}${version}${type}`, `${version}${type}`]
    .map((model) => path.join(models, `${model}.d.ts`))
    .find(existsSync);
  if (!file || !schema.properties) return schema;
  const text = readFileSync(file, "utf8");
  // In the model, a field's description is the last line of the comment above its quoted name.
  const fields = new Map(
    [...text.matchAll(/\* (.*)\n\s*\*\/\n\s*'_?(\w+)'/g)].map(([, words, field]) => [field, words]),
  );
  return {
    ...schema,
    description: removeBackslashes(/\* (.*)\n\*\/\nexport/.exec(text)?.[1]),
    properties: Object.fromEntries(
      Object.entries(schema.properties).map(([field, facts]) => [
        field,
        { ...facts, description: removeBackslashes(fields.get(field)) },
      ]),
    ),
  };
}

/** The schemas of all built-in kinds. record-kubernetes-types.ts generates the file that they come from. */
export function readSchemas(root: string): Schemas {
  const models = path.join(root, "node_modules/@kubernetes/client-node/dist/gen/models");
  const file = path.join(root, "cluster/kubernetes/apiserver/openapi/kubernetes-types.json");
  return Object.fromEntries(
    Object.entries(JSON.parse(readFileSync(file, "utf8")) as Schemas).map(([name, schema]) => [
      name,
      addDescriptions(models, name, schema),
    ]),
  );
}
