import { fieldInvalid, fieldRequired, parseQuantity } from "@reconcile/api";
import type { FieldError, PodSpec, PodTemplateSpec } from "@reconcile/api";
import { messageOf } from "../../printers/format";

export function validatePodSpec(spec: PodSpec | undefined, path: string): FieldError[] {
  if (!spec?.containers?.length) return [fieldRequired(`${path}.containers`)];
  const errors: FieldError[] = [];
  for (const list of ["containers", "initContainers"] as const)
    for (const [i, { resources }] of (spec[list] ?? []).entries())
      for (const kind of ["requests", "limits"] as const)
        for (const [name, amount] of Object.entries(resources?.[kind] ?? {}))
          try {
            parseQuantity(amount);
          } catch (error) {
            const field = `${path}.${list}[${i}].resources.${kind}[${name}]`;
            errors.push(fieldInvalid(field, amount, messageOf(error)));
          }
  return errors;
}

export function validatePodTemplate(
  template: PodTemplateSpec | undefined,
  path: string,
): FieldError[] {
  return validatePodSpec(template?.spec, `${path}.spec`);
}
