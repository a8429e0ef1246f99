/** The README of a student's repository, whether `reconcile get --all` or a track's download has made it. */
import { studentPackageName } from "@/lib/config/student-package";
import type { LabManifest } from "@/lib/contract/lab";
import { listEditable } from "@/lib/contract/partial-solution";
import type { LabStatus } from "@/lib/contract/stage-status";
import { fill } from "@/lib/i18n/fill";
import type { Locale } from "@/lib/i18n/locales";
import * as portfolio from "@/lib/i18n/messages/portfolio";
import { describeOthers, describeVersion, type OwnCode } from "./own-code";

export interface RepositoryLab {
  readonly lab: Pick<LabManifest, "id" | "title" | "summary" | "files">;
  readonly status: LabStatus;
  readonly code: OwnCode;
  /** Whether the folder already had other code than that version, which was kept. */
  readonly isEdited?: boolean;
  /** Whether `reconcile cluster` can run the lab's code. */
  readonly isPart: boolean;
}

export interface Repository {
  readonly labs: readonly RepositoryLab[];
  readonly locale: Locale;
  /** The URL of the site's root, without a slash at its end. */
  readonly site: string;
}

export const labsFolder = "labs";
export const draftsFolder = "drafts";

/** Whether any stage has passed, on the server or in a browser. */
export const hasPassedStage = ({ done, pass }: LabStatus): boolean =>
  pass !== undefined || done.length > 0;

/** A lab that is only begun may not compile, so it stays out of the folder that the cluster loads. */
export const findLabFolder = ({ lab, status }: RepositoryLab): string =>
  `${hasPassedStage(status) ? labsFolder : draftsFolder}/${lab.id}`;

const beginMarker = "<!-- reconcile get --all rewrites the text from here to the next comment. -->";
const endMarker = "<!-- End of the generated text. -->";

/** Whether we have written into this README. */
export const isGenerated = (text: string): boolean => text.includes(beginMarker);

/** @param existing the README that is already there. Only the text between its two markers changes. */
export function writeReadme({ labs, locale, site }: Repository, existing?: string): string {
  const words = portfolio[locale];
  const passed = labs.filter(({ status }) => hasPassedStage(status));
  const begun = labs.filter(({ status }) => !hasPassedStage(status));
  const parts = passed.filter(({ isPart }) => isPart);
  const others = passed.filter(({ isPart }) => !isPart);
  const [example] = [...passed, ...begun];
  const lab = example?.lab.id ?? "";
  const folder = example ? findLabFolder(example) : labsFolder;
  const values = { site, file: studentPackageName, labs: labsFolder, lab, folder };
  const notes = labs.flatMap(({ lab, code }) =>
    describeOthers(lab.id, code, locale).map((note) => `- ${lab.id}: ${note}`),
  );

  const generated = [
    beginMarker,
    ...(parts.length > 0 ? [words.cluster, writeTable(parts, locale)] : []),
    ...(others.length > 0 ? [words.otherLabs, writeTable(others, locale)] : []),
    ...(begun.length > 0 ? [words.begunLabs, writeTable(begun, locale)] : []),
    words.authorship,
    ...(notes.length > 0 ? [notes.join("\n")] : []),
    fill(words.testing, values),
    ...(parts.length > 0 ? [fill(words.run, values)] : []),
    endMarker,
  ].join("\n\n");
  if (existing === undefined)
    return `${parts.length > 0 ? words.clusterTitle : words.labsTitle}\n\n${generated}\n`;

  const from = existing.indexOf(beginMarker);
  const to = existing.indexOf(endMarker, from);
  if (from < 0 || to < 0) return existing;
  return existing.slice(0, from) + generated + existing.slice(to + endMarker.length);
}

function writeTable(labs: readonly RepositoryLab[], locale: Locale): string {
  const words = portfolio[locale];
  const rows = labs.map((each) => {
    const { lab, status, code, isEdited } = each;
    const folder = findLabFolder(each);
    const files = listEditable(lab).filter((path) => path in code.files);
    const cells = [
      `[${escapeCell(lab.title[locale])}](${folder}/INSTRUCTIONS.md)`,
      escapeCell(lab.summary[locale]),
      files.map((path) => `[\`${path}\`](${folder}/${path})`).join(", "),
      status.pass ? words[status.pass] : words.stages(status.done.length, status.stages.size),
      isEdited ? words.edited : describeVersion(code, locale),
    ];
    return `| ${cells.join(" | ")} |`;
  });
  return [words.columns, "|---|---|---|---|---|", ...rows].join("\n");
}

const escapeCell = (text: string) => text.replace(/[\\|[\]<]/g, "\\$&").replace(/\s+/g, " ");
