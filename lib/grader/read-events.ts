import * as z from "zod";
import type { Json } from "@/lib/sim";
import { awaitMistakes, maxMissingAwaits } from "../contract/missing-await";
import { maxLineLength, maxStoryLines } from "../contract/story";
import type { EarlyEvent, GuestEvent } from "./harness/protocol";

/**
 * The schemas and size limits of a sandbox's events. An unknown field is dropped, because students'
 * installed commands run the tests of later releases.
 */
const text = (max: number) => z.string().max(max);
const bilingual = z.object({ en: text(4_000), zh: text(4_000) });
const position = z.object({ file: text(200), line: z.int().min(1), column: z.int().min(1) });
const time = z.number().min(0);

const failure = z.object({
  code: z.enum(["assertion", "threw", "stuck", "violation", "limit", "hidden"]),
  message: bilingual.optional(),
  thrown: text(8_000).optional(),
  expected: text(40_000).optional(),
  actual: text(40_000).optional(),
  at: position.optional(),
  frames: z.array(position).max(10).optional(),
  stack: text(20_000).optional(),
  missingAwaits: z
    .array(z.object({ at: position, mistake: z.enum(awaitMistakes) }))
    .max(maxMissingAwaits)
    .optional(),
});

const trace = z.object({
  seed: z.int(),
  processes: z.array(text(1_000)).max(10_000),
  events: z
    .array(
      z.object({
        id: z.int(),
        time,
        process: text(1_000),
        kind: text(40),
        cause: z.int(),
        // The value comes from JSON.parse, so it is JSON.
        detail: z.custom<Json>(() => true),
      }),
    )
    .max(10_000),
  truncated: z.boolean(),
  endTime: time.optional(),
});

const namedEvent = z.object({
  id: z.int().optional(),
  time,
  process: text(maxLineLength),
  text: z.object({ en: text(maxLineLength), zh: text(maxLineLength) }).optional(),
});

const faultTiming = { at: time, for: time, isUnended: z.boolean().optional() };
const probability = z.number().min(0).max(1).optional();
const delay = z.union([
  time,
  z.object({ kind: z.enum(["uniform", "tail"]), min: time, max: time }),
]);
const processNames = z.array(text(1_000)).max(1_000);

const fault = z.discriminatedUnion("kind", [
  z.object({
    kind: z.enum(["crash", "pause"]),
    ...faultTiming,
    process: text(1_000),
    afterSends: z.int().optional(),
  }),
  z.object({
    kind: z.literal("partition"),
    ...faultTiming,
    from: processNames,
    to: processNames,
    oneWay: z.boolean().optional(),
  }),
  z.object({
    kind: z.literal("network"),
    ...faultTiming,
    from: text(1_000).optional(),
    to: text(1_000).optional(),
    delay: delay.optional(),
    loss: probability,
    duplicate: probability,
    reorder: probability,
  }),
  z.object({
    kind: z.literal("clock"),
    ...faultTiming,
    process: text(1_000),
    skew: z.number().optional(),
    drift: z.number().optional(),
  }),
]);

const describedFault = z.object({
  kind: z.literal("described"),
  at: time,
  text: z.object({ en: text(2_000), zh: text(2_000) }),
});

const schedule = z.object({
  seed: z.int(),
  processes: processNames,
  until: time,
  faults: z.array(fault).max(1_000),
  added: z.array(z.int()).max(100_000).optional(),
  happened: z
    .array(z.union([fault, describedFault]))
    .max(1_000)
    .optional(),
});

const scoreRow = z.object({
  total: z.number(),
  parts: z.array(z.number()).max(10),
  picture: z.custom<Json>(() => true).optional(),
});

const score = z.object({
  measures: z.array(bilingual).max(10),
  own: scoreRow,
  baselines: z
    .array(scoreRow.extend({ name: bilingual }))
    .min(1)
    .max(10),
});

const report = z
  .object({
    id: text(200),
    group: text(200),
    status: z.enum(["passed", "failed", "not-run"]),
    hidden: z.boolean(),
    failure: failure.optional(),
    virtualMs: time,
    logs: z
      .array(
        z.object({
          level: z.enum(["log", "info", "warn", "error"]),
          text: text(4_000),
          virtualMs: time,
        }),
      )
      .max(300),
    seed: z.int().optional(),
    schedule: schedule.optional(),
    trace: trace.optional(),
    traceFocus: z.int().min(0).optional(),
    story: z.array(namedEvent).max(maxStoryLines).optional(),
    traceLines: z
      .array(z.object({ at: position, events: z.array(z.int()).max(10_000) }))
      .max(10_000)
      .optional(),
    score: score.optional(),
    result: z.unknown().optional(),
  })
  .refine((value) => value.score === undefined || value.status === "passed")
  .refine((value) =>
    value.status === "failed"
      ? value.failure !== undefined
      : value.failure === undefined && value.schedule === undefined,
  );

const event = z.discriminatedUnion("type", [
  z.object({ type: z.literal("started"), test: text(200) }),
  z.object({ type: z.literal("finished"), report }),
  z.object({
    type: z.literal("stopped"),
    stop: z.object({
      code: z.enum(["load-error", "out-of-memory", "tampered"]),
      message: text(8_000).optional(),
      explanation: bilingual.optional(),
      at: position.optional(),
    }),
  }),
  z.object({
    type: z.literal("done"),
    traceHash: z.string().regex(/^[0-9a-f]{16}$/),
    virtualMs: time,
  }),
]);

const events = z.array(event).max(2_000);

const earlyEventPump = z.tuple([z.object({ type: z.literal("early"), report })]);

/**
 * Parses the events that one call of the harness's `pump` returned. Returns undefined if they do
 * not match the schema.
 */
export function readEvents(json: string): GuestEvent[] | undefined {
  return read(events, json) as GuestEvent[] | undefined;
}

/** Parses a pump that has a test's early result. {@link readEvents} rejects that event. */
export function readEarlyEvent(json: string): EarlyEvent | undefined {
  return (read(earlyEventPump, json) as [EarlyEvent] | undefined)?.[0];
}

function read(schema: z.ZodType, json: string): unknown {
  try {
    return schema.safeParse(JSON.parse(json)).data;
  } catch {
    return undefined;
  }
}
