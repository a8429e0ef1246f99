import { isStaticSite } from "@/lib/browser/site-url";
import { showBorrowed } from "@/lib/contract/borrowed-files";
import type { LabManifest } from "@/lib/contract/lab";
import type { Locale } from "@/lib/i18n/locales";
import { currentHashes, starterHashes } from "@/lib/site/starter-hashes";
import type { WorkspaceLab } from "@/lib/ui/workspace/types";

/** What a browser gets of a lab's manifest, with the starter in the reader's language. */
export function workspaceLab(lab: LabManifest, locale: Locale): WorkspaceLab {
  return {
    id: lab.id,
    version: lab.version,
    title: lab.title,
    minutes: lab.minutes,
    stages: lab.stages,
    milestone: lab.milestone,
    experiment: lab.experiment,
    points: lab.points,
    files: lab.files,
    starter: { ...lab.starter, ...inLanguage(lab, locale, "written") },
    given: { ...inLanguage(lab, locale, "given"), ...showBorrowed(lab.borrowed, locale) },
    starterHashes: starterHashes(lab),
    currentHashes: currentHashes(lab),
    ...(locale === "zh" && { messages: lab.messages }),
    fuel: { limit: lab.fuel.limit },
    api: lab.api,
    groups: lab.groups,
    formerHints: lab.formerHints ?? lab.formerOrder?.map((id) => [id]),
    openProblem: lab.openProblem,
    built: lab.built,
    tests: isStaticSite() ? lab.tests.filter((test) => !test.hidden) : lab.tests,
    preview: lab.preview,
  };
}

/** The files whose comments are in another language than the source's. */
function inLanguage(
  { files, translated }: LabManifest,
  locale: Locale,
  which: "written" | "given",
): Record<string, string> {
  if (locale !== "zh") return {};
  const paths = files.filter((file) => Boolean(file.readonly) === (which === "given"));
  return Object.fromEntries(paths.map(({ path }) => [path, translated.zh[path] ?? ""]));
}
