import type { Locale } from "@/lib/i18n/locales";
import { traceMessages } from "@/lib/i18n/messages/trace";
import type { ScenarioAction } from "@/lib/sim/scenario";
import type { TraceLens } from "../lens";
import { textField } from "../model/fields";
import { indexAt } from "../model/moment";
import type { TraceModel } from "../model/trace-model";
import type { ScenarioButton, Story, StoryStep } from "../scenario-figure";
import { describeEvent } from "../words/describe-event";

/** A place in a run: the index of the latest event, and the virtual time in ms. */
export interface Position {
  readonly at: number;
  readonly time: number;
}

/** A moment of a run, with the sentence that tells it. */
export interface Step extends Position {
  readonly text: string;
}

export interface Narration {
  /** In the order of the run. There is at least one. */
  readonly steps: readonly Step[];
  /** Whether the story's author wrote all the steps, so that they cover all that is worth seeing. */
  readonly isWritten: boolean;
  /** The figure shows this moment until it is played. */
  readonly opening: Position;
}

/** A story as it was run, perhaps with actions of the reader's. */
export interface Plan {
  readonly story: Story;
  readonly actions: readonly ScenarioAction[];
  /** The virtual time of the reader's earliest action, from which the story's own steps no longer hold. */
  readonly takenOverAt?: number;
}

interface Vocabulary {
  readonly locale: Locale;
  readonly lens?: TraceLens | undefined;
  readonly buttons?: readonly ScenarioButton[] | undefined;
}

/** These events have a plain sentence in every simulation. Messages and states would be told as data. */
const plainKinds: ReadonlySet<string> = new Set([
  "crash",
  "restart",
  "pause",
  "resume",
  "fault",
  "heal",
  "violation",
]);

/** Tells a run in the story's written steps as far as they hold, and from there on by its actions and faults. */
export function narrate(model: TraceModel, plan: Plan, vocabulary: Vocabulary): Narration {
  const { story, takenOverAt = Infinity } = plan;
  const { locale } = vocabulary;
  const stillTrue = (story.steps ?? []).filter((step) => step.at < takenOverAt);
  const written = stillTrue.map((step) => ({ ...locate(model, step), text: step.text[locale] }));

  if (written.length > 0 && plan.takenOverAt === undefined) {
    const opening = written[stillTrue.findIndex((step) => step.isOpening)] ?? written.at(-1)!;
    return { steps: written, isWritten: true, opening };
  }

  const start = { ...positionAt(model, 0), text: traceMessages[locale].scenario.starts };
  const known = written.length > 0 ? written : [start];
  const since = written.length > 0 ? takenOverAt : 0;
  const found = [...tellActions(model, plan, vocabulary), ...tellEvents(model, vocabulary)];
  const later = found.filter((step) => step.time >= since).sort(compare);
  return {
    steps: [...known, ...later],
    isWritten: false,
    opening: positionAt(model, story.startAt ?? findFirstChange(model)),
  };
}

export function positionAt(model: TraceModel, time: number): Position {
  return { at: Math.max(0, indexAt(model, time)), time };
}

/** Negative if `a` comes first in the run, and 0 if both are the same place. */
export function compare(a: Position, b: Position): number {
  return a.time - b.time || a.at - b.at;
}

/**
 * Returns the index of the step that tells a position. A written step also tells the way that
 * leads to it. Any other step is an event, which must not be told before it happens.
 */
export function findStep({ steps, isWritten }: Narration, position: Position): number {
  if (!isWritten) {
    const reached = steps.findLastIndex((step) => compare(step, position) <= 0);
    return Math.max(0, reached);
  }

  const ahead = steps.findIndex((step) => compare(step, position) >= 0);
  return ahead < 0 ? steps.length - 1 : ahead;
}

function locate(model: TraceModel, { at: time, beforeNote }: StoryStep): Position {
  if (beforeNote === undefined) return positionAt(model, time);

  const note = model.trace.events.findIndex(
    (event) =>
      event.time === time &&
      event.kind === "note" &&
      textField(event.detail, "text").startsWith(beforeNote),
  );
  return note > 0 ? { at: note - 1, time } : positionAt(model, time);
}

/** Processes are usually empty at time 0, so a story that names no moment opens once a state has changed. */
function findFirstChange({ trace }: TraceModel): number {
  return trace.events.find((event) => event.kind === "state" && event.time > 0)?.time ?? 0;
}

function tellActions(model: TraceModel, plan: Plan, { locale, buttons }: Vocabulary): Step[] {
  const words = traceMessages[locale].scenario;
  return plan.actions.flatMap((action) => {
    if (action.kind !== "custom") return [];

    const label = buttons?.find((button) => button.id === action.id)?.label[locale];
    if (label === undefined) return [];

    return { ...positionAt(model, action.at), text: words.chosen(label, action.process) };
  });
}

function tellEvents(model: TraceModel, { locale, lens }: Vocabulary): Step[] {
  const { sentence } = traceMessages[locale].scenario;
  return model.trace.events.flatMap(({ kind }, at) => {
    const isTold = plainKinds.has(kind) || (kind === "state" && lens?.state !== undefined);
    if (!isTold) return [];

    const text = describeEvent(model, at, locale, lens);
    const isOnlyFields =
      kind === "state" && text === describeEvent(model, at, locale, { ...lens, state: noSentence });
    return isOnlyFields ? [] : { at, time: model.time[at]!, text: sentence(text) };
  });
}

function noSentence(): undefined {
  return undefined;
}
