import type { BundlePosition } from "../../contract/test-sources";

/** The number of lines above the bundle in the script that the runner evaluates. */
export const linesAboveBundle = 2;

/** The name of that script in stack traces and in the developer tools. */
export const bundleName = "lab-tests.js";

/** The frames of a stack trace that are in the lab's bundle, innermost first. */
export function bundlePositions(stack: string): BundlePosition[] {
  return [...stack.matchAll(new RegExp(`[ (@]${bundleName}:(\\d+):(\\d+)`, "g"))].map(
    ([, line, column]) => [Number(line) - linesAboveBundle, Number(column)],
  );
}
