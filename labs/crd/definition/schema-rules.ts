import {
  fieldChild,
  fieldForbidden,
  fieldInvalid,
  fieldKey,
  fieldNotSupported,
  fieldRequired,
  type FieldError,
  type JSONSchemaProps,
} from "@reconcile/api";
import { metaFields } from "../solution/schema";
import { structuralErrors } from "../solution/structural";
import { defaultErrors } from "./default-rules";
import { atomicSetErrors, listKeyErrors, topologyErrors } from "./list-rules";
import { resourceErrors } from "./metadata-rules";
import { childrenOf, type UnsupportedKeywords } from "./schema-walk";

/** Groups of checks that an old definition may be exempt from: what was accepted once can stay. */
export interface SchemaChecks {
  /** The schema is structural. */
  readonly structural: boolean;
  /** All types are known. */
  readonly propertyTypes: boolean;
  readonly atomicSets: boolean;
  readonly listKeys: boolean;
  readonly prunedDefaults: boolean;
}

export const allChecks: SchemaChecks = {
  structural: true,
  propertyTypes: true,
  atomicSets: true,
  listKeys: true,
  prunedDefaults: true,
};

export const knownTypes = ["array", "boolean", "integer", "number", "object", "string"];

/** What the root of a schema may say if there is a status subresource, which has to find `properties.status` there. */
const rootKeywords = [
  ...["description", "type", "format", "title", "maximum", "exclusiveMaximum", "minimum"],
  ...["exclusiveMinimum", "maxLength", "minLength", "pattern", "maxItems", "minItems"],
  ...["uniqueItems", "multipleOf", "required", "items", "properties", "externalDocs", "example"],
  ...["x-kubernetes-preserve-unknown-fields", "x-kubernetes-validations"],
];

/**
 * Whether a schema can stand in a definition: apiextensions-apiserver pkg/apis/apiextensions/validation, validateCustomResourceDefinitionValidation. Rules in CEL are
 * not compiled.
 */
export function schemaErrors(
  path: string,
  schema: JSONSchemaProps,
  checks: SchemaChecks,
  hasStatusSubresource: boolean,
): FieldError[] {
  const found = hasStatusSubresource ? rootErrors(path, schema) : [];
  if (schema.nullable)
    found.push(fieldForbidden(fieldChild(path, "nullable"), "nullable cannot be true at the root"));
  const keywords = keywordRules(path, schema, checks, { isRoot: true });
  // A schema that cannot be read as a structural one has its own errors.
  if (checks.structural && !hasUnreadable(schema)) {
    const structural = [...structuralErrors(path, schema), ...resourceErrors(path, schema)];
    found.push(
      ...(structural.length > 0 ? structural : defaultErrors(path, schema, checks.prunedDefaults)),
    );
  }
  return [...found, ...keywords];
}

function rootErrors(path: string, schema: JSONSchemaProps): FieldError[] {
  if (schema.type !== undefined && schema.type !== "object") {
    return [
      fieldInvalid(
        fieldChild(path, "type"),
        schema.type,
        'only "object" is allowed as the type at the root of the schema if the status subresource is enabled',
      ),
    ];
  }
  const isSet = (value: unknown) =>
    value !== undefined &&
    value !== null &&
    value !== false &&
    value !== "" &&
    !(Array.isArray(value) && value.length === 0);
  const odd = Object.entries(schema).some(
    ([keyword, value]) => isSet(value) && !rootKeywords.includes(keyword),
  );
  return odd
    ? [
        fieldInvalid(
          path,
          schema,
          `only ${rootKeywords.join(", ")} fields are allowed at the root of the schema if the status subresource is enabled`,
        ),
      ]
    : [];
}

const unsupported = [
  "id",
  "$ref",
  "additionalItems",
  "patternProperties",
  "definitions",
  "dependencies",
] as const satisfies readonly (keyof UnsupportedKeywords)[];

/** `{}` and `""` are as good as absent. */
function uses(schema: JSONSchemaProps, keyword: (typeof unsupported)[number]): boolean {
  const value = (schema as UnsupportedKeywords)[keyword];
  if (value === undefined || value === null || value === "") return false;
  const mayBeEmpty = keyword === "patternProperties" || keyword === "definitions";
  return !mayBeEmpty || Object.keys(value).length > 0;
}

function hasUnreadable(schema: JSONSchemaProps): boolean {
  return (
    Array.isArray(schema.items) ||
    schema["x-kubernetes-preserve-unknown-fields"] === false ||
    unsupported.some((keyword) => uses(schema, keyword)) ||
    childrenOf("", schema).some((child) => hasUnreadable(child.schema))
  );
}

/** What holds at one level and for those below. */
interface Level {
  readonly isRoot?: boolean;
  /** Within apiVersion, kind or metadata. */
  readonly insideMeta?: boolean;
  /** Why there may be no default. */
  readonly noDefault?: string;
}

/** The rules that hold for every schema of a definition, structural or not. */
function keywordRules(
  path: string,
  schema: JSONSchemaProps,
  checks: SchemaChecks,
  { isRoot = false, ...level }: Level,
): FieldError[] {
  const { type = "", properties = {}, additionalProperties } = schema;
  const found: FieldError[] = unsupported
    .filter((keyword) => uses(schema, keyword))
    .map((keyword) => fieldForbidden(fieldChild(path, keyword), `${keyword} is not supported`));
  const forbid = (keyword: string, detail: string) =>
    found.push(fieldForbidden(fieldChild(path, keyword), detail));

  if (checks.propertyTypes && type !== "" && !knownTypes.includes(type))
    found.push(fieldNotSupported(fieldChild(path, "type"), type, knownTypes));
  if (type === "null") forbid("type", "type cannot be set to null, use nullable as an alternative");
  if (schema.default !== undefined && schema.default !== null && level.noDefault !== undefined)
    forbid("default", `must not be set ${level.noDefault}`);
  if (Array.isArray(schema.items) && schema.items.length > 0)
    forbid("items", "items must be a schema object and not an array");
  if (level.insideMeta && schema["x-kubernetes-embedded-resource"])
    forbid("x-kubernetes-embedded-resource", "must not be used inside of resource meta");

  if (schema.uniqueItems) {
    forbid(
      "uniqueItems",
      "uniqueItems cannot be set to true since the runtime complexity becomes quadratic",
    );
  }
  if (
    additionalProperties !== undefined &&
    additionalProperties !== true &&
    Object.keys(properties).length > 0
  )
    forbid("additionalProperties", "additionalProperties and properties are mutual exclusive");
  if (schema["x-kubernetes-preserve-unknown-fields"] === false) {
    found.push(
      fieldInvalid(
        fieldChild(path, "x-kubernetes-preserve-unknown-fields"),
        false,
        "must be true or undefined",
      ),
    );
  }

  found.push(
    ...topologyErrors(path, schema),
    ...(checks.atomicSets ? atomicSetErrors(path, schema) : []),
    ...(checks.listKeys ? listKeyErrors(path, schema) : []),
    ...ruleErrors(path, schema),
  );

  const ofMeta = (isRoot || schema["x-kubernetes-embedded-resource"]) && metaFields;
  for (const child of childrenOf(path, schema)) {
    const { property: name } = child;
    const entersMeta = name !== undefined && ofMeta && ofMeta.includes(name);
    const isMap = child.schema === additionalProperties;
    found.push(
      ...keywordRules(child.path, child.schema, checks, {
        ...level,
        ...(entersMeta && { insideMeta: true }),
        ...(entersMeta && isRoot && { noDefault: `in top-level ${name}` }),
        ...(isMap &&
          level.insideMeta && {
            noDefault: "inside additionalProperties applying to object metadata",
          }),
      }),
    );
  }

  return found;
}

const reasons = [
  "FieldValueDuplicate",
  "FieldValueForbidden",
  "FieldValueInvalid",
  "FieldValueRequired",
];

/** Of rules in CEL, what can be said without reading them. */
function ruleErrors(path: string, schema: JSONSchemaProps): FieldError[] {
  const rules = schema["x-kubernetes-validations"];
  if (!Array.isArray(rules)) return [];
  return rules.flatMap(({ rule = "", message = "", reason }, i) => {
    const here = fieldKey(fieldChild(path, "x-kubernetes-validations"), i);
    const found: FieldError[] = [];
    if (rule.trim() === "") {
      found.push(fieldRequired(fieldChild(here, "rule"), "rule is not specified"));
    } else if (message !== "" && message.trim() === "") {
      found.push(
        fieldInvalid(fieldChild(here, "message"), message, "must be non-empty if specified"),
      );
    } else if (/[\n\r]/.test(message.trim())) {
      found.push(
        fieldInvalid(fieldChild(here, "message"), message, "must not contain line breaks"),
      );
    } else if (/[\n\r]/.test(rule.trim()) && message === "") {
      found.push(
        fieldRequired(
          fieldChild(here, "message"),
          "message must be specified if rule contains line breaks",
        ),
      );
    }
    if (reason !== undefined && !reasons.includes(reason))
      found.push(fieldNotSupported(fieldChild(here, "reason"), reason, reasons));
    return found;
  });
}
