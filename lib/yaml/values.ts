/**
 * Converts parsed YAML to data. YAML alone would read 1.30 as 1.3 and 0644 as 644, so here the
 * field's schema decides whether an unquoted value is a text.
 */
import { isMap, isScalar, isSeq, type Document, type Scalar } from "yaml";
import type * as z from "zod";

type Definition = z.core.$ZodTypes["_zod"]["def"];

/**
 * Changes the document's scalars.
 * @throws ReferenceError if an alias has no anchor, or if aliases multiply the data
 */
export function valueFor(schema: z.ZodType, document: Document): unknown {
  keepTexts(document.contents, formsOf(schema));
  return document.toJS();
}

/** The decimal number or the boolean that a scalar spells. 0x1F and 0o644 are texts, as they are for a student. */
export function plainValue(node: unknown): number | boolean | undefined {
  if (!isScalar(node)) return undefined;
  const { value, source = "" } = node;
  if (typeof value === "number") return /^0[xo]/.test(source) ? undefined : value;
  return typeof value === "boolean" ? value : undefined;
}

function keepTexts(node: unknown, forms: readonly Definition[]): void {
  if (isScalar(node)) {
    if (isText(node, forms)) node.value = node.source;
  } else if (isSeq(node)) {
    const inner = forms.flatMap((form) => (form.type === "array" ? formsOf(form.element) : []));
    for (const item of node.items) keepTexts(item, inner);
  } else if (isMap(node)) {
    for (const { key, value } of node.items) {
      if (isScalar(key)) key.value = key.source;
      keepTexts(
        value,
        forms.flatMap((form) => fieldOf(form, String(key))),
      );
    }
  }
}

/** Whether a scalar that YAML read as a number, a boolean or null is meant as a text. */
function isText(scalar: Scalar, forms: readonly Definition[]): boolean {
  const { value, source } = scalar;
  if (typeof value === "string" || !source) return false;
  if (typeof value === "number" && plainValue(scalar) === undefined) return true;

  const printsAsTyped = String(value) === source;
  if (forms.length === 0) return typeof value === "number" && !printsAsTyped;
  const own = forms.findIndex((form) => accepts(form, value));
  const text = forms.findIndex(({ type }) => type === "string");
  // In a union, the first form that fits wins. A value that prints as it was typed loses nothing,
  // and keeps its type, because a mission's version is a digest of its values.
  return own < 0 || (text >= 0 && text < own && !printsAsTyped);
}

function accepts(form: Definition, value: unknown): boolean {
  if (form.type === "literal") return form.values.some((one) => one === value);
  return value === null ? form.type === "nullable" : form.type === typeof value;
}

function fieldOf(form: Definition, name: string): Definition[] {
  if (form.type === "record") return formsOf(form.valueType);
  if (form.type !== "object") return [];
  const field = Object.hasOwn(form.shape, name) ? form.shape[name] : form.catchall;
  return field ? formsOf(field) : [];
}

/** The forms in which a value may be written, in the schema's order. Empty if any will do. */
function formsOf(schema: z.core.$ZodType): Definition[] {
  const { def } = (schema as z.core.$ZodTypes)._zod;
  switch (def.type) {
    case "union":
      return def.options.flatMap(formsOf);
    case "pipe":
      return formsOf(def.in._zod.def.type === "transform" ? def.out : def.in);
    case "nullable":
      return [def, ...formsOf(def.innerType)];
    case "lazy":
      return formsOf(def.getter());
    case "any":
    case "unknown":
      return [];
    default:
      return "innerType" in def ? formsOf(def.innerType) : [def];
  }
}
