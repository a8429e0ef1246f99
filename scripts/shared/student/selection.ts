import type { LabManifest } from "@/lib/contract/lab";
import { selectStages } from "@/lib/contract/split-stages";
import type { Locale } from "@/lib/i18n/locales";
import { listTestChoices } from "@/lib/student-folder/test-choices";
import { message, Refusal } from "./messages";

type Lab = Pick<LabManifest, "groups" | "tests">;

/**
 * The ids of the tests that `--only` names.
 * @param name a test's id, or a stage's id or number. An id includes the stages split from it
 * @throws Refusal that lists the choices
 */
export function selectTests(lab: Lab, name: string, locale: Locale): string[] {
  if (lab.tests.some(({ id }) => id === name)) return [name];
  const named = selectStages(lab.groups, [name]);
  const numbered = lab.groups.filter((_, index) => String(index + 1) === name);
  const stages = (named.length > 0 ? named : numbered).map(({ id }) => id);
  const tests = lab.tests.filter(({ group }) => stages.includes(group)).map(({ id }) => id);
  if (tests.length > 0) return tests;
  const all = listTestChoices(lab, locale);
  const width = Math.max(...all.map(({ value }) => value.length));
  const list = all.map(({ value, label }) => `  ${value.padEnd(width)}  ${label}`).join("\n");
  throw new Refusal(message("unknownTest", { name, list }));
}
