import type { GroupVersionKind } from "@reconcile/api";

/** The part of OpenAPI's schema object that describes Kubernetes' types. */
export interface Schema {
  readonly description?: string;
  readonly type?: string;
  readonly format?: string;
  /** A reference to another schema. OpenAPI 3 wraps it like this so that it can have a description. */
  readonly allOf?: readonly { readonly $ref?: string }[];
  readonly properties?: Schemas;
  readonly required?: readonly string[];
  readonly items?: Schema;
  readonly additionalProperties?: Schema;
  readonly "x-kubernetes-group-version-kind"?: readonly GroupVersionKind[];
}

export type Schemas = Readonly<Record<string, Schema>>;

const prefix = "#/components/schemas/";

export const schemaName = (version: string, kind: string) => `io.k8s.${version}.${kind}`;

export const referenceTo = (name: string): Schema => ({ allOf: [{ $ref: prefix + name }] });

export const referenceIn = ({ allOf }: Schema) => allOf?.[0]?.$ref?.slice(prefix.length);

export const resolve = (schema: Schema, all: Schemas): Schema =>
  all[referenceIn(schema) ?? ""] ?? schema;

export const propertyOf = ({ properties = {} }: Schema, name: string) =>
  Object.hasOwn(properties, name) ? properties[name] : undefined;

/** Custom resources live in groups with a domain of their own. */
export const isBuiltIn = (group: string) => !group.includes(".") || group.endsWith(".k8s.io");

/** The schemas with these names, and all that they refer to. */
export function closureOf(
  names: readonly string[],
  find: (name: string) => Schema | undefined,
): Record<string, Schema> {
  const found: Record<string, Schema> = {};
  const visit = (schema: Schema | undefined): void => {
    if (schema === undefined) return;
    const name = referenceIn(schema);
    const target = name === undefined || name in found ? undefined : find(name);
    if (name && target) visit((found[name] = target));
    [schema.items, schema.additionalProperties, ...Object.values(schema.properties ?? {})].forEach(
      visit,
    );
  };
  names.map(referenceTo).forEach(visit);
  return found;
}
