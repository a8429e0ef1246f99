/** Prints a line for each issue, then `N passed, N failed`, counted by files. */
import { checkTexts } from "../../shared/content-check";

export default async function main(
  named: string[],
  { replay }: { replay?: "none" | "simulated" },
): Promise<void> {
  const { passed, failed, unknown } = await checkTexts(named, replay);
  if (unknown.length > 0) {
    console.error(`There is no written lesson or lab "${unknown[0]}" in content/course.yaml.`);
    process.exit(2);
  }

  console.log(`${passed} passed, ${failed} failed`);
  process.exitCode = failed > 0 ? 1 : 0;
}
