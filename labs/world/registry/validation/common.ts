import { deepEqual, fieldInvalid, labelSelectorAsSelector } from "@reconcile/api";
import type { FieldError, LabelSelector } from "@reconcile/api";
import { messageOf } from "../../printers/format";

export function validateLabelSelector(
  selector: LabelSelector | undefined,
  path: string,
): FieldError[] {
  try {
    labelSelectorAsSelector(selector);
    return [];
  } catch (error) {
    return [fieldInvalid(path, selector, messageOf(error))];
  }
}

export const validateImmutable = (value: unknown, old: unknown, path: string): FieldError[] =>
  deepEqual(value, old) ? [] : [fieldInvalid(path, value ?? null, "field is immutable")];

export const validateNonNegative = (value: number | undefined, path: string): FieldError[] =>
  value !== undefined && value < 0
    ? [fieldInvalid(path, value, "must be greater than or equal to 0")]
    : [];
