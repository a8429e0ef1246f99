/** The global in which the engine keeps how many steps it may still take; publish/engine/count-steps.ts adds it. */
export const stepsExport = "steps_left";

/** Steps that cost one unit of fuel: about as much work as a usual script does between two polls. */
export const stepsPerUnit = 2 ** 18;
