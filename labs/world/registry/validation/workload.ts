import {
  fieldForbidden,
  fieldInvalid,
  fieldNotSupported,
  fieldRequired,
  labelSelectorAsSelector,
} from "@reconcile/api";
import type { FieldError, LabelSelector, PodTemplateSpec } from "@reconcile/api";
import { validateLabelSelector } from "./common";

/** The selector of a workload has to be valid, and to select the template's pods. @param kind as the message names it */
export function validateWorkloadSelector(
  spec: { selector?: LabelSelector; template?: PodTemplateSpec } | undefined,
  kind: string,
): FieldError[] {
  const { selector, template } = spec ?? {};
  const errors = selector
    ? validateLabelSelector(selector, "spec.selector")
    : [fieldRequired("spec.selector")];
  if (selector && errors.length > 0) return errors;
  const labels = template?.metadata?.labels;
  if (
    selector &&
    !selector.matchExpressions?.length &&
    !Object.keys(selector.matchLabels ?? {}).length
  )
    return [fieldInvalid("spec.selector", selector, `empty selector is invalid for ${kind}`)];
  return labelSelectorAsSelector(selector).matches(labels)
    ? errors
    : [...errors, labelMismatch(labels)];
}

export const labelMismatch = (labels: object | undefined): FieldError =>
  fieldInvalid(
    "spec.template.metadata.labels",
    labels ?? null,
    "`selector` does not match template `labels`",
  );

/** The pods of every workload but a Job have to keep running. */
export function validateLongRunning(
  template: PodTemplateSpec | undefined,
  kind: string,
): FieldError[] {
  const { restartPolicy = "Always", activeDeadlineSeconds } = template?.spec ?? {};
  const errors = validateOneOf(restartPolicy, ["Always"], "spec.template.spec.restartPolicy");
  if (activeDeadlineSeconds !== undefined)
    errors.push(
      fieldForbidden(
        "spec.template.spec.activeDeadlineSeconds",
        `activeDeadlineSeconds in ${kind} is not Supported`,
      ),
    );
  return errors;
}

export const validateOneOf = (
  value: string | undefined,
  supported: readonly string[],
  path: string,
): FieldError[] =>
  value === undefined || supported.includes(value)
    ? []
    : [fieldNotSupported(path, value, supported)];
