/**
 * `npm run check [-- <lab or mission>… | --labs | --missions]`: verifies that each lab and mission works as described. The
 * last line is `N passed, N failed`; exit code 1 if anything failed, 2 if the check could not run.
 * `--quick` leaves out the costly proofs (check/depth.ts).
 *
 * In a course, the built-in ones are checked only if they are named.
 * Those that passed on this machine and have not changed since are left out, and the last line says so, unless they are named or CI is set.
 */
import { course, isOwnLab, onlyLanguage } from "../../build-tools/project";
import { optimizeLate } from "../../short-lived";
import { BuildFailed, root } from "../../shared/built-labs";
import { readDepth } from "../../shared/checks/depth";
import { labIds } from "@/lib/lab-folder/sources";
import { Tally } from "./tally";

optimizeLate();

const { depthOf, otherArgs: args } = readDepth(process.argv.slice(2));
const named = args.filter((one) => one !== "--labs" && one !== "--missions");
const takesAll = (flag: string) => args.length === 0 || args.includes(flag);
const isOwnMission = (id: string) => course?.missions.includes(id) ?? true;

const tally = new Tally({
  skipsUnchanged: named.length === 0 && !process.env.CI,
  inChinese: (await onlyLanguage()) === "zh",
});
try {
  await check();
} catch (error) {
  if (!(error instanceof BuildFailed)) throw error;
  process.stderr.write(`The course could not be built:\n${error.output}\n`);
  tally.failed++;
}
process.stdout.write(`${tally.summary}\n`);
process.exitCode = tally.failed > 0 ? 1 : 0;

/** The two checks load different large libraries, so each is imported only when it is needed. */
async function check(): Promise<void> {
  const known = labIds(root);
  const labs = known.filter((id) => (takesAll("--labs") && isOwnLab(id)) || named.includes(id));
  const others = named.filter((id) => !known.includes(id));
  const missions =
    takesAll("--missions") || others.length > 0
      ? await import("../../shared/missions/load").then(({ loadMissions }) =>
          loadMissions((id) => (takesAll("--missions") && isOwnMission(id)) || named.includes(id)),
        )
      : [];
  const unknown = others.filter((id) => !missions.some((one) => one.id === id));
  if (unknown.length > 0) {
    process.stderr.write(
      `There is no lab or mission "${unknown.join('", "')}". Labs: ${known.join(", ")}.\n`,
    );
    process.exit(2);
  }
  if (labs.length > 0) {
    const { checkLabs } = await import("./labs");
    await checkLabs(labs, known, depthOf, tally);
  }
  if (missions.length > 0) {
    const { checkMissions } = await import("./missions");
    await checkMissions(missions, depthOf, tally);
  }
}
