import { text as readAll } from "node:stream/consumers";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { Mail } from "@/lib/auth/send-mail";
import { exportAccount } from "@/lib/progress/export";
import { randomFrom, stream } from "@/lib/sim/random/streams";
import { onEachDatabase, onSqlite } from "@/tests/helpers/databases";
import { wait } from "@/tests/helpers/wait";
import { closeAccount } from "../members/delete-account";
import { chooseMail } from "../members/mail-choice";
import type { Scope } from "../model/access";
import { getAgenda, loadOpenLabWork } from "../reports/agenda";
import { findClassOfAttempt } from "../reports/attempts";
import { listCommonFailures } from "../reports/common-failures";
import { loadLabNotes, loadLabThreads } from "../reports/lab-help";
import { listNotes } from "../reports/notes";
import { getQuestion, listPassedSince, listWaitingQuestions } from "../reports/questions";
import { mailUnread } from "../reports/unread-mail";
import { getGradebook } from "../scoring/gradebook";
import { attempt, catalogOf, enroll, hireAssistant, lab, newClass } from "../testing";
import { examOf, sit } from "../testing/exams";
import { mission, runOf, save } from "../testing/missions";
import { problemSetOf } from "../testing/problem-sets";
import { startMission } from "../work/missions";
import { actions } from ".";

beforeEach(() => void vi.useFakeTimers({ toFake: ["Date"], now: Date.parse("2027-04-01T01:00Z") }));
afterEach(() => void vi.useRealTimers());

const refused = (request: Promise<unknown>, code: string) =>
  expect(request).rejects.toMatchObject({ code });
const now = () => new Date().toISOString();
const files = { "queue.ts": "// mine" };

async function ask(student: Scope, text: string, test = "one.a", fingerprint = "7") {
  wait(1);
  return (await actions.ask(student, { lab: "queue", files, text, test, fingerprint })).id;
}

const queueOf = async (staff: Scope) => listWaitingQuestions(staff, await getGradebook(staff));
const workOf = (student: Scope) => loadOpenLabWork(student, student.viewer, ["queue"]);
const threadsOf = async (student: Scope) =>
  loadLabThreads(student, student.viewer, await workOf(student), "queue");
const notesOf = async (student: Scope) =>
  (await loadLabNotes(student, student.viewer, await workOf(student))).map(({ text }) => text);
const unreadOf = async (who: Scope) => (await getAgenda(who, who.viewer)).unread;

async function setUp(db: Scope["db"]) {
  const teacher = await newClass(db);
  await actions.assign(teacher, { item: "lab:queue" });
  return { teacher, ada: await enroll(teacher), bob: await enroll(teacher) };
}

onEachDatabase("help in a class", (databases) => {
  it("lets one of two staff members claim a question, and groups those about one failure", async () => {
    const { teacher, ada, bob } = await setUp(await databases.fresh());
    const assistant = await hireAssistant(teacher);
    const first = await ask(ada, "first");
    await ask(bob, "other way", "one.a", "8");
    const last = await ask(bob, "same way");
    const texts = async () =>
      (await queueOf(teacher)).map((alike) => alike.map((thread) => thread.last.text));
    expect(await texts()).toEqual([["first", "same way"], ["other way"]]);

    const claims = await Promise.allSettled(
      [teacher, assistant].map((who) =>
        actions.claim(who, { commentIds: [first], change: "claim" }),
      ),
    );
    expect(claims.map(({ status }) => status).sort()).toEqual(["fulfilled", "rejected"]);

    const answer = { commentIds: [first, last], text: "Use `shift`.", asNote: "on" };
    await actions.claim(teacher, { commentIds: [first], change: "take-over" });
    await refused(actions["answer-together"](assistant, answer), "question-taken");
    await actions["answer-together"](teacher, answer);
    await refused(
      actions.claim(assistant, { commentIds: [last], change: "claim" }),
      "question-taken",
    );
    expect(await texts()).toEqual([["other way"]]);
    expect(await notesOf(await enroll(teacher))).toEqual([answer.text]);
    expect(await unreadOf(ada)).toMatchObject([{ text: answer.text }]);
    expect(await teacher.db.submission.count()).toBe(0);
  });

  it("exports a student's questions, and deletes them with the account", async () => {
    const { teacher, ada } = await setUp(await databases.fresh());
    const { db } = teacher;
    const assistant = await hireAssistant(teacher);
    await actions.reply(teacher, { commentId: await ask(ada, "Why?"), text: "Because." });
    await actions["add-note"](assistant, { item: "lab:queue", text: "Stays" });
    const exported = await readAll(exportAccount(db, ada.viewer));
    expect(JSON.parse(exported)).toMatchObject({
      helpRequests: [{ files: JSON.stringify(files) }],
    });

    for (const { viewer } of [ada, assistant]) await closeAccount(teacher, viewer, viewer.id);
    expect([await db.helpRequest.count(), await db.lineComment.count()]).toEqual([0, 0]);
    expect(await listNotes(teacher)).toMatchObject([{ text: "Stays", author: null }]);
  });

  it("mails each person about unread messages at most once an hour, unless they decline", async () => {
    const { teacher, ada } = await setUp(await databases.fresh());
    const assistant = await hireAssistant(teacher);
    await chooseMail(teacher.db, assistant.viewer, false);
    const mails: Mail[] = [];
    async function mailAfter(minutes: number): Promise<string[]> {
      wait(minutes);
      const addresses: string[] = [];
      const mailer = {
        origin: "https://learn.example",
        send: async (address: string, mail: Mail) =>
          void (addresses.push(address), mails.push(mail)),
      };
      await Promise.all([1, 2].map(() => mailUnread(teacher, mailer, Date.now())));
      return addresses;
    }

    const commentId = await ask(ada, "Secret question");
    expect(await mailAfter(1)).toEqual([]);
    expect(await mailAfter(5)).toEqual([teacher.viewer.email]);
    await actions.reply(assistant, { commentId, text: "Secret reply" });
    await ask(ada, "Another");
    expect(await mailAfter(10)).toEqual([ada.viewer.email]);
    wait(50);
    const broken = {
      origin: "https://learn.example",
      send: () => Promise.reject(new Error("down")),
    };
    await expect(mailUnread(teacher, broken, Date.now())).rejects.toThrow("down");
    expect(await mailAfter(1)).toEqual([]);
    expect(await mailAfter(60)).toEqual([teacher.viewer.email]);
    expect(await mailAfter(120)).toEqual([]);
    expect(mails[1]!.text).toContain(
      `https://learn.example/en/classes/${teacher.classId}/questions/`,
    );
    expect(JSON.stringify(mails)).not.toContain("Secret");
  });
});

const databases = onSqlite();

it("refuses a question that is empty, too large, too frequent, or about other work", async () => {
  const { teacher, ada, bob } = await setUp(await databases.fresh());
  const question = { lab: "queue", files, text: "Why?" };
  await refused(actions.ask(ada, { ...question, text: " \u200b" }), "comment-invalid");
  await refused(actions.ask(ada, { ...question, text: "x".repeat(4001) }), "comment-invalid");
  await refused(
    actions.ask(ada, { ...question, files: { "a.ts": "x".repeat(200_001) } }),
    "too-large",
  );
  await refused(actions.ask(ada, { ...question, lab: "other" }), "not-found");
  expect(await teacher.db.helpRequest.count()).toBe(0);

  for (let count = 0; count < 30; count++) await actions.ask(ada, question);
  await expect(actions.ask(ada, question)).rejects.toMatchObject({ status: 429 });
  const { id } = await teacher.db.helpRequest.findFirstOrThrow();
  await refused(getQuestion(bob, id), "not-found");
});

it("sends a mission's recording, and a problem set's question", async () => {
  const { teacher, ada } = await setUp(await databases.fresh());
  const { id } = await actions.assign(teacher, { item: `mission:${mission.id}` });
  const question = { missionAssignmentId: id, text: "Mission" };
  await refused(actions.ask(ada, question), "question-without-run");
  await save(ada, runOf((await startMission(ada, mission)).seed, ["look"]));
  await actions.ask(ada, question);
  wait(1);
  const { examId, taskIds } = await problemSetOf(teacher);
  await sit(ada, examId);
  for (const taskId of taskIds) {
    wait(1);
    await actions.comment(ada, { examId, memberId: ada.memberId, taskId, text: "Set" });
  }

  expect((await queueOf(teacher)).flat()).toMatchObject([
    { last: { runId: expect.any(String) } },
    { last: { examId, task: { position: 0 } } },
    { last: { examId, task: { position: 1 } } },
  ]);
});

it("keeps a follow-up and its code waiting if it arrived while the reply was written", async () => {
  const { teacher, ada } = await setUp(await databases.fresh());
  const commentId = await ask(ada, "Why?");
  wait(1);
  await actions.reply(ada, { commentId, text: "And this?", files: { "queue.ts": "// new" } });
  wait(1);
  await actions.reply(teacher, { commentId, text: "Because." });
  expect(await queueOf(teacher)).toMatchObject([[{ waiting: [{ text: "And this?" }] }]]);
  const { id } = await teacher.db.helpRequest.findFirstOrThrow();
  expect(await getQuestion(teacher, id)).toMatchObject({
    files: { "queue.ts": "// new" },
    fingerprint: "",
  });
});

it("lets a student neither ask nor read during their exam", async () => {
  const { teacher, ada, bob } = await setUp(await databases.fresh());
  const commentId = await ask(ada, "Why?");
  await actions.reply(teacher, { commentId, text: "Because." });
  await actions["add-note"](teacher, { item: "lab:queue", text: "Note" });
  const read = async () =>
    [await threadsOf(ada), await notesOf(ada), await unreadOf(ada)].map(({ length }) => length);
  await sit(ada, (await examOf(teacher)).examId);

  expect(await read()).toEqual([0, 0, 0]);
  await refused(ask(ada, "Task 2?"), "withheld");
  await refused(actions.reply(ada, { commentId, text: "Task 2?" }), "withheld");
  await ask(bob, "I have not started");
  wait(24 * 60);
  expect(await read()).toEqual([1, 1, 1]);
});

it("copies notes to a new term, and holds one back when its test changes", async () => {
  const { teacher, ada } = await setUp(await databases.fresh());
  const { examId } = await problemSetOf(teacher);
  const { item } = await teacher.db.assignment.findFirstOrThrow({ where: { examId } });
  const withDigests = (scope: Scope, a: string): Scope => ({
    ...scope,
    catalog: catalogOf({ ...lab, version: a }),
    loadTestDigests: async () =>
      new Map([
        ["one.a", a],
        ["one.b", "same"],
      ]),
  });
  const ids: string[] = [];
  for (const test of ["one.a", "one.b", "one.hidden"]) {
    wait(1);
    ids.push(
      (await actions["add-note"](withDigests(teacher, "1"), { lab: "queue", test, text: test })).id,
    );
  }
  await actions["add-note"](teacher, { item, text: "Set" });
  await refused(
    actions["add-note"](teacher, { lab: "other", test: "one.a", text: "?" }),
    "not-found",
  );

  expect(await notesOf(withDigests(ada, "1"))).toEqual(["one.a", "one.b", "one.hidden"]);
  expect(await notesOf(withDigests(ada, "2"))).toEqual(["one.b"]);
  await actions["update-note"](withDigests(teacher, "2"), { noteId: ids[0], text: "Reviewed" });
  expect(await notesOf(withDigests(ada, "2"))).toEqual(["Reviewed", "one.b"]);

  const { id: classId } = await actions.copy(teacher, { name: "Spring", firstDue: "2027-09-01" });
  const copied = await listNotes(withDigests({ ...teacher, classId }, "2"));
  const newSet = await teacher.db.assignment.findFirstOrThrow({
    where: { classId, kind: "problem-set" },
  });
  expect(copied.map(({ isOutdated }) => isOutdated)).toEqual([true, false, false, false]);
  expect(copied.find(({ text }) => text === "Set")?.item).toBe(newSet.item);
});

it("says who has passed the test since they asked, and counts the week's failures", async () => {
  const { teacher, ada, bob } = await setUp(await databases.fresh());
  const cy = await enroll(teacher);
  await attempt(cy, now(), { "one.b": "earlier" });
  for (const student of [ada, bob, cy]) await ask(student, "Why?");
  wait(1);
  const attemptId = await attempt(ada, now(), { "one.b": "later" });
  await attempt(bob, now(), { "one.a": "still" });

  const book = await getGradebook(teacher);
  const passed = await listPassedSince(teacher, book, (await queueOf(teacher)).flat());
  expect(passed.map(({ last }) => last.memberId)).toEqual([ada.memberId]);
  expect(await listCommonFailures(teacher, book, 0)).toMatchObject([
    { test: "one.a", students: 3 },
    { test: "one.b", students: 2 },
  ]);
  expect(await listCommonFailures(teacher, book, Date.now() + 1)).toEqual([]);

  const classOf = (who: Scope) => findClassOfAttempt(who, who.viewer, attemptId);
  const { classId } = teacher;
  expect(await Promise.all([ada, teacher, bob].map(classOf))).toEqual([
    classId,
    classId,
    undefined,
  ]);
});

it.each([1, 2])(
  "keeps the queue, the claims and the unread messages right in random week %i",
  async (seed) => {
    const { teacher, ada, bob } = await setUp(await databases.fresh());
    const staff = [teacher, await hireAssistant(teacher)];
    const random = randomFrom(() => stream(seed, "help"));
    const threads: {
      student: Scope;
      last: string;
      waiting: string[];
      claim?: string | undefined;
      unread: number;
    }[] = [];

    for (let step = 0; step < 50; step++) {
      wait(1);
      const thread = threads.length > 0 && random.pick(threads);
      const helper = random.pick(staff);
      const move = random.pick(["ask", "add", "answer", "claim", "close", "settle"] as const);
      if (!thread || move === "ask") {
        const student = random.pick([ada, bob]);
        const last = await ask(student, "Why?", "", "");
        threads.push({ student, last, waiting: [last], unread: 0 });
      } else if (move === "add") {
        thread.last = (
          await actions.reply(thread.student, { commentId: thread.last, text: "And?" })
        ).id;
        Object.assign(thread, { waiting: [...thread.waiting, thread.last], unread: 0 });
      } else if (move === "answer") {
        thread.last = (await actions.reply(helper, { commentId: thread.last, text: "So." })).id;
        Object.assign(thread, { waiting: [], claim: undefined, unread: thread.unread + 1 });
      } else if (move !== "claim") {
        await actions.close(move === "close" ? helper : thread.student, {
          commentIds: [thread.last],
        });
        Object.assign(thread, {
          waiting: [],
          claim: undefined,
          unread: move === "close" ? thread.unread : 0,
        });
      } else if (thread.waiting.length > 0) {
        const claiming = actions.claim(helper, { commentIds: thread.waiting, change: "claim" });
        thread.claim ??= helper.viewer.id;
        await (thread.claim === helper.viewer.id ? claiming : refused(claiming, "question-taken"));
      }

      const queue = (await queueOf(teacher)).flat();
      const open = threads.filter(({ waiting }) => waiting.length > 0);
      expect(new Map(queue.map(({ last, claimedBy }) => [last.id, claimedBy?.id]))).toEqual(
        new Map(open.map(({ last, claim }) => [last, claim])),
      );
      const since = queue.map(({ waiting }) => Number(waiting[0]!.createdAt));
      expect(since).toEqual(since.toSorted((a, b) => a - b));
      expect(await unreadOf(helper)).toHaveLength(open.flatMap(({ waiting }) => waiting).length);
      const forAda = threads.reduce(
        (sum, { student, unread }) => sum + (student === ada ? unread : 0),
        0,
      );
      expect(await unreadOf(ada)).toHaveLength(forAda);
    }
  },
);
