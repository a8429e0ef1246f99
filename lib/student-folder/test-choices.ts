import type { LabManifest } from "@/lib/contract/lab";
import type { Locale } from "@/lib/i18n/locales";

/** The values that `--only` accepts, with their titles: each stage's number, followed by its tests' ids. */
export function listTestChoices(
  lab: Pick<LabManifest, "groups" | "tests">,
  locale: Locale,
): { value: string; label: string }[] {
  return lab.groups.flatMap((group, index) => [
    { value: String(index + 1), label: group.title[locale] },
    ...lab.tests
      .filter((test) => test.group === group.id)
      .map(({ id, title }) => ({ value: id, label: `  ${title[locale]}` })),
  ]);
}
