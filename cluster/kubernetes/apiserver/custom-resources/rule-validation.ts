// Evaluates `x-kubernetes-validations` (apiextensions-apiserver pkg/apiserver/schema/cel/validation.go).
import { deepEqual, fieldChild, fieldInvalid, fieldKey } from "@reconcile/api";
import type {
  CustomResource,
  FieldError,
  FieldErrorType,
  JSONSchemaProps,
  ValidationRule,
} from "@reconcile/api";
import { compile, type Budget, type Expression } from "../cel/expression";
import { valuesOf } from "../cel/values";
import { isMap } from "@/labs/world/patch/strategic";
import { messageOf } from "@/lib/contract/message-of";
import { schemaHas } from "@/labs/crd/definition/schema-walk";
import { asRoot } from "./rule-compilation";

/** For one object. */
const maxCost = 100_000;

/** After one of these, rules would meet values that don't have their schema's type or bounds. */
const blocking: readonly FieldErrorType[] = [
  "FieldValueNotSupported",
  "FieldValueRequired",
  "FieldValueTooLong",
  "FieldValueTooMany",
  "FieldValueTypeInvalid",
];

/** A value that rules are about. */
interface Subject {
  readonly path: string;
  readonly schema: JSONSchemaProps;
  readonly value: unknown;
  /** Undefined if the value is new, or can't be matched with an old one. */
  readonly old: unknown;
  /** An update leaves it, or the list around it, as it was. */
  readonly isUnchanged: boolean;
}

/** @param found what the schema's other keywords have found */
export type RuleValidator = (
  object: CustomResource,
  old: CustomResource | undefined,
  found: readonly FieldError[],
) => FieldError[];

export function ruleValidator(root: JSONSchemaProps): RuleValidator {
  if (!schemaHas(root, (schema) => schema["x-kubernetes-validations"] !== undefined))
    return () => [];
  const compiled = new Map<ValidationRule, Expression>();
  const schema = asRoot(root);
  return (object, old, found) => {
    if (found.some(({ type }) => blocking.includes(type))) {
      return [
        fieldInvalid(
          "<nil>",
          null,
          "some validation rules were not checked because the object was invalid; correct the existing errors to complete validation",
        ),
      ];
    }
    const errors: FieldError[] = [];
    const budget = { remaining: maxCost };
    const visit = (subject: Subject): void => {
      if (subject.value === undefined || subject.value === null) return;
      for (const rule of subject.schema["x-kubernetes-validations"] ?? []) {
        if (budget.remaining < 0) return;
        if (!compiled.has(rule))
          compiled.set(rule, compile(rule.rule, subject.schema, rule.optionalOldSelf));
        const error = violationOf(rule, compiled.get(rule)!, subject, budget);
        if (error) errors.push(error);
      }
      childrenOf(subject).forEach(visit);
    };
    visit({ path: "", schema, value: object, old, isUnchanged: false });
    return errors;
  };
}

function childrenOf({ path, schema, value, old, isUnchanged }: Subject): Subject[] {
  const child = (path: string, schema: JSONSchemaProps, value: unknown, old: unknown): Subject => ({
    path,
    schema,
    value,
    old: old ?? undefined,
    isUnchanged: isUnchanged || deepEqual(value, old),
  });
  const at = (object: unknown, key: string) =>
    isMap(object) && Object.hasOwn(object, key) ? object[key] : undefined;
  const { items, properties = {}, "x-kubernetes-list-map-keys": keys } = schema;
  if (Array.isArray(value) && items) {
    const idOf = (item: unknown) => JSON.stringify(keys?.map((key) => at(item, key)));
    const olds = new Map(
      keys && Array.isArray(old) ? old.map((item: unknown) => [idOf(item), item]) : [],
    );
    return value.map((item, i) => child(fieldKey(path, i), items, item, olds.get(idOf(item))));
  }
  if (!isMap(value)) return [];
  return Object.keys(value)
    .sort()
    .flatMap((key) => {
      const property = at(properties, key) as JSONSchemaProps | undefined;
      const inner = property ?? valuesOf(schema);
      return inner
        ? child((property ? fieldChild : fieldKey)(path, key), inner, value[key], at(old, key))
        : [];
    });
}

function violationOf(
  rule: ValidationRule,
  expression: Expression,
  subject: Subject,
  budget: Budget,
): FieldError | undefined {
  const { path, schema, value, old, isUnchanged } = subject;
  const { usesOldSelf, missing } = expression;
  // A value that was let in before a rule was added may stay.
  if (missing || (usesOldSelf ? old === undefined && !rule.optionalOldSelf : isUnchanged))
    return undefined;
  const { type: badValue = "" } = schema;
  const message = rule.message?.trim();
  try {
    if (expression.evaluate(value, old, budget) === true && budget.remaining >= 0) return undefined;
  } catch (error) {
    if (budget.remaining >= 0) {
      return fieldInvalid(
        path || "<nil>",
        badValue,
        `${messageOf(error)} evaluating rule: ${message || rule.rule.trim()}`,
      );
    }
  }
  if (budget.remaining < 0) {
    return fieldInvalid(
      path || "<nil>",
      badValue,
      "validation failed due to running out of cost budget, no further validation rules will be run",
    );
  }
  const field =
    (path + (rule.fieldPath ?? "").replace(/\['(.*?)'\]/g, "[$1]")).replace(/^\./, "") || "<nil>";
  const type = (rule.reason ?? "FieldValueInvalid") as FieldErrorType;
  if (type === "FieldValueDuplicate") return { type, field, badValue };
  return {
    type,
    field,
    badValue,
    detail: computedMessage(rule, subject, budget) || message || `failed rule: ${rule.rule.trim()}`,
  };
}

/** Undefined if there is no `messageExpression`, or if it fails or gives no single line. */
function computedMessage(
  { messageExpression, optionalOldSelf }: ValidationRule,
  { schema, value, old }: Subject,
  budget: Budget,
): string | undefined {
  if (!messageExpression) return undefined;
  try {
    const expression = compile(messageExpression, schema, optionalOldSelf);
    const text = expression.missing ? undefined : expression.evaluate(value, old, budget);
    return typeof text === "string" && !text.trim().includes("\n") ? text.trim() : undefined;
  } catch {
    return undefined;
  }
}
