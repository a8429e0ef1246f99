/** Builds labs, and checks those that have changed. Only those need the compilers, which take long to load. */
import {
  BuildFailed,
  builtApiTypes,
  canBuild,
  ensureLabsBuilt,
  root,
} from "../../shared/built-labs";
import type { Depth } from "../../shared/checks/depth";
import { finding, type Finding } from "../../shared/checks/finding";
import { digestSharedInputs, labsIn, PassedBefore } from "../../shared/checks/passed-before";
import type { Tally } from "./tally";
import { findUntranslatedComments } from "./untranslated-comments";

/**
 * @param known all labs of the course
 * @throws BuildFailed
 */
export async function checkLabs(
  wanted: readonly string[],
  known: readonly string[],
  depthOf: (id: string) => Depth,
  tally: Tally,
): Promise<void> {
  const [declarations, unbuilt] = await Promise.all([builtApiTypes(), buildEach(wanted, known)]);
  for (const [id, output] of unbuilt)
    tally.report(id, [finding("the lab builds", output.replaceAll("\n", "\n    "))]);
  const built = wanted.filter((id) => !unbuilt.has(id));

  // An installed package may be read-only, and belongs to others.
  const checker = canBuild ? digestSharedInputs(root) : undefined;
  const english = checker
    ? await findUntranslatedComments(built, known, declarations, checker)
    : [];
  const englishIn = (lab: string) => english.filter((text) => text.startsWith(`${lab}: `));
  const passedBefore = checker
    ? new PassedBefore<readonly Finding[]>(root, labsIn(root, checker, englishIn), depthOf)
    : undefined;

  await tally.reportAll(built, passedBefore, async (due) => {
    const { startChecks } = await import("./lab-findings");
    return startChecks(due, { declarations, english, depthOf, checker });
  });
}

/** @returns the build's output for each lab that does not build */
async function buildEach(
  wanted: readonly string[],
  known: readonly string[],
): Promise<Map<string, string>> {
  const build = async (ids: readonly string[]): Promise<string | undefined> => {
    try {
      // The build has its own process, so this one loads the compilers meanwhile.
      await ensureLabsBuilt(
        ids.length < known.length ? ids : [],
        () => void import("./lab-findings"),
      );
      return undefined;
    } catch (error) {
      if (error instanceof BuildFailed) return error.output || error.message;
      throw error;
    }
  };
  const failures = new Map<string, string>();
  const output = await build(wanted);
  if (output === undefined) return failures;
  // A build stops at its first failure.
  for (const id of wanted) {
    const failure = wanted.length > 1 ? await build([id]) : output;
    if (failure !== undefined) failures.set(id, failure);
  }
  return failures;
}
