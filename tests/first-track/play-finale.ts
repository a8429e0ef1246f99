/** Plays the finale on a student's files, without a browser. */
import path from "node:path";
import { expect } from "vitest";
import { componentsScript } from "@/cluster/finale/components/script";
import { Finale } from "@/cluster/finale/finale";
import type { Chapter } from "@/cluster/finale/protocol";
import type { FinaleScript } from "@/cluster/finale/script";
import type { SourceFiles } from "@/lib/contract/report";
import { compile } from "@/lib/grader/compile";
import { withGivenLines } from "@/lib/grader/given-lines";
import { labSources } from "@/lib/lab-folder/sources";
import { drain } from "@/lib/sim/testing/drain";
import { readManifest, root } from "@/scripts/shared/built-labs";
import { readClusterBundle, builtLabs } from "@/scripts/shared/cluster/built";
import { centralLabs, finishedOnTrack } from "./track";

/** By lab, the files that are the student's. */
export type Work = Record<string, SourceFiles>;

const kit = readClusterBundle();
const labs = builtLabs();
export const onTrack: Work = Object.fromEntries(
  centralLabs.map((lab) => [lab.id, finishedOnTrack(lab)]),
);

/** Compiles as the page does. */
function compileWork(work: Work) {
  const compiled = Object.entries(work).map(([id, own]) => {
    const sources = labSources(path.join(root, "labs", id), readManifest(id)!);
    const lab = { ...labs[id]!, rounds: 0, skipsLanguageHints: true };
    const editable = lab.files.filter(({ readonly }) => !readonly).map((file) => file.path);
    const files = editable.map((file) => [file, own[file] ?? sources.solution[file]]);
    const result = compile(Object.fromEntries(files), lab);
    if (!result.ok) throw new Error(result.stop.message);
    const modules = result.modules.filter((module) => module.path in own);
    return [id, withGivenLines(modules, readManifest(id)!.starter, own)];
  });
  return Object.fromEntries(compiled);
}

export const openFinale = (work: Work, script: FinaleScript = componentsScript): Finale =>
  new Finale(script, { kit, drain }, compileWork(work));

/** @param faults each a chapter's id and a victim's, which follow the first chapter */
export async function play(work: Work | Finale, ...faults: string[]): Promise<Chapter[]> {
  const finale = work instanceof Finale ? work : openFinale(work);
  const chapters = [];
  for (const choice of ["apply", ...faults]) {
    const [chapter, victim] = choice.split(" ");
    chapters.push(await finale.play({ chapter: chapter!, victim }));
    if (chapters.at(-1)!.problem) break;
  }
  return chapters;
}

/** The track's files of one lab, with one change, and the line of that change. */
export function change(lab: string, file: string, from: RegExp, to: string) {
  const text = onTrack[lab]![file]!;
  const line = text.slice(0, from.exec(text)!.index).split("\n").length;
  const work = { [lab]: { ...onTrack[lab], [file]: text.replace(from, to) } };
  return { work, at: { lab, file, line } };
}

export const stopsOf = (chapters: Chapter[]) => chapters.flatMap(({ stops }) => stops);
export const decisionsOf = (chapters: Chapter[]) =>
  stopsOf(chapters).flatMap((stop) => stop.decisions);
export const textOf = (chapters: Chapter[]) =>
  stopsOf(chapters)
    .flatMap(({ title, decisions }) => [title, ...decisions.map(({ text }) => text)])
    .map(({ en }) => en)
    .join("\n");

export const explanationsOf = (chapters: Chapter[]) =>
  stopsOf(chapters)
    .map(({ say }) => say.en)
    .join("\n");

/** Every chapter has reached its end without a broken rule, and each part's stop has a decision. */
export function expectNoFault(chapters: Chapter[]) {
  expect(chapters.map(({ problem }) => problem)).toEqual(chapters.map(() => undefined));
  expect(decisionsOf(chapters).filter(({ violation }) => violation)).toEqual([]);
  const silent = stopsOf(chapters).filter(({ part, decisions }) => part && decisions.length === 0);
  expect(silent.map(({ title }) => title.en)).toEqual([]);
}

/** The run has no fault, and each decision links to the student's function, if they have it. */
export function expectComplete(chapters: Chapter[], work: Work) {
  expectNoFault(chapters);
  for (const { lab, file, call, isOwn, line } of decisionsOf(chapters)) {
    const text = work[lab]?.[file];
    expect(isOwn, file).toBe(text !== undefined);
    if (text === undefined) expect(line, `${file} ${call}`).toBeUndefined();
    else if (line) expect(text.split("\n")[line - 1], `${file} ${call}`).toContain(call);
    else expect(text).not.toMatch(new RegExp(`^(export |  )(async )?(function )?${call}\\(`, "m"));
  }
}

/** A `commit.ts` for which the leader's own copy is enough. */
export const minorityCommit = `export const committedIndex = (): number => 0;
export function maybeCommit(server: { log: { lastIndex: number }; commitIndex: number }): boolean {
  if (server.log.lastIndex <= server.commitIndex) return false;
  server.commitIndex = server.log.lastIndex;
  return true;
}`;
