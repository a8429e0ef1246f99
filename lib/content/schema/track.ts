import * as z from "zod";
import { endingChapterIds, endingChapters, finaleIds } from "@/lib/contract/finale";
import { builtInTracks } from "./built-in";
import { requiredUnlessBuiltIn } from "./entry";
import { id, text, words } from "./text";

const stepFields = {
  lesson: id.optional().describe("The id of a lesson to read."),
  lab: id.optional().describe("The id of a lab to solve."),
  stages: z
    .array(words)
    .min(1)
    .optional()
    .describe(
      "With `lab`: the ids of any stages that can be done without the others, each with the stages that were split from it. Without it, the step is the whole lab.",
    ),
  mission: id.optional().describe("The id of a mission to complete."),
};

const trackStepFields = z.strictObject({
  ...stepFields,
  "break-it": id
    .optional()
    .describe('The id of a lab whose exercise "Break it" to solve. It follows the lab\'s step.'),
});

export type StepEntry = z.output<typeof trackStepFields>;

const hasOneKind = (step: StepEntry): boolean =>
  [step.lesson, step.lab, step.mission, step["break-it"]].filter(Boolean).length === 1;
const hasLabForStages = ({ lab, stages }: StepEntry): boolean => Boolean(lab) || !stages;
const stagesNeedLab = "only a step with `lab` can have `stages`";

const trackStep = trackStepFields
  .refine(hasOneKind, "a step needs exactly one of `lesson`, `lab`, `mission` and `break-it`")
  .refine(hasLabForStages, stagesNeedLab);

const pathStep = z
  .strictObject(stepFields)
  .refine(hasOneKind, "a step needs exactly one of `lesson`, `lab` and `mission`")
  .refine(hasLabForStages, stagesNeedLab);

const endingEntry = z
  .strictObject({
    mission: id.optional().describe("The id of the final incident. It is the track's last step."),
    demonstration: id
      .optional()
      .describe(
        "The id of a built-in lab on the track, whose code is shown at work in the cluster.",
      ),
    finale: z.enum(finaleIds).optional().describe("A run of the student's code from several labs."),
    chapter: z
      .enum(endingChapterIds)
      .optional()
      .describe("With `finale`: the track ends with only this chapter."),
  })
  .refine(
    ({ mission, demonstration, finale }) =>
      [mission, demonstration, finale].filter(Boolean).length === 1,
    "an ending needs exactly one of `mission`, `demonstration` and `finale`",
  )
  .refine(({ finale, chapter }) => !chapter || endingChapters[chapter].finale === finale, {
    path: ["chapter"],
    message:
      "a chapter needs the `finale` that has it, as in `{ finale: components, chapter: etcd }`",
  });

export type EndingEntry = z.output<typeof endingEntry>;

export const trackEntry = z
  .strictObject({
    id: id.describe(
      "The permanent id. The track's URL (`/en/tracks/<id>`) depends on it. Only a built-in track may omit the other fields.",
    ),
    title: text.optional().describe("The goal, as a visitor would choose it on the course page."),
    audience: text
      .optional()
      .describe("Who the track is for and what they get, in one or two sentences."),
    steps: z
      .array(trackStep)
      .min(1)
      .optional()
      .describe("Lessons, labs, missions and exercises in the order of study."),
    ending: endingEntry
      .optional()
      .describe("How the track ends: one of `mission`, `demonstration` and `finale`."),
    finale: z
      .boolean()
      .optional()
      .describe("`true` is short for `ending: { finale: components }`."),
  })
  .refine(({ ending, finale }) => !ending || !finale, {
    path: ["finale"],
    message: "a track has one ending. Remove `finale` or `ending`",
  })
  .superRefine(requiredUnlessBuiltIn("track", builtInTracks, ["title", "audience", "steps"]));

export const formerTrackEntry = z.strictObject({
  id: id.describe("The id of the track."),
  steps: z.array(trackStep).min(1).describe("The steps that the track had."),
});

export const pathEntry = z.strictObject({
  start: z.array(pathStep).optional().describe("The first steps, exactly in this order."),
  order: z
    .array(
      pathStep.refine(
        ({ lab }) => !lab,
        "a lab follows its lesson, so `order` lists only lessons and missions",
      ),
    )
    .optional()
    .describe(
      "Lessons and missions. The rest of the course follows in this order, each lesson with its labs and unlisted missions.",
    ),
});
