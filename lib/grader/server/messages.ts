import * as z from "zod";
import {
  languageHintKinds,
  languageHintLimits,
  primerSections,
  type LanguageHint,
} from "../../contract/language-hint";
import type { SourceFiles, Stop } from "../../contract/report";
import type { Suite } from "./suite";

/** A request from the parent to a child. A child handles one at a time. */
export interface GradeOrder {
  readonly id: number;
  readonly suite: Omit<Suite, "tests">;
  readonly files: SourceFiles;
  readonly seed: number;
  readonly only?: readonly string[] | undefined;
  readonly loadsLazily?: boolean;
  readonly revealHidden?: boolean;
  readonly verbose?: boolean | undefined;
  /** Runs this counted bundle on V8, in place of the suite's bundle in QuickJS. */
  readonly v8?: { readonly bundle: string } | undefined;
}

export interface GradeEnd {
  readonly stop?: Stop;
  readonly compileStop?: Stop;
  readonly fuel: number;
  readonly habits?: readonly LanguageHint[];
}

const position = z.strictObject({
  file: z.string().max(200),
  line: z.int().min(1),
  column: z.int().min(1),
});

const hints = z
  .array(
    z.strictObject({
      kind: z.enum(languageHintKinds),
      at: position,
      found: z.string().max(languageHintLimits.quoted),
      write: z.string().max(languageHintLimits.quoted),
      why: z.strictObject({ en: z.string().max(500), zh: z.string().max(500) }),
      section: z.enum(primerSections),
      thrownAtLine: z.int().min(1).optional(),
      missingNames: z
        .array(z.string().max(languageHintLimits.quoted))
        .max(languageHintLimits.count)
        .optional(),
      isCause: z.literal(true).optional(),
    }),
  )
  .max(languageHintLimits.count);

const stop = z.strictObject({
  code: z.enum([
    "compile-error",
    "load-error",
    "too-slow",
    "out-of-memory",
    "too-much-output",
    "tampered",
    "infrastructure",
  ]),
  message: z.string().max(4_000).optional(),
  explanation: z.strictObject({ en: z.string().max(2_000), zh: z.string().max(2_000) }).optional(),
  at: position.optional(),
  habits: hints.optional(),
});

/**
 * The messages that a child may send. It runs hostile code, so any other message is treated as a
 * sign that the process is compromised.
 */
export const childMessage = z.discriminatedUnion("type", [
  z.strictObject({ type: z.literal("ready") }),
  z.strictObject({
    type: z.literal("events"),
    id: z.int(),
    /** The harness's events, each with its time since the grade began, in ms. */
    pumps: z.array(z.tuple([z.string().max(8_000_000), z.number().min(0)])),
  }),
  z.strictObject({
    type: z.literal("end"),
    id: z.int(),
    stop: stop.optional(),
    compileStop: stop.optional(),
    fuel: z.int().min(0),
    habits: hints.optional(),
  }),
]);

export type ChildMessage = z.infer<typeof childMessage>;
