import * as z from "zod";
import { placeKinds, tones } from "@/lib/contract/scene-script";
import { toText } from "@/lib/contract/text";
import { mustBeText } from "@/lib/yaml/field-messages";
import { text, words } from "./text";

export const sceneLimits = { steps: 24, runs: 12, items: 16, columns: 5 } as const;

/** A name or a short phrase. Unlike a caption, it is shown exactly as written. */
const label = z
  .union(
    [
      z.string(),
      z.number().transform(String),
      z.strictObject({ en: z.string().optional(), zh: z.string().optional() }),
    ],
    { error: ({ input }) => mustBeText(input) },
  )
  .transform(toText);

const placeId = z.string().regex(/^[A-Za-z][\w-]*$/);
const tone = z.enum(tones).optional();

const link = z
  .string()
  .regex(/^\S+ +[>-] +\S+$/, 'must be written as "a > b" or "a - b"')
  .transform((written) => {
    const [from = "", sign, to = ""] = written.split(/ +/);
    return { from, to, arrow: sign === ">" };
  });

const grid = z.array(words.transform((row) => row.split(/\s+/))).min(1);
const optionValue = z.union([z.string(), z.number(), z.boolean()]);

const option = z.preprocess(
  (written) => (typeof written === "object" ? written : { value: written, label: String(written) }),
  z.strictObject({ value: optionValue, label }),
);

const item = z.preprocess(
  (written) => (typeof written === "object" ? written : { label: written }),
  z.strictObject({
    label,
    id: z.coerce.string().optional(),
    tone,
    from: z.string().optional(),
    value: z.number().min(0).optional(),
  }),
);

const items = z.array(item).max(sceneLimits.items);
const fullState = z.strictObject({
  items: items.default([]),
  note: label.optional(),
  tone,
  meter: z.number().min(0).max(1).optional(),
});
const state = z.union(
  [items.transform((list): z.output<typeof fullState> => ({ items: list })), fullState],
  { error: "must be a list of items, such as [a, b], or a mapping with items, note, tone, meter" },
);

const message = z.strictObject({
  from: z.string(),
  to: z.string(),
  label,
  tone,
  lost: z.boolean().optional(),
});

/** One step, from a call of `show` or from YAML. */
export const stepSchema = z.strictObject({
  say: text.transform(toText),
  places: z.record(z.string(), state).default({}),
  send: z.array(message).optional(),
  cut: z.array(link).optional(),
  time: z.number().min(0).optional(),
});

/** The parts of a scene that are the same in every step. */
export const settingSchema = z.strictObject({
  layout: grid,
  phone: grid.optional(),
  places: z.record(
    placeId,
    z.strictObject({
      kind: z.enum(placeKinds),
      label,
      slots: z.int().min(1).max(sceneLimits.items).optional(),
    }),
  ),
  links: z.array(link).default([]),
  controls: z
    .record(z.string(), z.strictObject({ label, options: z.array(option).min(2).max(5) }))
    .refine((controls) => Object.keys(controls).length <= 2, "can have at most 2 controls")
    .default({}),
});

/** A scene that is written in a lesson's text. A step with `when` is shown only for those options. */
export const writtenSceneSchema = settingSchema.extend({
  steps: z.array(stepSchema.extend({ when: z.record(z.string(), optionValue).default({}) })),
});

export type SceneSetting = z.output<typeof settingSchema>;
export type SceneStep = z.output<typeof stepSchema>;
