/** A student asks about the work that they are doing, without submitting it. */
import * as z from "zod";
import { countAttempt } from "@/lib/auth/rate-limit";
import { Problem } from "@/lib/i18n/problem";
import { checkFiles, filesSchema, packFiles } from "@/lib/progress/files";
import { isStaff, type Membership, requireMember, type Scope } from "../model/access";
import { loadOpenLabWork } from "../reports/agenda";
import { cleanText, requireWriter } from "./comments";
import { fingerprintSchema } from "./notes";

const id = z.string().max(200);
const text = z.string().trim();

const labQuestionSchema = z.object({
  lab: id,
  text,
  files: filesSchema,
  test: id.default(""),
  fingerprint: fingerprintSchema,
  seed: z.int32().default(1),
});
type LabQuestion = z.infer<typeof labQuestionSchema>;

export const askSchema = z.union([labQuestionSchema, z.object({ missionAssignmentId: id, text })]);

/** Each question stores its files. */
const questionLimit = { name: "class-question", attempts: 30, windowMs: 60 * 60_000 };

export async function ask(scope: Scope, input: z.infer<typeof askSchema>): Promise<{ id: string }> {
  if (isStaff(await requireMember(scope))) throw new Problem("forbidden");
  const me = await requireWriter(scope);
  const comment = { memberId: me.id, authorId: scope.viewer.id, text: cleanText(input.text) };
  if ("missionAssignmentId" in input) {
    const runId = await requireLatestRun(scope, me, input.missionAssignmentId);
    return scope.db.lineComment.create({ data: { ...comment, runId }, select: { id: true } });
  }

  const request = await describeRun(scope, input);
  await countAttempt(scope.db, questionLimit, scope.viewer.id);
  const { comments } = await scope.db.helpRequest.create({
    data: { ...request, comments: { create: comment } },
    select: { comments: { select: { id: true } } },
  });
  return comments[0]!;
}

/** The attempt at a mission that the student has played last. Their page saves it as they go. */
async function requireLatestRun(
  { db }: Scope,
  me: Membership,
  assignmentId: string,
): Promise<string> {
  const run = await db.missionRun.findFirst({
    where: { draw: { assignmentId, memberId: me.id, assignment: { kind: "mission" } } },
    orderBy: { receivedAt: "desc" },
    select: { id: true },
  });
  if (!run) throw new Problem("question-without-run");
  return run.id;
}

/** The class must have assigned the lab to the student. */
async function describeRun(scope: Scope, input: LabQuestion) {
  const { classId, viewer, catalog } = scope;
  const lab = catalog.labs.get(input.lab);
  const work = await loadOpenLabWork(scope, viewer, [input.lab]);
  if (!lab || !work.some((each) => each.class.id === classId)) throw new Problem("not-found");
  checkFiles(input.files);
  // A page that was opened before the lab changed may name a test that is gone.
  const isKnown = lab.tests.some((test) => test.id === input.test);
  const failure = isKnown ? { test: input.test, fingerprint: input.fingerprint } : {};
  const files = packFiles(input.files);
  return { classId, userId: viewer.id, lab: lab.id, seed: input.seed, files, ...failure };
}
