import type { LabManifest } from "../lab";

/** Tells an author or a host about the tests that the reference passes only under the rules of 1.3. */
export function describeNeededRules({
  id,
  earlierRules = [],
  needsEarlierRules,
}: Pick<LabManifest, "id" | "earlierRules" | "needsEarlierRules">): string | undefined {
  if (!needsEarlierRules) return undefined;

  const line = `earlierRules: ${JSON.stringify([...earlierRules, ...needsEarlierRules])}`;
  return `The solution of labs/${id} fails ${needsEarlierRules.join(", ")}. Fix the solution or the test. If the test was written for Reconcile 1.3, you can keep that release's weaker rules instead: add \`${line}\` to \`export default { … }\` in labs/${id}/lab.ts, and create that file if it is missing.`;
}
