// Whether the CEL rules of a definition compile (apiextensions-apiserver pkg/apis/apiextensions/validation).
import {
  fieldInvalid,
  type FieldError,
  type JSONSchemaProps,
  type ValidationRule,
} from "@reconcile/api";
import { CompileError } from "../cel/checker";
import { compile, type Expression } from "../cel/expression";
import { childrenOf } from "@/labs/crd/definition/schema-walk";
import { schemaAt } from "@/labs/crd/definition/selectable-fields";

export interface RuleReport {
  readonly errors: FieldError[];
  /** For each rule that this cluster can't evaluate. */
  readonly warnings: string[];
}

/** Rules at the root can read the object's name and kind. */
export const asRoot = (schema: JSONSchemaProps): JSONSchemaProps => ({
  ...schema,
  "x-kubernetes-embedded-resource": true,
});

export function compileRules(path: string, root: JSONSchemaProps): RuleReport {
  const report: RuleReport = { errors: [], warnings: [] };
  /** @param uncorrelatable the path of a list around the schema whose items have no old value */
  const visit = (
    path: string,
    schema: JSONSchemaProps,
    uncorrelatable: string | undefined,
  ): void => {
    for (const [i, rule] of (schema["x-kubernetes-validations"] ?? []).entries())
      checkRule(`${path}.x-kubernetes-validations[${i}]`, rule, schema, uncorrelatable, report);
    const losesOld = schema.type === "array" && schema["x-kubernetes-list-type"] !== "map";
    for (const child of childrenOf(path, schema))
      visit(child.path, child.schema, uncorrelatable ?? (losesOld ? path : undefined));
  };
  visit(path, asRoot(root), undefined);
  return report;
}

function checkRule(
  path: string,
  rule: ValidationRule,
  schema: JSONSchemaProps,
  uncorrelatable: string | undefined,
  { errors, warnings }: RuleReport,
): void {
  const {
    message = "",
    messageExpression = "",
    reason = null,
    fieldPath = "",
    optionalOldSelf,
  } = rule;

  const struct = {
    Rule: rule.rule,
    Message: message,
    MessageExpression: messageExpression,
    Reason: reason,
    FieldPath: fieldPath,
    OptionalOldSelf: optionalOldSelf ?? null,
  };
  // Upstream prints its internal struct, as Go's JSON encoder writes it.
  const shown = JSON.stringify(struct).replace(
    /[<>&]/g,
    (sign) => `\\u00${sign.charCodeAt(0).toString(16)}`,
  );

  const refuse = (field: string, value: unknown, detail: string) =>
    void errors.push(fieldInvalid(`${path}.${field}`, value, detail));

  const compiled = (
    field: "rule" | "messageExpression",
    type: string,
    wrongType: string,
  ): Expression | undefined => {
    try {
      const expression = compile(rule[field] ?? "", schema, optionalOldSelf);
      if (expression.missing) {
        warnings.push(
          `${path}.${field} is ignored: this form of the CEL function "${expression.missing}" is not simulated`,
        );
      } else if ((expression.type ?? type) !== type) {
        return refuse(field, undefined, `${shown}: ${wrongType}`);
      }
      return expression;
    } catch (error) {
      if (!(error instanceof CompileError)) throw error;
      return refuse(
        field,
        undefined,
        `${shown}: ${field === "rule" ? "" : `${field} `}compilation failed: ${error.message}`,
      );
    }
  };

  if (fieldPath && !schemaAt(schema, fieldPath))
    refuse("fieldPath", fieldPath, "must be a valid path");
  const expression = compiled("rule", "bool", "cel expression must evaluate to a bool");
  if (!expression) return;
  if (messageExpression)
    compiled("messageExpression", "string", "messageExpression must evaluate to a string");
  if (expression.usesOldSelf && uncorrelatable) {
    refuse(
      "rule",
      rule.rule,
      `oldSelf cannot be used on the uncorrelatable portion of the schema within ${uncorrelatable}`,
    );
  }
  if (!expression.usesOldSelf && optionalOldSelf !== undefined)
    refuse("optionalOldSelf", optionalOldSelf, "may not be set if oldSelf is not used in rule");
}
