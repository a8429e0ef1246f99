/** The one rule that says which code is the student's, for `reconcile get`, `get --all` and a track's download. */
import type { KitLab } from "@/lib/content/read/lab-kit";
import { listEditable } from "@/lib/contract/partial-solution";
import type { SourceFiles, Verdict } from "@/lib/contract/report";
import { editedFiles, filterFiles, isSameText } from "@/lib/contract/starter-changes";
import type { DraftText } from "@/lib/contract/work";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/portfolio";

/** The versions that an account has: its newest passing submission, its newest submission, and its draft. */
export const accountSources = ["pass", "submission", "draft"] as const;

export type AccountSource = (typeof accountSources)[number];

export interface CodeVersion extends DraftText {
  /** `run` is a browser's last run, if that passed the whole lab. */
  readonly source: AccountSource | "run";
  /** In ms since the epoch. Only an account knows it. */
  readonly at?: number | undefined;
  /** The edits that an account's draft builds on. */
  readonly lineage?: Readonly<Record<string, number>> | undefined;
}

export interface OwnCode extends CodeVersion {
  /** The account's other versions that have different code. */
  readonly others: readonly CodeVersion[];
}

/** Requests a route of the site's API for the student, and throws if that fails. */
export type AskSite = <Answer>(route: string) => Promise<Answer>;

interface ListedSubmission {
  readonly id: string;
  readonly at?: number;
  readonly isCopy?: true;
  readonly verdict?: Verdict;
}

export async function loadAccountVersions(ask: AskSite, lab: string): Promise<CodeVersion[]> {
  const id = encodeURIComponent(lab);
  const [{ draft }, { submissions }] = await Promise.all([
    ask<{ draft: (DraftText & { savedAt?: number }) | null }>(`/api/drafts/${id}`),
    ask<{ submissions: ListedSubmission[] }>(`/api/submissions?lab=${id}`),
  ]);

  // A re-grade's copy has old code and a new date. It matters only if no other submission has passed.
  const own = submissions.filter(({ isCopy }) => !isCopy);
  const [newest] = own;
  const pass = [...own, ...submissions].find(({ verdict }) => verdict === "passed");
  const versions: CodeVersion[] = [];
  for (const listed of new Set([pass, newest])) {
    if (!listed) continue;

    const route = `/api/submissions/${listed.id}`;
    const { files } = (await ask<{ submission: { files: SourceFiles } }>(route)).submission;
    const at = listed.isCopy ? undefined : listed.at;
    // Only the draft records a starter that an instructor has changed since.
    const starter = draft?.starter;
    versions.push({ source: listed === pass ? "pass" : "submission", at, files, starter });
  }

  if (draft) versions.push({ ...draft, source: "draft", at: draft.savedAt });
  return versions;
}

/** Code that is known to pass the lab comes first. */
const ranks: Readonly<Record<CodeVersion["source"], number>> = {
  pass: 0,
  run: 1,
  submission: 2,
  draft: 2,
};

/**
 * Chooses the version that has passed the lab, or else the newest. Its `files` are only those that
 * the student has edited, and a version without any doesn't count.
 *
 * @param wanted the version that the student asks for instead
 */
export function chooseOwnCode(
  versions: readonly CodeVersion[],
  lab: Pick<KitLab, "files" | "starterHashes">,
  wanted?: AccountSource,
): OwnCode | undefined {
  const editable = listEditable(lab);
  const edited = versions
    .map(({ source, at, ...text }) => ({
      source,
      at,
      files: filterFiles(editedFiles(text, lab), (path) => editable.includes(path)),
    }))
    .filter(({ files }) => Object.keys(files).length > 0)
    .toSorted((a, b) => ranks[a.source] - ranks[b.source] || (b.at ?? 0) - (a.at ?? 0));

  const chosen = wanted ? findWanted(edited, wanted) : edited[0];
  if (!chosen) return undefined;

  const others: CodeVersion[] = [];
  for (const other of edited) {
    const isNamed = [chosen, ...others].some((each) => isSameCode(each, other));
    if (other.source !== "run" && !isNamed) others.push(other);
  }
  return { ...chosen, others };
}

function findWanted(
  versions: readonly CodeVersion[],
  wanted: AccountSource,
): CodeVersion | undefined {
  const find = (name: AccountSource) => versions.find(({ source }) => source === name);
  // The newest submission may be the passing one.
  return find(wanted) ?? (wanted === "submission" ? find("pass") : undefined);
}

export function isSameCode({ files }: CodeVersion, other: CodeVersion): boolean {
  const paths = Object.keys({ ...files, ...other.files });
  return paths.every((path) => isSameText(files[path], other.files[path]));
}

/** Names a version, as in "the draft of Jan 4, 2027, 2:30 PM". */
export function describeVersion({ source, at }: CodeVersion, locale: Locale): string {
  const words = messages[locale];
  if (at === undefined) return words.versions[source];

  const time = new Date(at).toLocaleString(locale, { dateStyle: "medium", timeStyle: "short" });
  return words.dated(words.versions[source], time);
}

/** A sentence for each other version, with the command that gets it. */
export function describeOthers(lab: string, code: OwnCode, locale: Locale): string[] {
  const words = messages[locale];
  return code.others.map((other) => {
    const isNewer = code.at !== undefined && (other.at ?? 0) > code.at;
    const command = `npm run get -- ${lab} ${lab}-${other.source} --from ${other.source}`;
    return words[isNewer ? "newer" : "different"](describeVersion(other, locale), command);
  });
}
