/** The question "what does your function do with these values?". It needs no simulation. */
import { shuffled } from "../../contract/generator";
import { type CodeLine, codeLines, type QuestionMaterial } from "./examination";
import type { LikelyMistake } from "./outline";
import { type CallRecord, listCalls } from "./call-records";
import type { Probe } from "./functions";

export interface NamedValue {
  readonly name: string;
  readonly value: string;
}

export interface CallQuestion {
  readonly kind: "call";
  readonly file: string;
  readonly name: string;
  readonly code: readonly CodeLine[];
  /** The id of the test that made the call. */
  readonly test: string;
  readonly inputs: readonly NamedValue[];
  /** Whether the function uses nothing of its parameters and its object but `inputs`. */
  readonly isComplete: boolean;
  readonly steps: CallRecord["steps"];
  /** The inputs that have another value after the call. */
  readonly changed: readonly NamedValue[];
}

/** The limit on functions that are watched in one search. Each takes a run. */
const maxRuns = 5;
/** The number of characters of input that a student can take in at once. */
const quickToRead = 300;

/**
 * A real call of one of the student's functions, preferably one that takes several decisions.
 * @param taken the functions that other questions are about. They are the last resort.
 */
export async function callQuestion(
  examination: QuestionMaterial,
  taken: readonly Pick<LikelyMistake, "file" | "scope">[],
): Promise<CallQuestion | undefined> {
  const { probes } = examination.outline;
  const isTaken = (probe: Probe) =>
    taken.some(({ file, scope }) => file === probe.file && scope === probe.name);
  const unusedProbes = probes.filter((probe) => !isTaken(probe));
  return (
    (await findBestCall(examination, unusedProbes)) ??
    findBestCall(examination, probes.filter(isTaken))
  );
}

async function findBestCall(
  examination: QuestionMaterial,
  candidates: readonly Probe[],
): Promise<CallQuestion | undefined> {
  const { files, random } = examination;
  const rank = (probe: Probe) => 2 * Number(probe.hasBranches) + Number(!probe.dependsOnMore);
  const probes = shuffled(random, candidates)
    .filter(({ inputs }) => inputs.length > 0)
    .sort((a, b) => rank(b) - rank(a))
    .slice(0, maxRuns);
  let best: CallQuestion | undefined;
  for (const probe of probes) {
    const text = files[probe.file] ?? "";
    const code = codeLines(text, ...probe.lines);
    const { observations } = await examination.watch({ site: probe.site, inputs: probe.inputs });
    const questions = listCalls(observations)
      .map((record) => ({ ...questionOf(probe, record), code, test: record.test }))
      .filter(hasAnswer);
    for (const question of shuffled(random, questions))
      if (!best || scoreQuestion(question) > scoreQuestion(best)) best = question;
    if (best?.isComplete && hasResult(best) && countDecisions(best) >= 2) break;
  }
  return best;
}

function questionOf(
  { file, name, inputs: paths, dependsOnMore }: Probe,
  { before, steps, after }: CallRecord,
): Omit<CallQuestion, "code" | "test"> {
  const known = paths.flatMap((path, index) => {
    const value = before[index];
    return typeof value === "string" ? [{ name: path, value, later: after[index] ?? value }] : [];
  });
  const shown = known.filter((part) => !known.some((whole) => showsPart(whole, part)));
  return {
    kind: "call",
    file,
    name,
    inputs: shown.map((input) => ({ name: input.name, value: input.value })),
    isComplete: !dependsOnMore && known.length === paths.length,
    steps,
    changed: shown
      .filter(({ value, later }) => later !== value)
      .map((input) => ({ name: input.name, value: input.later })),
  };
}

/** A class's instance shows its fields but not its getters. Other values show all their parts. */
function showsPart(whole: NamedValue, part: NamedValue): boolean {
  if (!part.name.startsWith(`${whole.name}.`)) return false;
  const field = `${part.name.slice(whole.name.length + 1)}: ${part.value}`;
  return !/^\w+ /.test(whole.value) || whole.value.includes(field);
}

function hasAnswer(question: CallQuestion): boolean {
  return question.inputs.length > 0 && (hasResult(question) || countDecisions(question) > 0);
}

function hasResult({ steps, changed }: CallQuestion): boolean {
  const last = steps.at(-1);
  const ends = last?.kind === "returns" || last?.kind === "throws";
  return changed.length > 0 || (ends && last.value !== null);
}

/** The number of different conditions and outcomes. A loop that repeats one adds nothing. */
function countDecisions({ steps }: CallQuestion): number {
  const decisions = steps.filter(({ kind }) => kind === "decides");
  return new Set(decisions.map(({ line, value }) => `${line} ${value}`)).size;
}

/** The scale is coarse on purpose: many calls tie, so that another draw finds another call. */
function scoreQuestion(question: CallQuestion): number {
  const { isComplete, steps, inputs } = question;
  // A call that passes every guard is the one case that needs no understanding of them.
  const takesBranch = steps.some(({ kind, value }) => kind === "decides" && value === "true");
  const length = inputs.reduce((sum, { value }) => sum + value.length, 0);
  return (
    3 * Number(isComplete) +
    3 * Number(hasResult(question)) +
    2 * Math.min(countDecisions(question), 2) +
    Number(takesBranch) +
    Number(length <= quickToRead)
  );
}
