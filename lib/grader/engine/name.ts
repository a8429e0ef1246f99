import quickJs from "quickjs-wasi/package.json" with { type: "json" };

/** Raise this number when a change to the way we count steps changes the fuel that code uses. */
const countingRevision = 6;

/**
 * Identifies the engine in reports. It is part of each lab's version, because fuel depends on it.
 */
export const engineName = `quickjs-wasi/${quickJs.version}/${countingRevision}`;
