import {
  fieldChild,
  fieldForbidden,
  fieldInvalid,
  fieldKey,
  fieldRequired,
  type FieldError,
  type JSONSchemaProps,
} from "@reconcile/api";
import { branchesOf, structureKeywords, withoutIntOrString } from "./schema";

/** The error message for a missing `type`, by the schema's position. */
const places = {
  root: "must not be empty at the root",
  field: "must not be empty for specified object fields",
  item: "must not be empty for specified array items",
};

/**
 * Returns the reasons why a schema is not structural (apiextensions-apiserver,
 * pkg/apiserver/schema/validation.go and complete.go). Pruning and defaulting need a structural
 * schema, because only that says for every field whether it is known. The rules for metadata and
 * embedded resources are in labs/crd/definition.
 */
export function structuralErrors(
  path: string,
  schema: JSONSchemaProps,
  place: keyof typeof places = "root",
): FieldError[] {
  const { type = "", properties = {}, additionalProperties, items } = schema;
  const found: FieldError[] = [];
  const anyType =
    schema["x-kubernetes-int-or-string"] || schema["x-kubernetes-preserve-unknown-fields"];
  if (type === "" && !anyType) found.push(fieldRequired(fieldChild(path, "type"), places[place]));
  if (place === "root" && type !== "" && type !== "object")
    found.push(fieldInvalid(fieldChild(path, "type"), type, "must be object at the root"));
  if (type === "array" && items === undefined)
    found.push(fieldRequired(fieldChild(path, "items"), "must be specified"));

  const branches = branchesOf(path, withoutIntOrString(schema));
  found.push(...branches.flatMap((branch) => branchErrors(branch.path, branch.schema)));
  if (place === "root")
    found.push(...branches.flatMap((branch) => missingOutside(path, branch.schema, schema)));

  if (items !== undefined)
    found.push(...structuralErrors(fieldChild(path, "items"), items, "item"));
  if (typeof additionalProperties === "object")
    found.push(
      ...structuralErrors(fieldChild(path, "additionalProperties"), additionalProperties, "field"),
    );
  for (const [name, property] of Object.entries(properties))
    found.push(...structuralErrors(propertyPath(path, name), property, "field"));
  return found;
}

/**
 * A schema inside allOf, anyOf, oneOf or not may only restrict values. This reports the keywords in
 * it that define structure.
 */
function branchErrors(path: string, schema: JSONSchemaProps): FieldError[] {
  return [
    ...structureKeywords(schema).map((keyword) =>
      fieldForbidden(fieldChild(path, keyword), "must be undefined to be structural"),
    ),
    ...branchesOf(path, schema).flatMap((branch) => branchErrors(branch.path, branch.schema)),
    ...(schema.items === undefined ? [] : branchErrors(fieldChild(path, "items"), schema.items)),
    ...Object.entries(schema.properties ?? {}).flatMap(([name, property]) =>
      branchErrors(propertyPath(path, name), property),
    ),
  ];
}

/** Reports the fields and items that a branch mentions but the enclosing schema does not define. */
function missingOutside(
  path: string,
  branch: JSONSchemaProps,
  outside: JSONSchemaProps | undefined,
): FieldError[] {
  if (outside === undefined)
    return [fieldRequired(path, "because it is defined in allOf, anyOf, oneOf or not")];
  return [
    ...branchesOf(path, branch).flatMap(({ schema }) => missingOutside(path, schema, outside)),
    ...(branch.items === undefined
      ? []
      : missingOutside(fieldChild(path, "items"), branch.items, outside.items)),
    ...Object.entries(branch.properties ?? {}).flatMap(([name, property]) =>
      missingOutside(propertyPath(path, name), property, outside.properties?.[name]),
    ),
  ];
}

const propertyPath = (path: string, name: string): string =>
  fieldKey(fieldChild(path, "properties"), name);
