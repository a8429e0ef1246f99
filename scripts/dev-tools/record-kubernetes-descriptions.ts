/**
 * Regenerates kubernetes-descriptions.json, the texts that `kubectl explain` shows:
 *
 *     npx tsx scripts/dev-tools/record-kubernetes-descriptions.ts PATH/TO/client-node
 *
 * The path is an unpacked @kubernetes/client-node (Apache-2.0). Use the release for the cluster's
 * version of Kubernetes, which is 1.4.0 for 1.34. The installed one describes a later version.
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import types from "@/cluster/kubernetes/apiserver/openapi/kubernetes-types.json" with { type: "json" };
import type { Schema, Schemas } from "@/cluster/kubernetes/apiserver/openapi/schema";
import { type Descriptions, descriptionsFile } from "@/scripts/build-tools/cluster/schemas";
import { root } from "@/scripts/launcher/root.mjs";

const [client] = process.argv.slice(2);
if (!client) throw new Error("usage: record-kubernetes-descriptions.ts CLIENT-NODE");
const models = path.join(client, "dist/gen/models");
if (!existsSync(models)) throw new Error(`${models} does not exist.`);

const removeBackslashes = (text: string | undefined) => text?.replace(/\\(.)/g, "$1");

/** The descriptions in the client's model of a type, if it has one. */
function descriptionsOf(name: string, { properties }: Schema): Descriptions | undefined {
  const [group, version, type] = name
    .split(".")
    .slice(-3)
    .map((word) => word[0]?.toUpperCase() + word.slice(1));
  const file = [`${group}${version}${type}`, `${version}${type}`]
    .map((model) => path.join(models, `${model}.d.ts`))
    .find(existsSync);
  if (!file || !properties) return undefined;
  const text = readFileSync(file, "utf8");
  // In the model, a field's description is the last line of the comment above its quoted name.
  const fields = new Map(
    [...text.matchAll(/\* (.*)\n\s*\*\/\n\s*'_?(\w+)'/g)].map(([, words, field]) => [field, words]),
  );
  return {
    description: removeBackslashes(/\* (.*)\n\*\/\nexport/.exec(text)?.[1]),
    fields: Object.fromEntries(
      Object.keys(properties).map((field) => [field, removeBackslashes(fields.get(field))]),
    ),
  };
}

const lines = Object.entries(types as Schemas).flatMap(([name, schema]) => {
  const descriptions = descriptionsOf(name, schema);
  return descriptions ? `${JSON.stringify(name)}:${JSON.stringify(descriptions)}` : [];
});
writeFileSync(path.join(root, descriptionsFile), `{\n${lines.join(",\n")}\n}\n`);
