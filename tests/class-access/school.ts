/** A class with work of every kind, and a valid request for each of its pages, routes and actions. */
import path from "node:path";
import type { ReactNode } from "react";
import { renderToReadableStream } from "react-dom/server";
import { expect } from "vitest";
import type { Viewer } from "@/lib/auth";
import { actions } from "@/lib/classes/actions";
import type { ClassSite } from "@/lib/classes/model/access";
import { attempt, catalogOf, enroll, hireAssistant, lab, newClass } from "@/lib/classes/testing";
import { examOf, sit } from "@/lib/classes/testing/exams";
import { mission, runOf, save } from "@/lib/classes/testing/missions";
import { startMission } from "@/lib/classes/work/missions";
import type { Database } from "@/lib/db";
import { person } from "@/lib/progress/testing";
import type { Handler } from "@/lib/site/json-route";
import { root } from "@/tests/helpers/databases";
import { concerned, everyone, type Visitor } from "./rules";

export const secret = "Confidential";

/** The test's mocks read the site and the visitor from here. */
export interface Current {
  site: ClassSite;
  viewer: Viewer | null;
}

export async function openSchool(db: Database, current: Current) {
  const teacher = await newClass(db);
  const other = await newClass(db);
  const openProblem = { id: "open", title: lab.title };
  current.site = { ...teacher, catalog: catalogOf({ ...lab, openProblem }) };
  const student = await enroll(teacher, { ...(await person(db)), name: secret });
  const { id: assignmentId } = await actions.assign(teacher, { item: "lab:queue" });
  const { id: otherAssignment } = await actions.assign(other, { item: "lab:queue" });
  const attemptId = await attempt(student, "2020-01-01", {}, { source: `// ${secret}` });
  const comment = { attemptId, file: "queue.ts", line: 1, text: secret };
  const { id: commentId } = await actions.comment(teacher, comment);
  const { memberId, classId } = student;
  const question = { lab: "queue", test: "one.a", files: { "queue.ts": `// ${secret}` } };
  await actions.ask(student, { ...question, text: secret });
  const { id: requestId } = await db.helpRequest.findFirstOrThrow();
  const { id: noteId } = await actions["add-note"](teacher, { ...question, text: "Note" });
  const { id: adjustmentId } = await actions.excuse(teacher, {
    assignmentId,
    memberId,
    reason: secret,
  });
  await actions.assign(teacher, { item: `mission:${mission.id}` });
  const run = runOf((await startMission(student, mission)).seed, [secret]);
  await save(student, run);
  const { id: runId } = await db.missionRun.findFirstOrThrow();
  const exam = await examOf(teacher);
  const paper = await sit(student, exam.examId);
  const { examId: withCode } = await examOf(teacher, { needsRoomCode: true });
  const line = { mission: mission.id, cause: "selector", line: "Selector: app=shop" };
  const acceptedLines = JSON.stringify([{ ...line, shape: line.line }]);
  await db.exam.update({ where: { id: exam.examId }, data: { acceptedLines } });
  const marking = {
    name: "Oral",
    rubric: [{ name: "Explains", points: 5 }],
    assistantsMayMark: true,
    marks: [{ name: "Explains", points: 5, score: 4 }],
  };
  const { id: columnId } = await actions["add-column"](teacher, marking);
  await actions.mark(teacher, { ...marking, assignmentId: columnId, memberId, comment: secret });
  const imported = { assignmentId: columnId, file: btoa("Name,Score\nImported,1") };
  await actions.invite(teacher, { name: "Imported", role: "student" });
  const { digest } = await actions["preview-marks"](teacher, imported);
  await actions["import-marks"](teacher, { ...imported, digest });
  const { id: changeId } = await db.classChange.findFirstOrThrow({
    where: { kind: "import-marks" },
  });
  const left = await enroll(teacher);
  await actions.leave(left, {});
  await db.classMember.update({ where: { id: left.memberId }, data: { isUnconfirmed: true } });
  const viewers = {
    guest: null,
    otherStudent: (await enroll(other)).viewer,
    otherInstructor: other.viewer,
    admin: await person(db, "admin"),
    left: left.viewer,
    classmate: (await enroll(teacher)).viewer,
    student: student.viewer,
    assistant: (await hireAssistant(teacher)).viewer,
    instructor: teacher.viewer,
  };
  const ids = {
    locale: "en",
    id: classId,
    member: memberId,
    attempt: attemptId,
    question: requestId,
    assignment: assignmentId,
    lab: "queue",
    mission: mission.id,
    exam: exam.examId,
    task: exam.taskIds[0],
    action: "constructor",
  };
  /** Valid for every route, so that only access decides. */
  const fields = {
    ...comment,
    ...marking,
    categories: [{ name: "Labs", weight: 100, kinds: ["lab"] }],
    ...run,
    runId,
    minutes: 0,
    examId: exam.examId,
    taskId: exam.taskIds[0],
    sittingId: paper.standing.sittingId,
    dropped: true,
    replaced: true,
    assignmentId,
    memberId,
    commentId,
    noteId,
    commentIds: [commentId],
    isOn: true,
    adjustmentId,
    assignments: [{ item: "lab:other" }],
    assignmentIds: [assignmentId],
    memberIds: [memberId],
    decisions: [{ memberId: left.memberId, entryId: left.memberId }],
    mode: "remove",
    score: 1,
    reason: "Reason",
    classId,
    id: "guess",
    code: "guess",
    ticket: "guess",
    name: "Name",
    timeZone: "UTC",
    role: "student",
    item: "lesson:intro",
    due: "",
    archived: true,
  };

  async function page(name: string, params = {}): Promise<Response> {
    const { default: render } = (await import(
      path.join(root, `app/[locale]/classes${name}/page.tsx`)
    )) as { default: (props: object) => Promise<ReactNode> };
    try {
      const tree = await render({
        params: {
          ...ids,
          ...(name.endsWith("/marks") && { assignment: columnId }),
          ...(name.endsWith("/code") && { exam: withCode }),
          ...params,
        },
        searchParams: { a: attemptId, b: attemptId },
      });
      return new Response(await renderToReadableStream(tree));
    } catch (error) {
      // A student who opens the staff's trial is sent to their own exam.
      const refusal = /;404$|;\/en\/sign-in|\/exams\/\w+;/;
      if (!refusal.test((error as { digest?: string }).digest ?? "")) throw error;
      return new Response(null, { status: 404 });
    }
  }

  async function route(name: string, params = {}, body = {}): Promise<Response> {
    const [method = "", folder = ""] = name.split(" ");
    const request = new Request("https://learn.example/", {
      method,
      headers: { "content-type": "application/json" },
      ...(method !== "GET" && { body: JSON.stringify({ ...fields, ...body }) }),
    });
    const handler = (await handlersOf(folder))[method] as Handler;
    return handler(request, { params: Promise.resolve({ ...ids, ...params }) });
  }

  /** The actions that need other fields than those above. */
  const ownFields: Record<string, object> = {
    ask: { ...question, text: "Why?" },
    "add-note": { ...question, text: "Note" },
    "update-note": { text: "Note" },
    claim: { change: "take-over" },
    "preview-question": { source: "remainder" },
    "save-exam": exam.settings,
    "make-up": { assignmentId: exam.assignmentId, opens: "" },
    "accept-late-work": { assignmentId: exam.assignmentId },
    "task-score": { assignmentId: exam.assignmentId, score: "" },
    "accept-line": line,
    "extra-time": { assignmentId: exam.assignmentId },
    "exam-solutions": { solutions: "withheld" },
    "correct-entry": { source: "outage", correction: "full-credit" },
    "update-column": { assignmentId: columnId, name: marking.name },
    mark: { assignmentId: columnId },
    "preview-marks": { assignmentId: columnId, file: btoa("Ada,1") },
    "import-marks": { assignmentId: columnId, file: btoa("Ada,1"), digest: "" },
    "lms-replace": { courseId: "none", digest: "" },
    "undo-import": { assignmentId: columnId, changeId },
    "undo-match": { memberId: (await enroll(teacher)).memberId },
  };

  const act = (action: string, params = {}, body = {}) =>
    route(
      "POST classes/[id]/[action]",
      { ...params, action },
      action.endsWith("-roster")
        ? { file: btoa("new@example.org") }
        : { ...ownFields[action], ...body },
    );

  /** Lists the visitors who get in. The responses to the others must say nothing about the student. */
  async function admitted(ask: () => Promise<Response>): Promise<Visitor[]> {
    const found: Visitor[] = [];
    for (const visitor of everyone) {
      current.viewer = viewers[visitor];
      const response = await ask();
      const text = await response.text();
      expect([400, 500], text).not.toContain(response.status);
      if (![401, 403, 404].includes(response.status)) found.push(visitor);
      if (!concerned.some((each) => each === visitor)) expect(text).not.toContain(secret);
    }
    return found;
  }

  return { page, route, act, admitted, student, other, otherAssignment, runId, exam, paper };
}

export const handlersOf = (folder: string) =>
  import(path.join(root, "app/api", folder, "route.ts")) as Promise<Record<string, Handler>>;
