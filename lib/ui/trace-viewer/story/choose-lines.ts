/** Chooses a story's lines where the failed check has named no events. */
import { bisectRight } from "d3-array";
import type { Failure } from "@/lib/contract/report";
import { storyMessages } from "@/lib/i18n/messages/trace-story";
import { causesOf } from "../model/causes";
import { textField } from "../model/fields";
import { describeEvent } from "../words/describe-event";
import { ms } from "../words/format";
import { lineOf, lineOfSends, type Telling } from "./event-line";
import { countRows, type Line } from "./line";
import { rateStep, worth } from "./rate-step";
import { listSteps, type Step } from "./steps";

/** These bonuses raise a step's score. */
const bonus = {
  /** It has a name in it that the failure also has, such as `web-1`. */
  named: 1,
  /** It comes after the test's last action. */
  current: 1,
  /** The last step gets this much, and earlier ones get less. */
  recent: 2,
  /** This is taken off for each later step that differs from it only in its numbers. */
  similar: -0.5,
};

/** So many lines are told, however long they are. */
const fewestLines = 3;
/** A story goes back at most this many actions of the test. */
const maxActions = 3;
/** Causes further back than this have little to do with the failure. */
const maxCauses = 12;
/** A step that happens this often, with no action or fault in between, is told once, with a count. */
const fewestRepeats = 3;

/** One step, or all repetitions of it. */
interface Candidate {
  readonly steps: Step[];
  readonly sentence: string;
  readonly worth: number;
}

export interface Ending {
  readonly failure: Failure | undefined;
  /** Index of the event at which the run went wrong. Undefined if only its result was wrong. */
  readonly focus: number | undefined;
}

/**
 * Returns the causes of the failing event. A wrong result has no such event, so its story is what
 * the test last did, and what changed after that.
 * @param rows the room for the sentences
 */
export function chooseLines(telling: Telling, ending: Ending, rows: number): Line[] {
  // Both languages tell the same events.
  const english: Telling = { ...telling, locale: "en" };
  const candidates = mergeRepeats(telling, listCandidates(english, ending));
  const scores = score(telling, candidates, ending);
  const ranked = [...candidates.keys()].sort((a, b) => scores[b]! - scores[a]! || b - a);

  const chosen: number[] = [];
  let rowsLeft = rows;
  for (const place of ranked) {
    rowsLeft -= countRows(tell(english, candidates[place]!.steps, ending.focus).text);
    if (rowsLeft < 0 && chosen.length >= fewestLines) break;
    chosen.push(place);
  }
  chosen.sort((a, b) => a - b);
  return chosen.map((place) => tell(telling, candidates[place]!.steps, ending.focus));
}

function listCandidates(telling: Telling, { failure, focus }: Ending): Candidate[] {
  const { model } = telling;
  const causes = focus === undefined ? [] : causesOf(model, focus, maxCauses);
  const candidates: Candidate[] = [];
  const lastStates = new Map<string, string>();

  for (const step of listSteps(model, focus ?? model.size - 1)) {
    const { kind, process, detail } = model.trace.events[step.index]!;
    const rating = rateStep(telling, step, causes);
    const isFocus = includesFocus(step, focus) && (rating > 0 || kind !== "error");
    const isBystander = focus !== undefined && rating < worth.trouble;
    const repeatsFailure = kind === "note" && textField(detail, "text") === failure?.message?.en;
    if (!isFocus && (rating === 0 || isBystander || repeatsFailure)) continue;

    const sentence = lineOfStep(telling, step).text;
    const isOldNews = kind === "state" && lastStates.get(process) === sentence;
    if (kind === "state") lastStates.set(process, sentence);
    if (isFocus || !isOldNews)
      candidates.push({ steps: [step], sentence, worth: isFocus ? Infinity : rating });
  }

  const firstAction = candidates.filter((each) => isAction(telling, each)).at(-maxActions);
  return firstAction ? candidates.slice(candidates.indexOf(firstAction)) : candidates;
}

function mergeRepeats(telling: Telling, candidates: readonly Candidate[]): Candidate[] {
  const { events } = telling.model.trace;
  const breaks = [...events.keys()].filter((index) =>
    ["note", "fault", "crash"].includes(events[index]!.kind),
  );
  const repeats = new Map<string, Candidate[]>();
  for (const candidate of candidates) {
    const stretch = bisectRight(breaks, candidate.steps[0]!.index);
    const key = JSON.stringify([stretch, candidate.worth === Infinity, candidate.sentence]);
    if (!repeats.has(key)) repeats.set(key, []);
    repeats.get(key)!.push(candidate);
  }

  const merged = [...repeats.values()].flatMap((same): Candidate[] => {
    if (same.length < fewestRepeats) return same;
    const steps = same.flatMap((each) => each.steps);
    return [{ ...same[0]!, steps, worth: Math.max(...same.map((each) => each.worth)) }];
  });
  const places = new Map(candidates.map(({ steps }, place) => [steps[0], place]));
  return merged.sort((a, b) => places.get(a.steps[0])! - places.get(b.steps[0])!);
}

function score(telling: Telling, candidates: readonly Candidate[], { failure }: Ending): number[] {
  const names = listNames(failure);
  const lastAction = candidates.findLastIndex((each) => isAction(telling, each));
  const laterOfShape = new Map<string, number>();
  const scores: number[] = [];

  for (let place = candidates.length - 1; place >= 0; place--) {
    const candidate = candidates[place]!;
    const shape = candidate.sentence.replace(/\d+|(?<=\w-)\w+/g, "#");
    const similar = laterOfShape.get(shape) ?? 0;
    laterOfShape.set(shape, similar + 1);

    let sum = candidate.worth + bonus.similar * similar;
    sum += (bonus.recent * (place + 1)) / candidates.length;
    if (names.some((name) => candidate.sentence.includes(name))) sum += bonus.named;
    if (place > lastAction) sum += bonus.current;
    scores[place] = place === lastAction ? Infinity : sum;
  }
  return scores;
}

/** The names of objects and processes in a failure, such as `web-1`, `n2` or `Pod/a`. */
function listNames(failure: Failure | undefined): string[] {
  const text = [failure?.message?.en, failure?.thrown, failure?.actual].join(" ");
  return text.match(/\b[a-z]+(?:\d+|[-/][a-z\d]+)\b/gi)?.slice(0, 100) ?? [];
}

function isAction({ model }: Telling, { steps }: Candidate): boolean {
  return model.trace.events[steps[0]!.index]!.kind === "note";
}

function includesFocus({ events }: Step, focus: number | undefined): boolean {
  return focus !== undefined && events.includes(focus);
}

function lineOfStep(telling: Telling, { index, sends, response }: Step): Line {
  return sends ? lineOfSends(telling, sends, response) : lineOf(telling, index);
}

function tell(telling: Telling, steps: readonly Step[], focus: number | undefined): Line {
  const { model, locale, lens } = telling;
  const words = storyMessages[locale];
  const first = steps[0]!;
  const line = lineOfStep(telling, first);

  if (includesFocus(first, focus)) {
    const isNote = model.trace.events[first.index]!.kind === "note";
    const text = isNote ? words.finds(describeEvent(model, first.index, locale, lens)) : line.text;
    return { ...line, text, tone: "wrong" };
  }
  if (steps.length === 1) return line;

  const end = Math.round(model.time[steps.at(-1)!.index]!);
  const until = end > Math.round(line.time) ? ms(end, locale) : undefined;
  return { ...line, text: words.repeated(line.text, steps.length, until) };
}
