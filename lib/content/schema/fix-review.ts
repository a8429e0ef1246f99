import * as z from "zod";
import { harmKinds } from "@/lib/contract/fix-review";
import { points } from "./mission-diagnosis";
import { commands, duration, pattern, usedAmount } from "./mission-fields";
import { id, text, words } from "./text";

const fixReviewAllowance = z.strictObject({
  harm: z.enum(harmKinds).describe("A [kind of harm](#harm)."),
  object: pattern
    .optional()
    .describe("A regular expression for the whole name of the object. The default is any."),
  detail: pattern
    .optional()
    .describe("A regular expression for the whole detail. The default is any."),
  causes: z.array(id).min(1).optional().describe("It applies only with one of these causes."),
});

const fixReviewCheck = z.strictObject({
  problem: text.describe("What is wrong with the fix, and why. Shown only if `check` is false."),
  check: words.describe("A CEL expression that must be true before and after tomorrow's steps."),
  always: z
    .boolean()
    .optional()
    .describe("`true`: it must hold from the start, and breaking it can't be undone."),
});

const fixReviewStep = z.strictObject({
  text: text.describe("What the student sees while it runs."),
  run: commands.default([]).describe("Hidden commands. The fix is refused if one fails."),
  mustFail: commands
    .default([])
    .describe("Hidden commands that follow. The fix is refused if one succeeds."),
  cleanUp: commands.default([]).describe("Hidden commands that run afterward in either case."),
});

const workloadNeeds = z.record(
  z.string().regex(/^[a-z]+(\/[^/]+){1,2}$/),
  z.strictObject({ cpu: usedAmount, memory: usedAmount }),
  {
    error: ({ code }) =>
      code === "invalid_key" ? "must name a workload, as in deployment/web" : undefined,
  },
);

const fixReviewFields = z.strictObject({
  edition: z
    .int()
    .min(1)
    .max(3)
    .optional()
    .describe(
      "Each edition looks for [more kinds of harm](#harm). The default is 1, and the latest is 3.",
    ),
  expectedFailures: z
    .array(words)
    .optional()
    .describe("The names of traffic that also fails during a good fix. No command is blamed."),
  allow: z.array(fixReviewAllowance).default([]).describe("The harm that the story allows."),
  needs: workloadNeeds
    .optional()
    .describe(
      "The `cpu` and `memory` that a workload's containers need, if their requests at the start are wrong or missing.",
    ),
  checks: z.array(fixReviewCheck).default([]).describe("Further conditions for a good fix."),
  tomorrow: z
    .array(fixReviewStep)
    .default([])
    .describe("Steps that repeat what failed, such as a release."),
  replacePods: z
    .boolean()
    .default(true)
    .describe("`false` keeps the pods, for a mission about pods without a controller."),
  within: duration
    .default("90s")
    .describe("How long the goals may take to hold again, apart from their `for`."),
  points: points.describe(
    "The weight of an accepted fix in an exam. The default is that of all goals together.",
  ),
});

export const fixReview = fixReviewFields.refine(
  ({ needs, edition = 1 }) => !needs || edition >= 3,
  {
    path: ["needs"],
    message: "has no effect without `edition: 3`",
  },
);
