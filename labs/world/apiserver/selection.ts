import { parseFieldSelector, parseLabelSelector } from "@reconcile/api";
import type { KubernetesObject, ListOptions } from "@reconcile/api";

/** The fields of an object that a field selector may ask for, by their paths. */
export type FieldsOf<T> = (object: T) => Readonly<Record<string, string>>;

/** The selectable fields that every resource has. */
export function metadataFields({ metadata }: KubernetesObject): Record<string, string> {
  return { "metadata.name": metadata?.name ?? "", "metadata.namespace": metadata?.namespace ?? "" };
}

/** The selection of a request without selectors. */
export const selectAll = (): boolean => true;

/**
 * Builds the filter for a list or watch from its selectors (SelectionPredicate in
 * k8s.io/apiserver/pkg/storage). Throws if a selector is invalid.
 */
export function selectionOf<T extends KubernetesObject>(
  { labelSelector = "", fieldSelector = "" }: ListOptions,
  fieldsOf: FieldsOf<T>,
): (object: T) => boolean {
  if (labelSelector === "" && fieldSelector === "") return selectAll;
  const labels = parseLabelSelector(labelSelector);
  const fields = parseFieldSelector(fieldSelector);
  return (object) =>
    labels.matches(object.metadata?.labels ?? {}) && fields.matches(fieldsOf(object));
}
