import * as z from "zod";
import { id, text, words } from "./text";

export const trackStep = z
  .strictObject({
    lesson: id.optional().describe("The id of a lesson to read."),
    lab: id.optional().describe("The id of a lab to solve."),
    stages: z
      .array(words)
      .min(1)
      .optional()
      .describe("With `lab`: the ids of the stages to do. Without it, the step is the whole lab."),
    mission: id.optional().describe("The id of a mission to complete."),
  })
  .refine(
    ({ lesson, lab, mission }) => [lesson, lab, mission].filter(Boolean).length === 1,
    "a step needs exactly one of `lesson`, `lab` and `mission`",
  )
  .refine(({ lab, stages }) => lab || !stages, "only a step with `lab` can have `stages`");

export const trackEntry = z.strictObject({
  id: id.describe("The permanent id. The track's URL (`/en/tracks/<id>`) depends on it."),
  title: text.describe("The goal, as a visitor would choose it on the home page."),
  audience: text.describe("Who the track is for and what they get, in one or two sentences."),
  steps: z.array(trackStep).min(1).describe("Lessons, labs and missions in the order of study."),
});

export type TrackEntry = z.output<typeof trackEntry>;
export type StepEntry = z.output<typeof trackStep>;
