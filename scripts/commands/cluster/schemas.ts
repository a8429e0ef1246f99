import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import {
  closureOf,
  referenceTo,
  schemaName,
  type Schema,
  type Schemas,
} from "@/labs/world/openapi/schema";
import { standardResources } from "@/labs/world/apiserver/resources/definitions";

/** The client's models say `string` for these. */
const quantities =
  /^(requests|limits|capacity|allocatable|overhead|sizeLimit|divisor|averageValue)$/;

function schemaOf(type: string, field: string): Schema {
  const [, item, value] = /^Array<(.*)>$|^\{\s*\[key: string\]: (.*);\s*\}$/s.exec(type) ?? [];
  if (item) return { type: "array", items: schemaOf(item, field) };
  if (value) return { type: "object", additionalProperties: schemaOf(value, field) };
  if (type === "string") return quantities.test(field) ? { type, format: "quantity" } : { type };
  if (type === "boolean") return { type };
  if (type === "number") return { type: "integer" };
  if (type === "Date" || type === "V1MicroTime") return { type: "string", format: "date-time" };
  if (type === "IntOrString") return { type: "string", format: "int-or-string" };
  // The crd lab validates the schemas inside definitions.
  if (type === "any" || type === "V1JSONSchemaProps") return {};
  const [, version = "", kind = ""] = /^(.*?V\d)(.*)$/.exec(type) ?? [];
  return referenceTo(schemaName(version.replace(/^V/, "v"), kind));
}

const unescaped = (text: string | undefined) => text?.replace(/\\(.)/g, "$1");

/** The schemas of the built-in kinds, from the models that the official JavaScript client generates out of Kubernetes' OpenAPI document (Apache-2.0). */
export function readSchemas(root: string): Schemas {
  const folder = path.join(root, "node_modules/@kubernetes/client-node/dist/gen/models");
  const kinds = standardResources.map(({ strategy }) =>
    schemaName(strategy.version, strategy.kind.kind),
  );
  return closureOf([...kinds, schemaName("v1", "CustomResourceDefinition")], (name) => {
    const model = name.split(".").slice(2).join("").replace(/^v/, "V");
    const file = [model, `Core${model}`]
      .map((one) => path.join(folder, `${one}.d.ts`))
      .find(existsSync);
    if (!file) throw new Error(`@kubernetes/client-node has no model ${model}.`);
    const text = readFileSync(file, "utf8");
    const fields = [
      ...text.matchAll(/(?:\* (.*)\n\s*\*\/\n\s*)?'_?(\w+)'(\??): (\{[^]*?\n {4}\}|.*);/g),
    ];
    return {
      type: "object",
      description: unescaped(/\* (.*)\n\*\/\nexport/.exec(text)?.[1]),
      properties: Object.fromEntries(
        fields.map(([, description, field = "", , type = ""]) => [
          field,
          { ...schemaOf(type, field), description: unescaped(description) },
        ]),
      ),
      required: fields.flatMap(([, , field = "", optional]) => (optional ? [] : [field])),
    };
  });
}
