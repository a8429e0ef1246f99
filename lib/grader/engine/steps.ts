/** The exported global that holds the remaining steps. publish/engine/count-steps.ts adds it. */
export const stepsExport = "steps_left";

/** Steps per unit of fuel: about as much work as a typical script does between two polls. */
export const stepsPerUnit = 2 ** 18;
