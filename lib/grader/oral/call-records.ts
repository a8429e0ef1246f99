/** Turns the visits of a watched function into calls that are short enough to ask about. */
import * as z from "zod";
import type { Observation, Visit } from "../../contract/inspection";
import { formatValue, type Value } from "../../contract/value";
import { maxSteps } from "../probes/open-visit";

const maxCharacters = 500;

/** The student's code can call its probes too, and these steps reach the examiner's page. */
const callSteps = z.array(
  z.object({
    kind: z.enum(["decides", "receives", "returns", "throws"]),
    line: z.int(),
    value: z.string().nullable(),
  }),
);

/** A value is null unless it is short, plain data. */
export interface CallRecord {
  readonly test: string;
  /** The values of the function's inputs, in their order. */
  readonly before: readonly (string | null)[];
  readonly steps: z.infer<typeof callSteps>;
  readonly after: readonly (string | null)[];
}

/** Returns each test's first call for each path through the function. */
export function listCalls(observations: readonly Observation[]): CallRecord[] {
  const calls = new Map<string, CallRecord>();
  for (const observation of observations) {
    const call = observation.type === "visit" && readCall(observation);
    if (!call) continue;
    const path = call.steps.map(({ kind, line, value }) => [
      line,
      kind === "decides" ? value : kind,
    ]);
    const key = JSON.stringify([call.test, path]);
    if (!calls.has(key)) calls.set(key, call);
  }
  return [...calls.values()];
}

/** A call is left out if it catches an exception, or fails anywhere but at its own `throw`. */
function readCall({ test, variables, steps, isFinished }: Visit): CallRecord | undefined {
  if (!test || !isFinished || steps.length >= maxSteps) return undefined;
  const throwsItself = steps.at(-2)?.kind === "throws" && steps.at(-1)?.kind === "fails";
  const shownSteps = throwsItself ? steps.slice(0, -1) : steps;
  const parsed = callSteps.safeParse(
    shownSteps.map((step) => ({ ...step, value: printData(step.value) })),
  );
  if (!parsed.success) return undefined;
  return {
    test,
    before: variables.map(({ before }) => printData(before)),
    steps: parsed.data,
    after: variables.map(({ before, after }) => printData(after ?? before)),
  };
}

function printData(value: Value | undefined): string | null {
  if (!value || !isData(value)) return null;
  const text = formatValue(value);
  return text.length <= maxCharacters ? text : null;
}

function isData({ kind, omitted, entries = [] }: Value): boolean {
  if (kind === "function" || kind === "opaque" || omitted) return false;
  return entries.every(({ value }) => isData(value));
}
