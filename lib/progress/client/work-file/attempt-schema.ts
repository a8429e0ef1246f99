/** An attempt at a mission in a work file, and the parts that other entries share with it. */
import * as z from "zod/mini";
import { mostBranches, type SavedAttempt } from "@/lib/contract/saved-attempt";

export const id = z.string().check(z.regex(/^[\w./:-]{1,100}$/));
/** In ms since the epoch. A clock that runs ahead must not win every later comparison. */
export const time = z.pipe(
  z.int().check(z.nonnegative()),
  z.transform((ms) => Math.min(ms, Date.now())),
);

export const texts = z.record(z.string(), z.string());
const strings = z.readonly(z.array(z.string()));
const lineup = z.looseObject({ own: strings, mistakes: strings });
export const at = z.number().check(z.nonnegative());
/** The page reads these fields. Any others only reach the sandbox, which replays the recording. */
export const recording = z.looseObject({
  seed: z.int(),
  locale: z.enum(["en", "zh"]),
  lineup,
  inputs: z.array(
    z.discriminatedUnion("type", [
      z.looseObject({ type: z.literal("run"), lines: strings, isFast: z.boolean(), at }),
      z.looseObject({ type: z.literal("aside"), line: z.string(), at }),
      z.looseObject({ type: z.literal("interrupt"), at }),
      z.looseObject({ type: z.literal("save"), files: texts, removed: z.optional(strings), at }),
      z.looseObject({ type: z.literal("edit"), text: z.optional(z.string()), at }),
      z.looseObject({ type: z.literal("switch"), lineup, at }),
      z.looseObject({ type: z.literal("diagnose"), cause: z.string(), line: z.string(), at }),
    ]),
  ),
  end: at,
});
const branch = z.object({
  number: z.int(),
  from: at,
  without: z.optional(z.string()),
  recording,
  sources: texts,
});
export const attemptSchema: z.ZodMiniType<SavedAttempt> = z.object({
  mission: id,
  key: id,
  playedAt: time,
  isFinished: z.boolean(),
  recording,
  sources: texts,
  notes: z.object({
    hints: z.int().check(z.nonnegative()),
    drafts: z.record(id, texts),
    branches: z.optional(z.array(branch).check(z.maxLength(mostBranches))),
    nodes: z.optional(z.int().check(z.minimum(1), z.maximum(1_000))),
    lastChange: z.optional(z.int().check(z.nonnegative())),
  }),
});
