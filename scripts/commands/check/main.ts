/** The last line is `N passed, N failed`. Exit code 1: something failed. 2: the check could not run. */
import { diskFiles } from "@/lib/content/files/files";
import { course, isOwnLab, onlyLanguage } from "../../build-tools/project";
import { BuildFailed, canBuild, root } from "../../shared/built-labs";
import type { Depth } from "../../shared/checks/depth";
import { labIds } from "@/lib/lab-folder/sources";
import { Tally } from "./tally";
import { LabError } from "@/lib/grader/publish/lab-error";

interface Options {
  readonly labs?: boolean;
  readonly missions?: boolean;
  readonly texts?: boolean;
  readonly quick?: boolean;
  readonly deep?: readonly string[];
}

const isOwnMission = (id: string) => course?.missions.includes(id) ?? true;

export default async function main(named: readonly string[], options: Options): Promise<void> {
  const tally = new Tally({
    countsUnchanged: named.length === 0,
    inChinese: (await onlyLanguage()) === "zh",
  });
  try {
    await check(named, options, tally);
  } catch (error) {
    if (!(error instanceof BuildFailed || error instanceof LabError)) throw error;
    const reason = error instanceof BuildFailed ? error.output : error.message;
    process.stderr.write(`The course could not be built:\n${reason}\n`);
    tally.failed++;
  }
  process.stdout.write(`${tally.summary}\n`);
  process.exitCode = tally.failed > 0 ? 1 : 0;
}

/** The checks load different large libraries, so each is imported only when it is needed. */
async function check(named: readonly string[], options: Options, tally: Tally): Promise<void> {
  const takesAll = (kind: "labs" | "missions") =>
    options[kind] ?? (named.length === 0 && !options.labs && !options.missions);
  const depthOf = (id: string): Depth =>
    options.quick && !options.deep?.includes(id) ? "quick" : "deep";
  const known = labIds(root);
  const labs = known.filter((id) => (takesAll("labs") && isOwnLab(id)) || named.includes(id));
  const others = named.filter((id) => !known.includes(id));
  const missions =
    takesAll("missions") || others.length > 0
      ? await import("../../shared/missions/load").then(({ loadMissions }) =>
          loadMissions((id) => (takesAll("missions") && isOwnMission(id)) || named.includes(id)),
        )
      : [];
  const takesTexts = canBuild && options.texts && !options.labs && !options.missions;
  const remaining = others.filter((id) => !missions.some((one) => one.id === id));
  const unknown = takesTexts ? await withoutLessons(remaining) : remaining;
  if (unknown.length > 0) {
    process.stderr.write(
      `There is no ${takesTexts ? "lesson, " : ""}lab or mission "${unknown.join('", "')}". Labs: ${known.join(", ")}.\n`,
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
  if (takesTexts) {
    const { checkTexts } = await import("../../shared/content-check");
    // A real API server takes minutes, so only check-content replays commands on one.
    await tally.reportTexts(() => checkTexts(named, options.quick ? "none" : "simulated"));
  }
}

async function withoutLessons(ids: readonly string[]): Promise<string[]> {
  const { readCourseList } = await import("@/lib/content/course/course-list");
  const { value: manifest } = await readCourseList(diskFiles(root));
  // The check of the texts explains a course.yaml that cannot be read.
  if (!manifest) return [];

  const written = manifest.modules
    .flatMap(({ lessons }) => lessons)
    .filter(({ planned }) => !planned);
  return ids.filter((id) => !written.some((lesson) => lesson.id === id));
}
