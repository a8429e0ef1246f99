/** A run in the fragment of a URL, which no server sees. A link is untrusted input. */
import { deflateSync, inflateSync, strFromU8, strToU8 } from "fflate";
import * as z from "zod/mini";
import { fnv1a } from "@/lib/contract/fingerprint";
import type { ComponentOverrides, Recording } from "@/lib/contract/recording";
import { linkPrefix } from "@/lib/contract/run-link";
import { swappableParts } from "@/cluster/live/swappable-parts";
import { outputAt, recordingUntil, type Moment, type TimelineHistory } from "./history";

export interface SharedRun {
  /** The id of its mission. */
  readonly mission?: string | undefined;
  readonly nodes: number;
  readonly recording: Recording;
  /** The moment at which it opens. Without one, it opens at its end. */
  readonly moment?: Pick<Moment, "at" | "inputs"> | undefined;
  /** The run used its author's own code, which a link never carries. */
  readonly hadOwnCode: boolean;
  /** How the run ended for its author. */
  readonly ending: { readonly printed: number; readonly digest: number };
}

export const linkLimits = { characters: 32_000, bytes: 256_000, inputs: 1_000, minutes: 60 };

export type LinkProblem = "too-large" | "too-long" | "damaged" | "newer";

/** The first character of a link says how the rest is encoded. */
const format = "1";

const time = z.number().check(z.nonnegative());
const count = z.int().check(z.nonnegative());
const name = z.string().check(z.maxLength(200));
const lineup = z.object({
  own: z.tuple([]),
  mistakes: z.array(z.enum(swappableParts.map(({ lab }) => lab))),
});
const input = z.discriminatedUnion("type", [
  z.object({
    type: z.literal("run"),
    lines: z.array(z.string()),
    isFast: z.boolean(),
    isInteractive: z.optional(z.boolean()),
    at: time,
  }),
  z.object({ type: z.literal("aside"), line: z.string(), at: time }),
  z.object({ type: z.literal("interrupt"), at: time }),
  z.object({
    type: z.literal("save"),
    files: z.record(z.string(), z.string()),
    removed: z.optional(z.array(z.string())),
    at: time,
  }),
  z.object({ type: z.literal("edit"), text: z.optional(z.string()), at: time }),
  z.object({ type: z.literal("switch"), lineup, at: time }),
]);
const schema: z.ZodMiniType<SharedRun> = z.object({
  mission: z.optional(name),
  nodes: z.int().check(z.gte(1), z.lte(1_000)),
  recording: z.object({
    seed: count,
    locale: z.enum(["en", "zh"]),
    lineup,
    behaviorVersion: z.optional(count),
    kitVersion: z.optional(name),
    missionVersion: z.optional(name),
    inputs: z.array(input),
    end: time,
  }),
  moment: z.optional(z.object({ at: time, inputs: count })),
  hadOwnCode: z.boolean(),
  ending: z.object({ printed: count, digest: z.int() }),
});

/** Sums up the terminal's output, the pods and the goals at the end of a run. */
function digestOf(past: TimelineHistory, printed: number): number {
  const { pods, grade } = past.moments.at(-1) ?? {};
  const output = outputAt(past, { printed }).map(({ text }) => text);
  const json = JSON.stringify([output.join(""), pods, grade?.verdict, grade?.reached]);
  // Shared links store the hash of the UTF-8 bytes.
  return fnv1a(strFromU8(strToU8(json), true));
}

/** Whether a replay of a link has ended as it did for its author. Only other code can change that. */
export function replaysAsShared(
  { recording, hadOwnCode, ending }: SharedRun,
  replay: TimelineHistory,
): boolean {
  const { kitVersion, missionVersion } = replay.recording ?? {};
  const isSameCode =
    !hadOwnCode &&
    kitVersion === recording.kitVersion &&
    missionVersion === recording.missionVersion;
  return isSameCode || digestOf(replay, ending.printed) === ending.digest;
}

/** Returns undefined while the cluster boots. */
export function sharedRunOf(
  past: TimelineHistory,
  bootConfig: Pick<SharedRun, "mission" | "nodes">,
  moment?: Moment,
): SharedRun | undefined {
  const recording = recordingUntil(past);
  if (!recording) return undefined;
  let hadOwnCode = false;
  function withoutCode({ own, mistakes }: ComponentOverrides): ComponentOverrides {
    hadOwnCode ||= own.length > 0;
    return { own: [], mistakes };
  }
  const opening = withoutCode(recording.lineup);
  const inputs = recording.inputs.map((one) =>
    one.type === "switch" ? { ...one, lineup: withoutCode(one.lineup) } : one,
  );
  const { printed } = past.moments.at(-1)!;
  return {
    ...bootConfig,
    recording: { ...recording, lineup: opening, inputs },
    moment: moment && { at: moment.at, inputs: moment.inputs },
    hadOwnCode,
    ending: { printed, digest: digestOf(past, printed) },
  };
}

function checkLimits({ recording: { inputs, end } }: SharedRun): LinkProblem | undefined {
  if (inputs.length > linkLimits.inputs) return "too-large";
  return end > linkLimits.minutes * 60_000 ? "too-long" : undefined;
}

export function encodeLink(run: SharedRun): { fragment: string } | { problem: LinkProblem } {
  const bytes = strToU8(JSON.stringify(run));
  const problem = checkLimits(run) ?? (bytes.length > linkLimits.bytes ? "too-large" : undefined);
  if (problem) return { problem };
  const packed = strFromU8(deflateSync(bytes, { level: 9 }), true);
  // Markdown leaves a final "_" or "-" out of a link. Inflating ignores an added byte.
  const base64 = btoa(/[+/]$/.test(btoa(packed)) ? `${packed}\0` : packed);
  const fragment =
    linkPrefix + format + base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
  return fragment.length > linkLimits.characters ? { problem: "too-large" } : { fragment };
}

/** Text after the run, such as the end of a sentence, is ignored. */
export function decodeLink(fragment: string): { run: SharedRun } | { problem: LinkProblem } {
  const code = /^[\w-]*/.exec(fragment.slice(linkPrefix.length))![0];
  if (linkPrefix.length + code.length > linkLimits.characters) return { problem: "too-large" };
  const version = code.charAt(0);
  // The padding restores the underscores that Markdown may have cut from a link of version 0.4.
  const base64 = code.slice(1).padEnd(Math.ceil((code.length - 1) / 4) * 4, "_");
  if (version !== format) return { problem: /[2-9]/.test(version) ? "newer" : "damaged" };
  let data: unknown;
  try {
    const packed = strToU8(atob(base64.replaceAll("-", "+").replaceAll("_", "/")), true);
    // A fixed buffer cuts off what would inflate beyond the limit.
    const bytes = inflateSync(packed, { out: new Uint8Array(linkLimits.bytes + 1) });
    if (bytes.length > linkLimits.bytes) return { problem: "too-large" };
    data = JSON.parse(strFromU8(bytes));
  } catch {
    return { problem: "damaged" };
  }
  const run = schema.safeParse(data).data;
  if (!run) return { problem: "damaged" };
  const { inputs, end } = run.recording;
  if (inputs.some(({ at }, i) => at > (inputs[i + 1]?.at ?? end))) return { problem: "damaged" };
  const problem = checkLimits(run);
  return problem ? { problem } : { run };
}
