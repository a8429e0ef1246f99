/** No secret of a course reaches anybody before its time, through any route, file or command. */
import { execSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { type APIRequestContext, expect, test } from "@playwright/test";
import { missionPartNames } from "@/cluster/ui/common/mission-data";
import { studentPackageName } from "@/lib/config/student-package";
import type { ExamPaper } from "@/lib/contract/exam";
import { writeFileAtomic } from "@/lib/files";
import { findPublished, releasesIn } from "@/scripts/launcher/site-folder.mjs";
import { freePort } from "@/scripts/shared/free-port";
import { createAccount, post, submit } from "./helpers/api";
import { createClassroom, inMinutes } from "./helpers/classroom";
import { startCommand, stopCommands } from "./helpers/command";
import { crawl, listFiles, listRoutes } from "./helpers/crawl";
import { findMarker } from "./helpers/find-marker";
import {
  draftFile,
  firstSolution,
  markedCourse,
  markers,
  type Secret,
  writeDraft,
} from "./helpers/marked-course";

// The tests share one course, and its build.
test.describe.configure({ mode: "default" });

const labs = ["first", "second", "third"];
const missions = ["homework", "examined"];
const secrets = Object.keys(markers) as Secret[];
const tomorrow = 24 * 60;

let scratch: string;
let course: string;
test.beforeAll(() => {
  scratch = mkdtempSync(path.join(tmpdir(), "reconcile secrets "));
  course = path.join(scratch, "course");
  for (const [file, text] of Object.entries(markedCourse))
    writeFileAtomic(path.join(course, file), text);
});
test.afterAll(() => {
  stopCommands();
  rmSync(scratch, { recursive: true, force: true, maxRetries: 10 });
});

const runCommand = (args: string[], env = {}) =>
  startCommand(path.resolve("scripts/reconcile.mjs"), args, course, { COURSE_DIR: course, ...env });

/** The places in which each secret was found. A secret that was found nowhere has no entry. */
function locate(find: (marker: string) => string[]): Partial<Record<Secret, string[]>> {
  const found = secrets.map((secret) => [secret, find(markers[secret])] as const);
  return Object.fromEntries(found.filter(([, places]) => places.length > 0));
}

const locateInFolder = (folder: string) => locate((marker) => findMarker(folder, marker));

const locateInResponses = (responses: ReadonlyMap<string, string>) =>
  locate((marker) => [...responses].flatMap(([url, text]) => (text.includes(marker) ? url : [])));

const onlyThese = (expected: readonly Secret[]) =>
  Object.fromEntries(expected.map((secret) => [secret, expect.any(Array)]));

interface Person {
  readonly name: string;
  readonly client: APIRequestContext;
}

/** Runs the students' commands as this person, and returns the folder with all labs. */
async function getLabs({ name, client }: Person, site: string): Promise<string> {
  const folder = path.join(scratch, name);
  mkdirSync(folder, { recursive: true });
  const program = path.join(scratch, "node_modules/reconcile/scripts/reconcile.mjs");
  const env = { XDG_CONFIG_HOME: folder, APPDATA: folder, XDG_CACHE_HOME: folder };
  const { token } =
    name === "guest"
      ? { token: "" }
      : await post<{ token: string }>(client, "/api/account/token", {});

  await startCommand(program, ["login", site], folder, env, `${token}\n`).ends(0, "");
  for (const lab of labs) await startCommand(program, ["get", lab], folder, env).ends(0, lab);
  return folder;
}

test("a static export has no secret", async () => {
  await runCommand(["export"]).ends(0, "Exported");

  // The debrief of a public mission is withheld only by a class, and an export has none.
  expect(locateInFolder(path.join(course, "out"))).toEqual(onlyThese(["debrief"]));
});

test("a site sends each secret only when its time has come", async ({ playwright }) => {
  // It fetches the whole site ten times.
  test.slow();
  const PORT = await freePort();
  const baseURL = `http://localhost:${PORT}`;
  const settings = {
    PORT,
    DATA_DIR: path.join(scratch, "data"),
    WEB_PROCESSES: "1",
    GRADER_SIZE: "1",
  };
  const printed = await runCommand(["start"], settings).prints("is ready");
  const connect = async (name: string): Promise<Person> => ({
    name,
    client: await playwright.request.newContext({ baseURL }),
  });
  const instructor = await connect("instructor");
  const guest = await connect("guest");
  const outsider = await connect("outsider");
  const student = await connect("student");

  await createAccount(instructor.client, { adminToken: /token:\s+(\S+)/.exec(printed)?.[1] });
  const { id: user } = await createAccount(outsider.client);
  const classroom = await createClassroom(instructor.client);
  await classroom.enroll(student.client, "Ada");

  const commands = await guest.client.get(`/${studentPackageName}`);
  writeFileAtomic(path.join(scratch, studentPackageName), await commands.body());
  execSync(`npm install ./${studentPackageName} --offline --no-audit --prefix .`, { cwd: scratch });

  const items = ["lab:first", "mission:homework"];
  const assignments: string[] = [];
  for (const item of items) {
    const terms = { item, points: 10, due: inMinutes(tomorrow) };
    assignments.push((await classroom.act<{ id: string }>("assign", terms)).id);
  }
  // Another student's question has code that must not reach anybody but the staff.
  const asker = await connect("asker");
  await classroom.enroll(asker.client, "Kim");
  const question = { lab: "first", files: firstSolution, text: markers.solution };
  await post(asker.client, `/api${classroom.path}/ask`, question);
  await post(student.client, `/api${classroom.path}/ask`, {
    ...question,
    files: { "half.ts": "" },
    text: "Why?",
  });
  const queue = await (await instructor.client.get(`/en${classroom.path}/help`)).text();
  const questions = [...new Set(queue.match(/(?<=\/questions\/)\w+/g))];
  expect(questions).toHaveLength(2);

  const exam = {
    title: "Midterm",
    timeLimit: 30,
    tasks: [
      { kind: "question", points: 10, pool: ["counting/secret"] },
      { kind: "mission", points: 10, pool: ["examined"] },
    ],
  };
  const times = [{ opens: inMinutes(tomorrow) }];
  const { id: examId } = await classroom.act<{ id: string }>("save-exam", { ...exam, times });
  const examRoute = `/api${classroom.path}/exams/${examId}`;

  const values = {
    locale: ["en", "zh"],
    classes: [path.posix.basename(classroom.path)],
    labs,
    lab: labs,
    missions,
    lesson: ["counting", "later"],
    exam: [examId],
    assignment: assignments,
    users: [user],
    questions: ["counting.json", "later.json", ...questions],
    file: [...missionPartNames, "own", "bundle"].map((name) => `${name}.json`),
    task: ["none"],
    nextauth: ["session"],
    missing: ["none"],
    ...Object.fromEntries(
      ["member", "attempt", "submissions", "action", "track", "run"].map((key) => [key, ["none"]]),
    ),
  };

  const release = findPublished(releasesIn(course))!;
  const files = [
    ...listFiles(path.join(release, "public"), ""),
    ...listFiles(".next/static", "/_next/static"),
  ];

  async function expectSecrets(person: Person, expected: readonly Secret[]): Promise<void> {
    const responses = await crawl(baseURL, person.client, listRoutes(values), files);
    expect.soft(locateInResponses(responses), person.name).toEqual(onlyThese(expected));

    const inFolders = expected.filter((secret) => secret === "borrowed");
    const found = locateInFolder(await getLabs(person, baseURL));
    expect.soft(found, `get as ${person.name}`).toEqual(onlyThese(inFolders));
  }

  await test.step("the files, which are the same for everybody", async () => {
    const responses = await crawl(baseURL, guest.client, files, listRoutes(values));

    expect([...responses.keys()].filter((url) => url.includes("/labs/third/"))).not.toEqual([]);
    expect.soft(locateInResponses(responses)).toEqual({});
    expect.soft(locateInFolder(path.join(scratch, "node_modules"))).toEqual({});
    // No time comes for this one, so only the server's own files show that it is searched for rightly.
    expect(findMarker(path.join(release, "build/labs"), markers.hiddenCase)).not.toEqual([]);
  });

  await test.step("before the due dates and the exam", async () => {
    for (const person of [guest, outsider, student]) await expectSecrets(person, []);
  });

  await test.step("after the due dates and the exam", async () => {
    for (const assignmentId of assignments)
      await classroom.act("update-assignment", { assignmentId, points: 10, due: inMinutes(-60) });

    const opens = inMinutes(-60);
    await classroom.act("save-exam", {
      ...exam,
      examId,
      times: [{ opens, closes: inMinutes(60) }],
    });
    const paper = await post<ExamPaper>(student.client, examRoute, {});
    expect(locateInResponses(new Map([[examRoute, JSON.stringify(paper)]]))).toEqual(
      onlyThese(["question"]),
    );
    values.task = paper.tasks.map(({ id }) => id);
    const data = { sittingId: paper.standing.sittingId, handIn: true };
    await expect(await student.client.put(examRoute, { data })).toBeOK();
    await classroom.act("save-exam", {
      ...exam,
      examId,
      times: [{ opens, closes: inMinutes(-1) }],
    });

    for (const person of [guest, outsider, student]) await expectSecrets(person, []);
  });

  await test.step("a pass opens the solution to its owner", async () => {
    const classmate = await connect("classmate");
    await classroom.enroll(classmate.client, "Lin");
    const own = Object.entries(firstSolution).map(([file, text]) => [
      file,
      text.replaceAll(/zqx\w+/g, "own"),
    ]);
    expect(await submit(classmate.client, Object.fromEntries(own), "first")).toBe("passed");

    await expectSecrets(classmate, ["solution", "borrowed"]);
  });

  await test.step("after the instructor has released all, and published the draft", async () => {
    await classroom.act("release", { items });
    await classroom.act("exam-solutions", { examId, solutions: "after-close" });
    writeFileAtomic(path.join(course, draftFile), writeDraft(false));
    await runCommand(["update"], settings).ends(0, "");

    await expectSecrets(
      student,
      secrets.filter((secret) => secret !== "hiddenCase"),
    );
    // No class withholds the mission any longer, but the lab is the author's own.
    for (const person of [guest, outsider]) await expectSecrets(person, ["debrief", "draft"]);
  });
});
