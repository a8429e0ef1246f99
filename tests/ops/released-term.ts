/** Checks a class in the middle of its term. The fixtures have had one since 1.3.0. */
import { expect } from "vitest";
import { GET as progressRoute } from "@/app/api/progress/route";
import { GET as submissionRoute } from "@/app/api/submissions/[id]/route";
import { GET as submissionsRoute } from "@/app/api/submissions/route";
import { type Viewer, viewerOf } from "@/lib/auth/viewer";
import { listCourseProblems } from "@/lib/classes/course/problems";
import { recordPublished } from "@/lib/classes/course/published";
import { listChanges } from "@/lib/classes/history/list";
import type { Scope } from "@/lib/classes/model/access";
import { createCatalog } from "@/lib/classes/model/catalog";
import { csvWriters } from "@/lib/classes/reports/csv";
import { getGradebook } from "@/lib/classes/scoring/gradebook";
import { examContent } from "@/lib/classes/testing/exams";
import type { EvidenceByLab } from "@/lib/contract/evidence";
import type { StageRecord } from "@/lib/progress/stage-records";
import { readManifest } from "@/scripts/shared/built-labs";
import { callRoute } from "../helpers/routes";
import { type Reported, withTodaysFiles } from "./released-report";
import { asJson, totalsOf } from "./released-site";

/** The API's responses to one student. */
interface Answers {
  /** Each of `stages` is a pass in a browser, which today's response has as evidence. */
  readonly progress: { readonly stages?: readonly StageRecord[] };
  readonly submissions: object;
  /** By the submission's id. */
  readonly details: Readonly<Record<string, object>>;
}

export interface ReportedWithAnswers extends Reported {
  readonly history: readonly object[];
  /** By e-mail address. */
  readonly answers: Readonly<Record<string, Answers>>;
}

export async function findUser({ db }: Scope, email: string): Promise<Viewer> {
  return viewerOf(await db.user.findUniqueOrThrow({ where: { email } }));
}

export async function expectAnswers(
  teacher: Scope,
  { answers, history }: ReportedWithAnswers,
): Promise<void> {
  expect(asJson(await listChanges(teacher))).toMatchObject(history);

  const { db } = teacher;
  for (const [email, { progress, submissions, details }] of Object.entries(answers)) {
    const viewer = await findUser(teacher, email);
    const { stages = [], ...others } = progress;
    const today = (await callRoute(db, progressRoute, { viewer })).body as {
      evidence: EvidenceByLab;
    };
    expect(today).toMatchObject(others);
    for (const { lab, stage, doneAt } of stages) {
      expect(today.evidence[lab]).toContainEqual(
        expect.objectContaining({ stage, source: "browser", result: "passed", at: doneAt }),
      );
    }
    expect((await callRoute(db, submissionsRoute, { viewer })).body).toMatchObject(submissions);
    for (const [id, detail] of Object.entries(details)) {
      const { body } = await callRoute(db, submissionRoute, { viewer, params: { id } });
      expect(body).toMatchObject(detail);
    }
  }
}

/** Publishes today's labs to the class, and returns the scope that has them. */
export async function expectSameAfterUpgrade(teacher: Scope, reported: Reported): Promise<Scope> {
  const lessons = reported.lessons.map((lesson) => ({
    ...lesson,
    labs: lesson.labs.map(({ id, breakIt }) => ({
      ...readManifest(id)!,
      ...(breakIt && { breakIt }),
    })),
  }));
  const upgraded = { examContent, ...teacher, catalog: createCatalog(lessons) };
  await recordPublished(upgraded);
  // An earlier step may have built the transcripts without any lab, so they have no failures. Those
  // that the release wrote stay, because only they have its flags for the reference.
  const hasFlags = reported.gradebook.rows.some(({ results }) =>
    results.some((result) => result?.mostlyReference),
  );
  if (!hasFlags) await teacher.db.transcript.deleteMany();

  const book = await getGradebook(upgraded);
  expect(totalsOf(book)).toEqual(totalsOf(reported.during.gradebook));
  for (const [format, write] of Object.entries(csvWriters))
    expect(write(book, book.rows, "en")).toBe(withTodaysFiles(reported.during).csv[format]);

  // The instructor may be offered a re-grade, but no assignment has lost its stages.
  const problems = await listCourseProblems(upgraded);
  expect(problems.filter(({ kind }) => kind !== "tests")).toEqual([]);
  return upgraded;
}
