import {
  fieldChild,
  fieldInvalid,
  fieldKey,
  fieldRequired,
  isDNS1035Label,
  isDNS1123Label,
  isQualifiedName,
  isValidLabelValue,
  type FieldError,
  type JSONSchemaProps,
} from "@reconcile/api";
import { isObject, schemaOf, type JSONObject } from "../solution/schema";

/**
 * What is wrong with apiVersion, kind and metadata of objects of Kubernetes within a custom resource (`x-kubernetes-embedded-resource`), and of the whole if it is one
 * itself (`isResourceRoot`): apiextensions-apiserver pkg/apiserver/schema/objectmeta.
 */
export function embeddedResourceErrors(
  path: string,
  value: unknown,
  schema: JSONSchemaProps | undefined,
  isResourceRoot = false,
): FieldError[] {
  if (Array.isArray(value)) {
    return value.flatMap((item, i) =>
      embeddedResourceErrors(fieldKey(path, i), item, schema?.items),
    );
  }
  if (!isObject(value)) return [];
  const found =
    isResourceRoot || schema?.["x-kubernetes-embedded-resource"] ? metaErrors(path, value) : [];
  for (const [field, inner] of Object.entries(value)) {
    const isProperty = Object.hasOwn(schema?.properties ?? {}, field);
    const inside = isProperty ? fieldChild(path, field) : fieldKey(path, field);
    found.push(...embeddedResourceErrors(inside, inner, schemaOf(schema ?? {}, field)));
  }
  return found;
}

function metaErrors(path: string, { apiVersion, kind, metadata }: JSONObject): FieldError[] {
  return [
    ...typeMetaErrors(fieldChild(path, "apiVersion"), apiVersion, (text) =>
      text.split("/").length > 2 ? [`unexpected GroupVersion string: ${text}`] : [],
    ),
    ...typeMetaErrors(fieldChild(path, "kind"), kind, (text) =>
      isDNS1035Label(text.toLowerCase()).map(
        (problem) => `may have mixed case, but should otherwise match: ${problem}`,
      ),
    ),
    ...(metadata === undefined ? [] : objectMetaErrors(fieldChild(path, "metadata"), metadata)),
  ];
}

function typeMetaErrors(
  path: string,
  value: unknown,
  problemsOf: (text: string) => readonly string[],
): FieldError[] {
  if (value === undefined) return [fieldRequired(path)];
  if (typeof value !== "string") return [fieldInvalid(path, value, "must be a string")];
  if (value === "") return [fieldInvalid(path, value, "must not be empty")];
  const problems = problemsOf(value);
  return problems.length > 0 ? [fieldInvalid(path, value, problems.join(","))] : [];
}

/** Types of the fields of metadata that a decoder would stumble over. */
const isText = (value: unknown): boolean => typeof value === "string";
const isTextMap = (value: unknown): boolean =>
  isObject(value) && Object.values(value).every((one) => isText(one) || one === null);
const isNumber = (value: unknown): boolean => Number.isInteger(value);
const metaTypes: Readonly<Record<string, (value: unknown) => boolean>> = {
  name: isText,
  generateName: isText,
  namespace: isText,
  uid: isText,
  resourceVersion: isText,
  selfLink: isText,
  creationTimestamp: isText,
  deletionTimestamp: isText,
  generation: isNumber,
  deletionGracePeriodSeconds: isNumber,
  labels: isTextMap,
  annotations: isTextMap,
  finalizers: (value) => Array.isArray(value) && value.every(isText),
  ownerReferences: (value) => Array.isArray(value) && value.every(isObject),
  managedFields: (value) => Array.isArray(value) && value.every(isObject),
};

/** Whether metadata is of the types that it should be; says which field is not. */
export function malformedMeta(metadata: unknown): string | undefined {
  if (metadata === null) return undefined;
  if (!isObject(metadata)) return `cannot unmarshal ${typeof metadata} into ObjectMeta`;
  const wrong = Object.entries(metadata).find(
    ([field, value]) =>
      value !== null && Object.hasOwn(metaTypes, field) && !metaTypes[field]?.(value),
  );
  return wrong === undefined ? undefined : `cannot unmarshal ObjectMeta.${wrong[0]}`;
}

function objectMetaErrors(path: string, metadata: unknown): FieldError[] {
  const malformed = malformedMeta(metadata);
  if (malformed !== undefined) return [fieldInvalid(path, metadata, malformed)];
  const { name, generateName, namespace, labels, annotations } = (metadata ?? {}) as JSONObject;
  const found: FieldError[] = [];
  const check = (field: string, value: unknown, problems: readonly string[]) =>
    problems.forEach((problem) =>
      found.push(fieldInvalid(fieldChild(path, field), value, problem)),
    );
  if (typeof name === "string" && name !== "") check("name", name, pathSegmentProblems(name));
  if (typeof generateName === "string" && generateName !== "")
    check("generateName", generateName, pathSegmentProblems(generateName, true));
  if (typeof namespace === "string" && namespace !== "")
    check("namespace", namespace, isDNS1123Label(namespace));
  for (const [key, value] of Object.entries(isObject(labels) ? labels : {})) {
    check("labels", key, isQualifiedName(key));
    check("labels", value, isValidLabelValue(String(value ?? "")));
  }
  for (const key of Object.keys(isObject(annotations) ? annotations : {}))
    check("annotations", key, isQualifiedName(key.toLowerCase()));
  return found;
}

/** apimachinery pkg/api/validate/content, IsPathSegmentName: what cannot be a part of a path. A prefix may be followed by something. */
function pathSegmentProblems(name: string, isPrefix = false): string[] {
  if (!isPrefix && (name === "." || name === "..")) return [`may not be '${name}'`];
  return ["/", "%"]
    .filter((sign) => name.includes(sign))
    .map((sign) => `may not contain '${sign}'`);
}
