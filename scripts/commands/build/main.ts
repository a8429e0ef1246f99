import type { Command } from "commander";
import { devSteps, steps } from "../../build-tools/steps";
import { currentCourse } from "../../shared/course/current";
import { runForCourse } from "../../shared/course/run";
import { buildPlatform } from "../../shared/site/build";
import { buildWithoutDrafts } from "../../shared/site/without-drafts";

export default async function main(
  named: string[],
  { assets = false },
  command: Command,
): Promise<void> {
  const course = currentCourse();
  if (course && (named.length > 0 || assets))
    command.error("error: a course is always built whole, so build takes no arguments here");
  if (course) process.exit(await runForCourse(course, { kind: "build" }));
  const known = steps.map(({ name }) => name);
  const unknown = named.find((name) => !known.includes(name));
  if (unknown !== undefined)
    command.error(`error: unknown step '${unknown}'. Steps: ${known.join(", ")}`);
  if (named.length > 0) await buildPlatform(named);
  else if (assets) await buildPlatform([...devSteps, "lessons"]);
  else await buildWithoutDrafts();
}
