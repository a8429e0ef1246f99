import { labelSelectorAsSelector } from "@reconcile/api";
import type { CustomResourceDefinition, Deployment, KubernetesObject } from "@reconcile/api";
import { ageOf, none } from "./format";
import { printValue, select } from "./jsonpath";

/** A column of `kubectl get`. Only `-o wide` shows those with a priority above 0. */
export interface Column {
  readonly name: string;
  readonly priority: number;
  cell(object: KubernetesObject, now: number): string;
}

export const computed = <T extends KubernetesObject>(
  name: string,
  cell: (object: T, now: number) => string,
): Column => ({ name, priority: 0, cell });
/** A column with the values at a JSONPath. `otherwise` is shown if there are none. */
export const at = (name: string, path: string, otherwise = none) =>
  computed(name, (object) => select(object, path).map(printValue).join(",") || otherwise);
/** A column with the age of the timestamp at a JSONPath. */
export const since = (name: string, path: string) =>
  computed(name, (object, now) => ageOf(select(object, path)[0] as string | undefined, now));
export const wide = (...columns: Column[]) => columns.map((column) => ({ ...column, priority: 1 }));

export const name = at("Name", ".metadata.name");
export const age = since("Age", ".metadata.creationTimestamp");
export const createdAt = at("Created At", ".metadata.creationTimestamp");
export const count = (name: string, path: string) =>
  computed(name, (object) => String(select(object, path).length));
export const data = count("Data", "['data','binaryData'].*");
export const accessModesText = (modes: readonly string[] = []): string =>
  Object.entries({
    ReadWriteOnce: "RWO",
    ReadOnlyMany: "ROX",
    ReadWriteMany: "RWX",
    ReadWriteOncePod: "RWOP",
  })
    .flatMap(([mode, short]) => (modes.includes(mode) ? [short] : []))
    .join(",");
export const templateColumns = wide(
  at("Containers", ".spec.template.spec.containers[*].name"),
  at("Images", ".spec.template.spec.containers[*].image"),
  computed<Deployment>("Selector", ({ spec }) =>
    labelSelectorAsSelector(spec?.selector).toString(),
  ),
);

export function customColumns(
  version: string,
  definition: CustomResourceDefinition,
): readonly Column[] {
  const declaredColumns = definition.spec.versions
    .find((one) => one.name === version)
    ?.additionalPrinterColumns?.map(({ name, jsonPath, type, priority = 0 }) => ({
      ...(type === "date" ? since(name, jsonPath) : at(name, jsonPath, "")),
      priority,
    }));
  return [name, ...(declaredColumns ?? [age])];
}
