import { isValidElement, type ReactNode } from "react";
import { expect, it, vi } from "vitest";
import ClassPage from "@/app/[locale]/classes/[id]/page";
import ProgressPage from "@/app/[locale]/progress/page";
import { GET as goals } from "@/app/api/goals/[lab]/route";
import { GET as nextSteps } from "@/app/api/next-steps/[lab]/route";
import type { Viewer } from "@/lib/auth/viewer";
import { actions } from "@/lib/classes/actions";
import { enroll, newClass, reportWith } from "@/lib/classes/testing";
import { examOf, inMinutes } from "@/lib/classes/testing/exams";
import { secrets } from "@/lib/config";
import type { ReferencePolicy } from "@/lib/config/references";
import type { Classwork } from "@/lib/contract/classwork";
import type { LabManifest } from "@/lib/contract/lab";
import type { Database } from "@/lib/db";
import type * as Adapter from "@/lib/db/adapter";
import { claimSubmission } from "@/lib/progress/claim";
import { recordGrade } from "@/lib/progress/record";
import { submit } from "@/lib/progress/submissions";
import { getCatalog } from "@/lib/site/catalog";
import type { Handler } from "@/lib/site/json-route";
import { allLabs } from "@/lib/site/labs";
import { onEachDatabase } from "@/tests/helpers/databases";
import { callRoute } from "@/tests/helpers/routes";
import { GET as agenda } from "./agenda/route";
import { GET as labAssignments } from "./labs/[lab]/route";
import { GET as next } from "./next/route";

const site = vi.hoisted(() => ({
  policy: "always" as ReferencePolicy,
  viewer: null as Viewer | null,
  queries: 0,
}));

vi.stubEnv("NODE_ENV", "production");
vi.stubEnv("NEXTAUTH_SECRET", "a secret that is only for tests, 1");
vi.stubEnv("GRADE_SECRET", "a secret that is only for tests, 2");

vi.mock("@/lib/content/reference-policy", () => ({ chooseReferencePolicy: () => site.policy }));
vi.mock("@/lib/auth/current-viewer", async (original) => ({
  ...(await original<object>()),
  getViewer: async () => site.viewer,
}));
// Prisma's client and the raw SQL both read through this method.
vi.mock("@/lib/db/adapter", async (original) => {
  const adapter = await original<typeof Adapter>();
  const connect: typeof adapter.connect = async (target, use) => {
    const connection = await adapter.connect(target, use);
    const send = connection.queryRaw.bind(connection);
    connection.queryRaw = (query) => {
      site.queries++;
      return send(query);
    };
    return connection;
  };
  return { ...adapter, connect };
});

/** Runs a page's asynchronous components, which are the only ones that can query. */
async function render(node: ReactNode): Promise<void> {
  if (Array.isArray(node)) for (const child of node) await render(child);
  if (!isValidElement<{ children?: ReactNode }>(node)) return;

  const { type, props } = node;
  const isAsync = typeof type === "function" && type.constructor.name === "AsyncFunction";
  await render(isAsync ? await (type as (props: object) => ReactNode)(props) : props.children);
}

async function submitAndGrade(
  db: Database,
  viewer: Viewer,
  lab: LabManifest,
  verdict: "passed" | "failed",
): Promise<void> {
  await submit(db, viewer, lab, { files: lab.starter });
  const job = (await claimSubmission(db, "test/1/a/0", 60_000))!;
  const failing = verdict === "failed" ? { [lab.tests.at(-1)!.id]: "wrong" } : {};
  await recordGrade(db, secrets().grade, job, reportWith(failing, job, lab.tests));
}

/** A class that withholds so many labs, and a student who has failed half and passed a quarter of them. */
async function enrollInTerm(db: Database, labCount: number) {
  const catalog = await getCatalog();
  const teacher = { ...(await newClass(db)), catalog, gradeKey: secrets().grade };
  const student = await enroll(teacher);

  const hasExercise = ({ id }: LabManifest): number => Number(!!catalog.labs.get(id)?.breakIt);
  const exercisesFirst = (await allLabs()).toSorted((a, b) => hasExercise(b) - hasExercise(a));
  const labs = exercisesFirst.slice(0, labCount);
  expect(labs).toHaveLength(labCount);

  const assignmentIds: string[] = [];
  for (const [index, lab] of labs.entries()) {
    const item = index % 3 === 2 ? `stage:${lab.id}:${lab.groups[0]!.id}` : `lab:${lab.id}`;
    const terms = { item, due: inMinutes(600), withholdReference: true };
    assignmentIds.push((await actions.assign(teacher, terms)).id);
    if (index % 4 < 3)
      await submitAndGrade(db, student.viewer, lab, index % 2 ? "passed" : "failed");
  }
  const labIds = labs.map(({ id }) => id);
  return { db, teacher, student, labIds, lab: labIds[0]!, assignmentId: assignmentIds[0]! };
}

type Term = Awaited<ReturnType<typeof enrollInTerm>>;

async function ask({ db, student, lab }: Term, route: Handler): Promise<Record<string, unknown>> {
  const { status, body } = await callRoute(db, route, { viewer: student.viewer, params: { lab } });
  expect(status).toBe(200);
  return body;
}

/** The number of queries of each of the student's requests, once the grade cache is up to date. */
async function countQueries(term: Term): Promise<Record<string, number>> {
  site.viewer = term.student.viewer;
  const params = Promise.resolve({ locale: "en", id: term.student.classId });
  const requests = {
    next: () => ask(term, next),
    nextSteps: () => ask(term, nextSteps),
    agenda: () => ask(term, agenda),
    labAssignments: () => ask(term, labAssignments),
    goals: () => ask(term, goals),
    progressPage: async () => render(await ProgressPage({ params })),
    classPage: async () => render(await ClassPage({ params, searchParams: Promise.resolve({}) })),
  };

  const counts: Record<string, number> = {};
  for (const [name, request] of Object.entries(requests)) {
    await request();
    site.queries = 0;
    await request();
    counts[name] = site.queries;
  }
  return counts;
}

onEachDatabase("a student's request", (databases) => {
  it("makes as many queries with 40 assigned labs as with 4, under each policy", async () => {
    site.policy = "always";
    const db = await databases.fresh();
    const short = await enrollInTerm(db, 4);
    const long = await enrollInTerm(db, 40);
    // A lab that only another class withholds takes more queries, so both students must have one.
    const other = (await allLabs()).find(({ id }) => !long.labIds.includes(id))!;
    await actions.assign(
      { ...(await newClass(db)), catalog: await getCatalog() },
      { item: `lab:${other.id}`, due: inMinutes(600), withholdReference: true },
    );

    for (const policy of ["always", "after-pass", "never"] as const) {
      site.policy = policy;
      const counts = await countQueries(short);
      expect(Math.min(...Object.values(counts))).toBeGreaterThan(0);
      expect(await countQueries(long), policy).toEqual(counts);
      // The course has many more labs than this, and each of them could be withheld.
      expect(counts["next"], policy).toBeLessThan(30);
    }
  });

  it("follows a release, an exam's start and a removal at once", async () => {
    site.policy = "always";
    const term = await enrollInTerm(await databases.fresh(), 1);
    const { teacher, student, lab, assignmentId } = term;
    const load = async () => (await ask(term, next))["classwork"] as Classwork;
    const withhold = (withholdReference: boolean) =>
      actions["update-assignment"](teacher, { assignmentId, withholdReference });
    await student.db.submission.deleteMany();

    await withhold(false);
    expect((await load()).locked).toEqual([]);
    await withhold(true);
    expect((await load()).locked).toContain(`break-it:${lab}`);

    const { examId } = await examOf(teacher, {
      tasks: [{ kind: "question", points: 6, pool: ["remainder"] }],
    });
    expect((await load()).work[0]).toMatchObject({ id: examId, isDue: true });

    await actions["remove-member"](teacher, { memberId: student.memberId });
    expect(await load()).toBeNull();
  });
});
