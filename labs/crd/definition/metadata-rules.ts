import {
  deepEqual,
  fieldChild,
  fieldForbidden,
  fieldInvalid,
  fieldKey,
  fieldRequired,
  type FieldError,
  type JSONSchemaProps,
} from "@reconcile/api";
import { branchesOf } from "../solution/schema";

/**
 * What a structural schema may say of objects of Kubernetes: the custom resource itself, and those embedded in it. The rest of apiextensions-apiserver
 * pkg/apiserver/schema/validation.go, for all levels.
 */
export function resourceErrors(path: string, schema: JSONSchemaProps, isRoot = true): FieldError[] {
  const { additionalProperties, properties = {}, items } = schema;
  return [
    ...levelErrors(path, schema, isRoot),
    ...patternErrors(path, schema),
    ...branchesOf(path, schema).flatMap((branch) => branchMetadata(branch.path, branch.schema)),
    ...(items === undefined ? [] : resourceErrors(fieldChild(path, "items"), items, false)),
    ...(typeof additionalProperties === "object"
      ? resourceErrors(fieldChild(path, "additionalProperties"), additionalProperties, false)
      : []),
    ...Object.entries(properties).flatMap(([name, property]) =>
      resourceErrors(propertyPath(path, name), property, false),
    ),
  ];
}

const propertyPath = (path: string, name: string): string =>
  fieldKey(fieldChild(path, "properties"), name);

function levelErrors(path: string, schema: JSONSchemaProps, isRoot: boolean): FieldError[] {
  const { type = "", additionalProperties, properties = {} } = schema;
  const isEmbedded = schema["x-kubernetes-embedded-resource"] === true;
  const keepsUnknown = schema["x-kubernetes-preserve-unknown-fields"] === true;
  const isIntOrString = schema["x-kubernetes-int-or-string"] === true;
  const found: FieldError[] = [];

  if (isRoot && additionalProperties !== undefined) {
    found.push(
      fieldForbidden(fieldChild(path, "additionalProperties"), "must not be used at the root"),
    );
  }
  for (const [is, keyword] of [
    [keepsUnknown, "x-kubernetes-preserve-unknown-fields"],
    [isEmbedded, "x-kubernetes-embedded-resource"],
  ] as const) {
    if (isIntOrString && is) {
      found.push(
        fieldInvalid(
          fieldChild(path, keyword),
          true,
          "must be false if x-kubernetes-int-or-string is true",
        ),
      );
    }
  }

  if (isEmbedded) {
    const detail = "must be object if x-kubernetes-embedded-resource is true";
    const typePath = fieldChild(path, "type");
    // Without those two, a missing type is an error wherever it is.
    if (type === "" && (keepsUnknown || isIntOrString)) found.push(fieldRequired(typePath, detail));
    else if (type !== "" && type !== "object") found.push(fieldInvalid(typePath, type, detail));
    if (additionalProperties !== undefined) {
      found.push(
        fieldForbidden(
          fieldChild(path, "additionalProperties"),
          "must not be used if x-kubernetes-embedded-resource is set",
        ),
      );
    }
    if (!keepsUnknown && Object.keys(properties).length === 0) {
      found.push(
        fieldRequired(
          fieldChild(path, "properties"),
          "must not be empty if x-kubernetes-embedded-resource is true without x-kubernetes-preserve-unknown-fields",
        ),
      );
    }
  }

  if (isRoot || isEmbedded) {
    for (const [name, needed] of [
      ["kind", "string"],
      ["apiVersion", "string"],
      ["metadata", "object"],
    ] as const) {
      const property = properties[name];
      if (property !== undefined && property.type !== needed) {
        found.push(
          fieldInvalid(
            fieldChild(propertyPath(path, name), "type"),
            property.type ?? "",
            `must be ${needed}`,
          ),
        );
      }
    }
  }

  if (isRoot && properties.metadata !== undefined && !restrictsNamesOnly(properties.metadata)) {
    found.push(
      fieldForbidden(
        propertyPath(path, "metadata"),
        "must not specify anything other than name and generateName, but metadata is implicitly specified",
      ),
    );
  }

  return found;
}

function restrictsNamesOnly({
  type: _type,
  default: _default,
  properties = {},
  ...rest
}: JSONSchemaProps): boolean {
  return (
    deepEqual(rest, {}) &&
    Object.keys(properties).every((name) => name === "name" || name === "generateName")
  );
}

function patternErrors(path: string, { pattern = "" }: JSONSchemaProps): FieldError[] {
  try {
    new RegExp(pattern, "u");
    return [];
  } catch (error) {
    return [
      fieldInvalid(
        fieldChild(path, "pattern"),
        pattern,
        `must be a valid regular expression, but isn't: ${(error as Error).message}`,
      ),
    ];
  }
}

/** Conditions on metadata would restrict it by a back door. */
function branchMetadata(path: string, schema: JSONSchemaProps): FieldError[] {
  const { properties = {}, items } = schema;
  return [
    ...patternErrors(path, schema),
    ...(properties.metadata === undefined
      ? []
      : [
          fieldForbidden(
            propertyPath(path, "metadata"),
            "must not be specified in a nested context",
          ),
        ]),
    ...branchesOf(path, schema).flatMap((branch) => branchMetadata(branch.path, branch.schema)),
    ...(items === undefined ? [] : branchMetadata(fieldChild(path, "items"), items)),
    ...Object.entries(properties).flatMap(([name, property]) =>
      branchMetadata(propertyPath(path, name), property),
    ),
  ];
}
