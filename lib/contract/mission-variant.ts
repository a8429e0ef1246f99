/** Derives a mission's variant from a seed. */
import { randomFrom, stream } from "../sim/random/streams";
import type { Answer, Mission, MissionAnswer, Parameter, Situation } from "./mission";
import type { Prevention } from "./mission-prevention";

export type Values = Readonly<Record<string, string>>;

/** A mission on one seed: its causes are drawn, and its parameters filled in. */
export interface Variant extends Omit<
  Mission,
  "bug" | "causes" | "parameters" | "manifests" | "setup" | "trigger"
> {
  readonly seed: number;
  /** The ids of the causes that were drawn. */
  readonly causes: readonly string[];
  /** Those of the mission and of its causes, as `lab/mutant`. */
  readonly bugs: readonly string[];
  readonly values: Values;
  /** The mission's own setup, then each cause's. */
  readonly stages: readonly Pick<Situation, "manifests" | "setup">[];
  readonly trigger: readonly string[];
}

/** `((name))`, but not a shell's `$((name))`. */
export const placeholder = /(?<!\$)\(\(([a-z][a-zA-Z0-9]*)\)\)/g;

/** A copy in which every string, and every key, has the parameters' values in place of their placeholders. */
export function fill<T>(data: T, values: Values): T {
  if (typeof data === "string") {
    return data.replace(placeholder, (all, name: string) =>
      Object.hasOwn(values, name) ? values[name]! : all,
    ) as T;
  }
  if (Array.isArray(data)) return data.map((item: unknown) => fill(item, values)) as T;
  if (typeof data !== "object" || data === null) return data;
  return Object.fromEntries(Object.entries(data).map((entry) => fill(entry, values))) as T;
}

/** Recordings depend on the order of the draws: first the causes, then the parameters as they are written. */
export function variantOf(mission: Mission, seed: number): Variant {
  const { causes, parameters: _, bug: _bug, manifests, setup, ...common } = mission;
  const random = randomFrom(() => stream(seed, mission.id));
  const undrawn = [...causes];
  const drawn = causes
    .slice(0, mission.causesAtOnce)
    .flatMap(() => undrawn.splice(random.int(0, undrawn.length - 1), 1));
  const draw = (parameter: Parameter) =>
    typeof parameter !== "object"
      ? parameter
      : "from" in parameter
        ? random.int(parameter.from, parameter.to)
        : random.pick(parameter);
  const situations = [mission, ...drawn];
  const values: Record<string, string> = {};
  for (const { parameters } of situations) {
    for (const [name, parameter] of Object.entries(parameters))
      values[name] = fill(String(draw(parameter)), values);
  }
  const merged = {
    ...common,
    files: Object.fromEntries(situations.flatMap(({ files }) => Object.entries(files))),
    bugs: situations.flatMap(({ bug }) => bug ?? []),
    trigger: situations.flatMap(({ trigger }) => trigger ?? []),
    events: situations.flatMap(({ events }) => events),
    stages: [{ manifests, setup }, ...drawn.map(({ manifests, setup }) => ({ manifests, setup }))],
  };
  return { ...fill(merged, values), seed, values, causes: drawn.map(({ id }) => id) };
}

/** The mission's prevention, followed by the measures of each cause. */
function preventionFor(answer: MissionAnswer, causes: readonly string[]): Prevention | undefined {
  if (!answer.prevention) return undefined;
  const parts = [answer.prevention, ...causes.flatMap((id) => answer.causes[id]?.prevention ?? [])];
  const manifests = parts.flatMap((part) => part.manifests?.trimEnd() ?? []).join("\n---\n");
  return { ...answer.prevention, manifests, run: parts.flatMap(({ run }) => run) };
}

/** The answer for one seed: that of each cause, followed by the mission's own. */
export function answerFor(
  answer: MissionAnswer,
  { causes, values }: Variant,
): Answer & Pick<MissionAnswer, "prevention"> {
  const parts = [...causes.flatMap((id) => answer.causes[id] ?? []), answer];
  return fill(
    {
      solution: parts.flatMap(({ solution }) => solution),
      wrongFixes: parts.flatMap(({ wrongFixes }) => wrongFixes),
      rightFixes: parts.flatMap(({ rightFixes = [] }) => rightFixes),
      prevention: preventionFor(answer, causes),
      debrief: {
        en: parts.flatMap(({ debrief }) => debrief.en),
        zh: parts.flatMap(({ debrief }) => debrief.zh),
      },
    },
    values,
  );
}
