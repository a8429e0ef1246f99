/** The question "what does your code do next?", at one event of a simulation. */
import type { Trace, TraceEvent, TraceKind } from "@/lib/sim/trace";
import { shuffled } from "../../contract/generator";
import type { EventLine, Position } from "../../contract/report";
import { codeLines, type QuestionMaterial } from "./examination";

/** An event that the code reacts to. All numbers are indices into the trace's events. */
export interface Moment {
  readonly trigger: number;
  /** The reacting process's latest events before the trigger, with faults and notes among them. */
  readonly history: readonly number[];
  /** The process's latest state before the trigger, if it has shown one since it started. */
  readonly state?: number;
  /** The events that the trigger caused, each with the student's line if that is known. */
  readonly reactions: readonly { readonly event: number; readonly at?: Position }[];
}

export interface TraceQuestion extends Moment {
  readonly kind: "trace";
  /** The id of the test whose run this is. */
  readonly test: string;
  readonly trace: Trace;
  /** The texts of the reactions' lines, in the same order. */
  readonly lines: readonly string[];
}

const limits = { runs: 6, history: 6, reactions: 6 };

const kinds = (...all: TraceKind[]): ReadonlySet<string> => new Set(all);
const triggerKinds = kinds("deliver", "timer", "restart", "note");
const actionKinds = kinds("send", "state", "note", "sync");
/**
 * The history has the reacting process's events of these kinds, and any process's `globalKinds`.
 */
const processKinds = kinds("send", "deliver", "timer", "start", "crash", "restart", "pause");
const globalKinds = kinds("fault", "heal", "note");

/** A moment of a real run. Undefined if the code acts in no simulation. */
export async function traceQuestion(
  examination: QuestionMaterial,
): Promise<TraceQuestion | undefined> {
  const { files, ownFiles, passed, random } = examination;
  const tests = shuffled(random, passed)
    .sort((a, b) => Number(b.virtualMs > 0) - Number(a.virtualMs > 0))
    .slice(0, limits.runs);
  for (const { id } of tests) {
    const report = await examination.run(files, { only: [id], verbose: true, linesOf: ownFiles });
    const result = report.tests.find((test) => test.id === id);
    const trace = result?.trace;
    if (!trace || result?.status !== "passed") continue;
    const moments = momentsIn(trace, result.traceLines ?? []);
    if (moments.length === 0) continue;
    const moment = random.pick(moments);
    const lines = moment.reactions.map(({ at }) => {
      const [line] = at ? codeLines(files[at.file] ?? "", at.line, at.line) : [];
      return line?.text.trim() ?? "";
    });
    return { kind: "trace", test: id, trace, lines, ...moment };
  }
  return undefined;
}

/**
 * The moments at which the student's lines acted. Only the first of each kind of reaction counts,
 * because the history of a later one would give its answer away.
 */
export function momentsIn({ events }: Trace, traceLines: readonly EventLine[]): Moment[] {
  const positionsByEventId = new Map<number, Position>();
  for (const line of traceLines) for (const id of line.events) positionsByEventId.set(id, line.at);
  const reactionsByCause = new Map<number, Moment["reactions"][number][]>();
  for (const [event, { id, kind, cause }] of events.entries()) {
    if (!actionKinds.has(kind)) continue;
    const at = positionsByEventId.get(id);
    const list = reactionsByCause.get(cause) ?? [];
    reactionsByCause.set(cause, list);
    list.push({ event, ...(at && { at }) });
  }
  const moments = new Map<string, Moment>();
  for (const [trigger, event] of events.entries()) {
    const reactions = reactionsByCause.get(event.id) ?? [];
    if (!triggerKinds.has(event.kind) || reactions.length > limits.reactions) continue;
    // A test's note says what the test does. A note of the student's code is itself a reaction.
    if (event.kind === "note" && positionsByEventId.has(event.id)) continue;
    const studentEvents = reactions.flatMap(({ event: index, at }) => (at && events[index]) || []);
    const [first] = studentEvents;
    // Most unnamed timers are a test's delays. One that leads to a message is a poll or a retry.
    if (!first || (isUnnamedTimer(event) && !studentEvents.some(({ kind }) => kind === "send")))
      continue;
    const lines = reactions.flatMap(({ at }) => (at ? [`${at.file}:${at.line}`] : []));
    const key = `${subjectOf(event)} ${[...new Set(lines)].join()}`;
    if (!moments.has(key))
      moments.set(key, { trigger, reactions, ...contextOf(events, trigger, first.process) });
  }
  // A note is often a single word, so it gives the student less to reason from than a message.
  const all = [...moments.values()];
  const withoutNotes = all.filter(({ trigger }) => events[trigger]?.kind !== "note");
  return withoutNotes.length > 0 ? withoutNotes : all;
}

function isUnnamedTimer({ kind, detail }: TraceEvent): boolean {
  return kind === "timer" && !(detail as { name?: unknown } | null)?.name;
}

/** A timer's name or a message's type. Lines alone say little if one helper sends all messages. */
function subjectOf({ kind, detail }: TraceEvent): string {
  const { name, message } = (detail ?? {}) as {
    name?: unknown;
    message?: { type?: unknown; status?: unknown } | null;
  };
  return JSON.stringify([kind, name, message?.type, message?.status]);
}

function contextOf(
  events: readonly TraceEvent[],
  trigger: number,
  process: string,
): Pick<Moment, "history" | "state"> {
  const history: number[] = [];
  let state: number | undefined;
  for (const [index, event] of events.slice(0, trigger).entries()) {
    const isOwn = event.process === process;
    const isShown = globalKinds.has(event.kind) || (isOwn && processKinds.has(event.kind));
    if (isShown && !isUnnamedTimer(event)) history.push(index);
    if (isOwn && event.kind === "state") state = index;
    if (isOwn && event.kind === "restart") state = undefined;
  }
  return { history: history.slice(-limits.history), ...(state !== undefined && { state }) };
}
