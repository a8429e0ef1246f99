import * as z from "zod";
import { clusterAddons, difficulties, missionKinds } from "@/lib/contract/mission";
import { causeDiagnosis, points } from "./mission-diagnosis";
import { amount, commands, duration, pattern, usedAmount } from "./mission-fields";
import { missionPrevention, preventionMeasures } from "./mission-prevention";
import { fixReview } from "./fix-review";
import { id, text, words } from "./text";

const name = z.string().regex(/^[a-z][a-zA-Z0-9]*$/);
const named = <T extends z.ZodType>(value: T) =>
  z.record(name, value, {
    error: ({ code }) =>
      code === "invalid_key" ? "must be named with letters and digits, as in webPort" : undefined,
  });

/** The string comes first, so that 1.30 and 0644 keep their spelling. */
const scalar = z.union([z.string(), z.number()]);
/** A bound may be in quotes, as in "08". */
const bound = z.union([
  z.int(),
  z
    .string()
    .regex(/^[+-]?\d/)
    .transform(Number)
    .pipe(z.int()),
]);
const range = z
  .strictObject({ from: bound, to: bound })
  .refine(({ from, to }) => from <= to, "`from` must not be greater than `to`");
const parameter = z.union([scalar, z.array(scalar).min(1), range], {
  error: "must be a value, a list of values, or a range such as { from: 1, to: 9 }",
});

const missionEvent = z
  .strictObject({
    at: duration.optional().describe("The time since the start of the mission."),
    when: words
      .optional()
      .describe("A CEL expression. The event waits until it is true, and happens once."),
    run: commands.min(1).describe("Hidden commands. They may include `sleep`."),
  })
  .refine(({ at, when }) => at ?? when, "needs `at`, `when` or both");

export const missionTraffic = z
  .strictObject({
    url: words
      .optional()
      .describe("What to request, as for `curl`. A status below 400 is a success."),
    host: words.optional().describe("The request's Host header."),
    from: words
      .optional()
      .describe(
        "A label selector. The request comes from the first running pod that matches, instead of the terminal.",
      ),
    namespace: words
      .optional()
      .describe("The namespace of `from`, and of short names in `url`. The default is `default`."),
    command: words
      .optional()
      .describe("A hidden command to run instead of a request. It succeeds if it has no error."),
    expect: pattern
      .optional()
      .describe("A regular expression that the response or the output must match."),
    within: duration.optional().describe("A command that takes longer has failed."),
    every: duration
      .optional()
      .describe("The pause between two tries: by default 1s for `url`, and 2s for `command`."),
  })
  .refine(({ url, command }) => !url !== !command, "needs either `url` or `command`");

export const missionGoal = z
  .strictObject({
    text: text.describe("What the student sees. Describe the result, not the fix."),
    check: words.optional().describe("A CEL expression that must be true."),
    ran: pattern
      .optional()
      .describe(
        "A regular expression for a command that the student has run since the previous goal. `k` counts as `kubectl`.",
      ),
    output: pattern
      .optional()
      .describe("A regular expression for that command's output, including its errors."),
    for: duration.optional().describe("How long the goal must hold without a break."),
    step: z
      .boolean()
      .optional()
      .describe(
        "`true`: once reached, it stays reached. This is the default in a try-it. A goal with `ran` or `output` is always a step.",
      ),
    points: points.describe(
      "Its weight in [an exam](authoring-missions.md#points-and-the-diagnosis). The default is 1, or 0 if it holds at the start.",
    ),
  })
  .refine(({ check, ran, output }) => check ?? ran ?? output, "needs `check`, `ran` or `output`");

const missionRule = z.strictObject({
  text: text.describe("What the student sees."),
  check: words.describe("A CEL expression that must always be true."),
  grace: duration.optional().describe("How long it may be false before the rule is broken."),
  repairable: z
    .boolean()
    .optional()
    .describe(
      "`true`: breaking it does not end the attempt, but the review objects until it holds again. Set it if a passing violation does no harm.",
    ),
});

const usedTime = z
  .string()
  .regex(/^\d+[sm]$/, "must be a time in seconds or minutes, such as 5s")
  .optional();

const missionUsage = z.strictObject({
  image: words.describe("As in the pod. Without a tag, it matches every tag."),
  env: z
    .record(z.string(), scalar.transform(String))
    .optional()
    .describe("It matches only if the container's variables have these values."),
  memory: usedAmount.describe("The memory after the start."),
  startup: usedTime.describe("The time until it listens. A CPU limit below one core prolongs it."),
  peak: usedAmount.describe("The memory during `startup`."),
  leak: usedAmount.describe("Growth per second."),
  perRequest: usedAmount.describe("Growth per request. Probes don't count."),
  heldFor: usedTime.describe(
    "A request's memory is freed after this time, so the usage follows the load.",
  ),
  maxGrowth: usedAmount.describe("The growth stops at this amount, unless it is 0."),
  cpu: usedAmount.describe("The CPU that it tries to use after the start."),
  log: z
    .array(words)
    .optional()
    .describe("Lines that it logs at its start, unless it runs a script."),
});

const missionCluster = z.strictObject({
  nodes: z.int().min(1).max(6).default(3).describe("They are named `n1`, `n2` and so on."),
  cpu: amount.optional().describe("Of each node. The default is 4."),
  memory: amount.optional().describe("Of each node. The default is 16Gi."),
  addons: z
    .array(z.enum(clusterAddons))
    .default([])
    .describe(
      "`raft`: etcd has three members instead of one. `standby`: the scheduler and the controller manager run twice and elect a leader. `autoscaler`: the cluster autoscaler and its pool `burst`. `coredns`: [CoreDNS pods](cluster-reference.md#dns) answer the lookups of pods.",
    ),
  defaultStorageClass: z
    .boolean()
    .optional()
    .describe("`true` makes `disks` the default StorageClass, as it is outside missions."),
  usage: z
    .array(missionUsage)
    .optional()
    .describe("The [memory and CPU](#memory-and-cpu) that images use."),
  listRate: z
    .int()
    .min(10_000)
    .optional()
    .describe(
      "The bytes of lists that the API server can encode in a second. Other requests wait behind lists, and time out after 7 s. By default, lists take no time.",
    ),
});

const missionWhy = z.strictObject({
  ask: commands
    .min(1)
    .optional()
    .describe("Commands that bring about the symptom. The last one is a `why` about it."),
  reaches: words
    .optional()
    .describe(
      "The cause: `type/name` with the kind as its type and perhaps a field, as in `service/web .spec.selector`, or a part of a command or of a finding.",
    ),
  inconclusive: z
    .boolean()
    .optional()
    .describe(
      "`true` if the cause is inside a program. `why` must then say that it cannot tell, and list the cause among the program's inputs.",
    ),
});

const situation = {
  parameters: named(parameter)
    .default({})
    .describe(
      "Values that the seed picks. See [Parameters](authoring-missions.md#parameters-and-causes).",
    ),
  bug: z
    .string()
    .regex(
      /^[a-z0-9-]+\/[a-z0-9-]+$/,
      "must name a lab and one of its mutants, as in workqueue/lifo",
    )
    .optional()
    .describe(
      "`lab/mutant`: one of the cluster's parts runs this mutant. See [Bugs](authoring-missions.md#a-bug-in-kubernetes-itself).",
    ),
  files: z
    .record(z.string(), z.string())
    .default({})
    .describe("Files that the student gets, by name. The setup can use them too."),
  manifests: words
    .optional()
    .describe("YAML that is applied before `setup`. The student doesn't get it as a file."),
  setup: commands.default([]).describe("Hidden commands that run before the student starts."),
  trigger: commands
    .min(1)
    .optional()
    .describe("Hidden commands that start the incident, after all setup and any prevention."),
  events: z
    .array(missionEvent)
    .default([])
    .describe("Hidden commands that run during the mission, such as faults."),
  solution: commands
    .default([])
    .describe("Commands that diagnose and solve it. A cause's run before the mission's."),
  why: missionWhy
    .optional()
    .describe(
      "Makes the check prove that [`why`](cluster.md#ask-why) leads from the symptom to the cause. A cause's fields replace the mission's.",
    ),
  wrongFixes: z
    .array(z.strictObject({ name: words, run: commands.min(1) }))
    .default([])
    .describe("Each has a `name`, and commands in `run` that must not complete the mission."),
  rightFixes: z
    .array(z.strictObject({ name: words, run: commands.min(1) }))
    .optional()
    .describe("Like `wrongFixes`, but each must complete the mission without the `solution`."),
};

export const missionCause = z.strictObject({
  id: id.describe("Names the cause in the debrief's heading, and in the check's output."),
  ...causeDiagnosis,
  ...situation,
  prevention: preventionMeasures.optional().describe("Follows the mission's own prevention."),
});

/** content/<module>/<lesson>/missions/<id>/mission.yaml */
export const missionSchema = z.strictObject({
  kind: z
    .enum(missionKinds)
    .default("mission")
    .describe("`try-it` for an exercise inside the lesson's text."),
  title: text.describe("Name the symptom, not the cause."),
  summary: text.optional().describe("One sentence for lists and search. A try-it needs none."),
  minutes: z
    .int()
    .min(1)
    .max(60)
    .describe(
      "How long a student who has read the lesson needs. The check warns above 35, or above a rule such as `elapsed <= 240`.",
    ),
  difficulty: z.enum(difficulties).default("easy").describe("The default is `easy`."),
  order: z
    .int()
    .optional()
    .describe("Its position among the lesson's missions. Without it, easier ones come first."),
  examOnly: z
    .boolean()
    .optional()
    .describe(
      "`true` keeps it [for exams](authoring-missions.md#what-a-student-can-read), so that nobody can practice it.",
    ),
  cluster: missionCluster.prefault({}).describe("The cluster's size and add-ons."),
  outage: z
    .strictObject({ company: z.string().min(1), date: z.iso.date(), impact: text })
    .optional()
    .describe(
      "The real outage that it is modeled on: `company`, `date` and `impact`. The home page and the list of missions feature it.",
    ),
  standardFiles: z
    .boolean()
    .default(false)
    .describe("`true` also gives the student the cluster page's files, such as `guestbook.yaml`."),
  ...situation,
  causes: z.array(missionCause).default([]).describe("Alternatives, of which the seed picks one."),
  decoys: z
    .array(text)
    .optional()
    .describe(
      "Labels of plausible causes that no seed has, for [the diagnosis](authoring-missions.md#points-and-the-diagnosis).",
    ),
  causesAtOnce: z.int().min(1).default(1).describe("How many causes the seed picks."),
  settle: duration
    .optional()
    .describe("Time that passes after all setup, so that the symptom shows at the start."),
  traffic: named(missionTraffic)
    .default({})
    .describe("Requests that are sent throughout the mission, by name."),
  goals: z.array(missionGoal).default([]).describe("Reached in order. A try-it may have none."),
  rules: z.array(missionRule).default([]).describe("Breaking one fails the attempt."),
  review: fixReview
    .optional()
    .describe(
      "Turns on [the review of the fix](authoring-missions.md#the-review). `{ edition: 3 }` is enough.",
    ),
  prevention: missionPrevention
    .optional()
    .describe("A change that [makes the trigger harmless](authoring-missions.md#the-prevention)."),
  expectedErrors: z
    .array(pattern)
    .default([])
    .describe(
      "Regular expressions for errors that the solution prints. Any other fails the check.",
    ),
  patience: duration
    .optional()
    .describe(
      "How long the check waits to see whether the mission solves itself. Set it if the cluster might recover late.",
    ),
});

export type MissionFile = z.output<typeof missionSchema>;
