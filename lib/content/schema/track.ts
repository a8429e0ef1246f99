import * as z from "zod";
import { builtInTracks } from "../built-in";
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
      "With `lab`: the ids of the stages to do, each with the stages that were split from it. Without it, the step is the whole lab.",
    ),
  mission: id.optional().describe("The id of a mission to complete."),
};

const trackStepFields = z.strictObject({
  ...stepFields,
  "break-it": id
    .optional()
    .describe('The id of a lab whose exercise "Break it" to solve. It follows the lab\'s step.'),
  added: z
    .boolean()
    .optional()
    .describe(
      "`true` marks a step that a track gained after readers could finish it. The track counts as finished without it, and then shows it as new.",
    ),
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
    finale: z
      .boolean()
      .optional()
      .describe(
        "`true` ends the track with the page on which the student's five components run as one cluster. It is not a step.",
      ),
  })
  .superRefine(requiredUnlessBuiltIn("track", builtInTracks, ["title", "audience", "steps"]));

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
