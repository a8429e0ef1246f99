const ignoredFields = [
  "podFailurePolicy",
  "successPolicy",
  "backoffLimitPerIndex",
  "maxFailedIndexes",
];

/** The fields of a Job's spec that are set, and that the cluster's Job controller does not act on. */
export const findIgnoredJobFields = (spec: object = {}): string[] =>
  ignoredFields.filter((field) => (spec as Record<string, unknown>)[field] !== undefined);
