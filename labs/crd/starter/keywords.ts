import {
  deepEqual,
  fieldInvalid,
  fieldNotSupported,
  fieldTypeInvalid,
  type FieldError,
  type JSONSchemaProps,
} from "@reconcile/api";
import { hasFormat } from "./formats";
import { isObject } from "./schema";

/** The upper bound for integers. */
const int64 = 2 ** 63;

/**
 * Returns the schema type of a JSON value. For example, 3 is an `integer` and 3.5 is a `number`.
 */
export function typeOf(value: unknown): string {
  if (value === null) return "null";
  if (Array.isArray(value)) return "array";
  if (typeof value === "number")
    return Number.isInteger(value) && Math.abs(value) <= int64 ? "integer" : "number";
  return typeof value;
}

/**
 * Builds the error for a value of the wrong type, such as `spec.replicas in body must be of type
 * integer: "string"`.
 */
export function typeError(path: string, value: unknown, types: readonly string[]): FieldError {
  const type = typeOf(value);
  return fieldTypeInvalid(
    path,
    type,
    `${path} in body must be of type ${types.join(",")}: ${JSON.stringify(type)}`,
  );
}

/** Builds the error for a value that is not in the enum. */
export function enumError(path: string, value: unknown, allowed: readonly unknown[]): FieldError {
  return fieldNotSupported(
    path,
    value,
    allowed.map((one) => (typeof one === "string" ? one : JSON.stringify(one))),
  );
}

/**
 * Given. Checks keywords such as `minimum`, `maxLength`, `pattern`, `format` and `maxItems`. Does
 * not check the value's type, or recurse into it. Modeled on kube-openapi pkg/validation/validate.
 */
export function keywordErrors(path: string, value: unknown, schema: JSONSchemaProps): FieldError[] {
  if (typeof value === "string") return textErrors(path, value, schema);
  if (typeof value === "number") return numberErrors(path, value, schema);
  if (Array.isArray(value)) {
    const { minItems = 0, maxItems } = schema;
    return [
      ...(value.length < minItems
        ? [invalid(path, value.length, `should have at least ${minItems} items`)]
        : []),
      ...tooMany(path, value.length, maxItems),
      ...(schema.uniqueItems && hasTwins(value)
        ? [invalid(path, "", "shouldn't contain duplicates")]
        : []),
    ];
  }
  if (!isObject(value)) return [];
  const { minProperties = 0, maxProperties } = schema;
  const count = Object.keys(value).length;
  return [
    ...(count < minProperties
      ? [invalid(path, count, `should have at least ${minProperties} properties`)]
      : []),
    ...tooMany(path, count, maxProperties),
    ...(schema.additionalProperties === false
      ? Object.keys(value)
          .filter((field) => !Object.hasOwn(schema.properties ?? {}, field))
          .map((field) =>
            fieldInvalid(path, field, `${path}.${field} in body is a forbidden property`),
          )
      : []),
  ];
}

/**
 * Given. Checks `anyOf`, `oneOf`, `allOf` and `not`. `errorsOf` must validate the value against one
 * subschema and return the errors.
 */
export function combinationErrors(
  path: string,
  schema: JSONSchemaProps,
  errorsOf: (schema: JSONSchemaProps) => readonly FieldError[],
): FieldError[] {
  const found: FieldError[] = [];
  const say = (words: string) => found.push(fieldInvalid(path, "", `"${path}" must ${words}`));
  const { anyOf = [], oneOf = [], allOf = [], not } = schema;
  const any = anyOf.map(errorsOf);
  if (any.length > 0 && any.every(isWrong)) {
    say("validate at least one schema (anyOf)");
    found.push(...fewest(any));
  }
  const one = oneOf.map(errorsOf);
  const valid = one.filter((errors) => !isWrong(errors)).length;
  if (one.length > 0 && valid !== 1) {
    const how = valid === 0 ? "Found none valid" : `Found ${valid} valid alternatives`;
    say(`validate one and only one schema (oneOf). ${how}`);
    if (valid === 0) found.push(...fewest(one));
  }
  const all = allOf.map(errorsOf);
  found.push(...all.flat());
  if (all.some(isWrong))
    say(`validate all the schemas (allOf)${all.every(isWrong) ? ". None validated" : ""}`);
  if (not !== undefined && !isWrong(errorsOf(not))) say("not validate the schema (not)");
  return found;
}

const hasTwins = (items: readonly unknown[]): boolean =>
  items.some((item, i) => items.slice(0, i).some((before) => deepEqual(before, item)));

const isWrong = (errors: readonly FieldError[]): boolean => errors.length > 0;

/** Picks the errors of the subschema that came closest to matching. */
const fewest = (all: readonly (readonly FieldError[])[]): readonly FieldError[] =>
  all.reduce((best, errors) => (errors.length < best.length ? errors : best));

const invalid = (path: string, value: unknown, words: string): FieldError =>
  fieldInvalid(path, value, `${path} in body ${words}`);

function tooMany(field: string, count: number, most = Infinity): FieldError[] {
  const detail = `must have at most ${most} ${most === 1 ? "item" : "items"}`;
  return count > most ? [{ type: "FieldValueTooMany", field, badValue: count, detail }] : [];
}

function patternErrors(path: string, text: string, pattern: string): FieldError[] {
  try {
    const matches = new RegExp(pattern, "u").test(text);
    return matches ? [] : [invalid(path, text, `should match '${pattern}'`)];
  } catch {
    // The exception's message is left out because it differs between JavaScript engines.
    return [invalid(path, text, `should match '${pattern}, but pattern is invalid'`)];
  }
}

/** Reports the first length or pattern error in a string, plus any format error. */
function textErrors(path: string, text: string, schema: JSONSchemaProps): FieldError[] {
  const { minLength = 0, maxLength = Infinity, pattern = "", format = "", type } = schema;
  const found: FieldError[] = [];
  const { length } = [...text];
  if (length > maxLength)
    found.push({
      type: "FieldValueTooLong",
      field: path,
      detail: `may not be more than ${maxLength} ${maxLength === 1 ? "byte" : "bytes"}`,
    });
  else if (length < minLength)
    found.push(invalid(path, text, `should be at least ${minLength} chars long`));
  else found.push(...patternErrors(path, text, pattern));
  if ((type === undefined || type === "string") && !hasFormat(text, format))
    found.push(
      fieldTypeInvalid(
        path,
        text,
        `${path} in body must be of type ${format}: ${JSON.stringify(text)}`,
      ),
    );
  return found;
}

function numberErrors(path: string, value: number, schema: JSONSchemaProps): FieldError[] {
  const { multipleOf, minimum, maximum, exclusiveMinimum, exclusiveMaximum } = schema;
  const found = rangeErrors(path, value, schema, "Checked");
  const limit = (number: number | undefined, name: string, holds: boolean, words: string) => {
    if (number === undefined) return;
    found.push(...rangeErrors(path, number, schema, name));
    if (!holds) found.push(invalid(path, value, `should be ${words} ${number}`));
  };
  limit(multipleOf, "MultipleOf", isMultiple(value, multipleOf), "a multiple of");
  limit(
    maximum,
    "Maximum boundary",
    exclusiveMaximum ? value < Number(maximum) : value <= Number(maximum),
    exclusiveMaximum ? "less than" : "less than or equal to",
  );
  limit(
    minimum,
    "Minimum boundary",
    exclusiveMinimum ? value > Number(minimum) : value >= Number(minimum),
    exclusiveMinimum ? "greater than" : "greater than or equal to",
  );
  return found;
}

const isMultiple = (value: number, factor = 1): boolean =>
  factor > 0 && Number.isInteger(factor < 1 ? (1 / factor) * value : value / factor);

/** Checks that a number fits the schema's type and format, such as `int32`. */
function rangeErrors(
  path: string,
  value: number,
  { type, format = "" }: JSONSchemaProps,
  name: string,
): FieldError[] {
  const fits =
    type === "integer"
      ? Number.isInteger(value) &&
        (format === "int32" ? value >= -(2 ** 31) && value < 2 ** 31 : Math.abs(value) <= int64)
      : type !== "number" || format !== "float" || Number.isFinite(Math.fround(value));
  if (fits) return [];
  const known = ["int32", "int64", "float"].includes(format);
  const words = known ? `with format ${format}` : "(default format)";
  return [fieldInvalid(path, "", `${name} value must be of type ${type} ${words} in ${path}`)];
}
