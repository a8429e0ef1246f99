import { fieldInvalid } from "@reconcile/api";
import type { CustomResource, CustomResourceDefinitionVersion, FieldError } from "@reconcile/api";
import { valueAt } from "@/labs/world/apiserver/scale";
import type { ResourceStrategy, ScalePaths, WithSpec } from "@/labs/world/apiserver/strategy";
import { validateObjectMeta } from "../registry/validation/object-meta";
import { ruleValidator } from "./rule-validation";

/** Adds what the lab leaves out: CEL rules, the paths of the scale subresource, and all checks of metadata. */
export function completedStrategy(
  strategy: ResourceStrategy<WithSpec>,
  { schema, subresources }: CustomResourceDefinitionVersion,
): ResourceStrategy<WithSpec> {
  const ruleErrors = ruleValidator(schema?.openAPIV3Schema ?? {});
  const scale = subresources?.scale;
  const errorsOf = (object: WithSpec, old?: WithSpec): FieldError[] => {
    const found = [
      ...((old ? strategy.validateUpdate?.(object, old) : strategy.validateCreate?.(object)) ?? []),
      ...(scale ? scaleErrors(object, scale) : []),
    ];
    return [
      ...found,
      ...ruleErrors(object as CustomResource, old as CustomResource | undefined, found),
    ];
  };
  return {
    ...strategy,
    scale,
    validateMetadata: ({ metadata }) => validateObjectMeta(metadata),
    validateCreate: errorsOf,
    validateUpdate: errorsOf,
  };
}

function scaleErrors(
  object: WithSpec,
  { specReplicasPath, statusReplicasPath }: ScalePaths,
): FieldError[] {
  return [specReplicasPath, statusReplicasPath].flatMap((path) => {
    const replicas = valueAt(object, path) ?? 0;
    if (typeof replicas !== "number" || !Number.isInteger(replicas)) {
      const shown = typeof replicas === "string" ? replicas : JSON.stringify(replicas);
      const type = typeof replicas;
      return fieldInvalid(
        path,
        0,
        `${path} accessor error: ${shown} is of the type ${type}, expected int64`,
      );
    }
    if (replicas < 0) return fieldInvalid(path, replicas, "should be a non-negative integer");
    return replicas > 0x7fff_ffff
      ? fieldInvalid(path, replicas, "should be less than or equal to 2147483647")
      : [];
  });
}
