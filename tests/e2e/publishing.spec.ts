/**
 * An author writes a lesson, previews it, publishes it, edits it and withdraws it. Each build costs
 * many seconds, so it is one journey for a checkout and one for a course.
 */
import { readdirSync, renameSync, rmSync, statSync } from "node:fs";
import path from "node:path";
import { expect, test } from "@playwright/test";
import { freePort } from "@/scripts/shared/free-port";
import { createAccount, submit } from "./helpers/api";
import { createClassroom } from "./helpers/classroom";
import { stopCommands } from "./helpers/command";
import { findMarker } from "./helpers/find-marker";
import { written } from "./helpers/placeholders";
import { preferPlainEditor } from "./helpers/plain-editor";
import {
  Author,
  lab,
  lesson,
  lessonFolder,
  mainFile,
  marker,
  mission,
  solutionFiles,
} from "./publishing/author";
import { commandUses } from "./publishing/command-uses";
import { expectMistakesShown } from "./publishing/preview-mistakes";

const pages = [`/en/learn/${lesson}`, `/en/labs/${lab}`, `/en/missions/${mission}`];

const newSentence = "A sentence that is not published.";
/** A new requirement, which the published solution does not meet. */
const newTest = `\nit("drops an empty key", () => expect(unique([""])).toEqual([]));\n`;

/** Identifies each file of a folder, so that a write through a hard link shows too. */
function listVersions(folder: string): string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.join(entry.parentPath, entry.name))
    .map((file) => `${file} ${statSync(file).mtimeMs}`);
}

test.afterEach(stopCommands);

for (const kind of ["checkout", "course"] as const) {
  test(`in a ${kind}, students get only what update has published`, async ({
    page,
    playwright,
  }) => {
    test.skip(Boolean(process.env.E2E_BASE_URL), "It needs a checkout.");
    test.setTimeout(4 * test.info().timeout);
    const author = new Author(kind, await freePort());
    const previewPort = await freePort();
    const connect = (port: number) =>
      playwright.request.newContext({ baseURL: `http://localhost:${port}` });
    const previewer = await connect(previewPort);
    const student = await connect(author.port);
    const instructor = await connect(author.port);
    const listStatuses = (client = student) =>
      Promise.all(pages.map(async (url) => (await client.get(url)).status()));
    const readLesson = async (client = student) => (await client.get(pages[0]!)).text();

    await author.writeLesson();
    author.setDraft(true);
    const solution = Object.fromEntries(
      solutionFiles.map((name) => [name, author.read(`labs/${lab}/solution/${name}`)]),
    );

    const preview = author.run(`dev --content --port ${previewPort}`);
    await test.step("the preview shows a draft", async () => {
      await preview.prints("The preview is ready");
      await page.goto(`http://localhost:${previewPort}/en/course`);
      await page
        .getByRole("link", { name: /Draft: / })
        .first()
        .click();
      await expect(page.getByRole("note").filter({ hasText: "Only the preview" })).toBeVisible();
      await page.goto("about:blank");
    });

    let site = author.run("start");
    await test.step("the site has none of it", async () => {
      const output = await site.prints("Reconcile is ready");
      const adminToken = /one-time token[^]*?\n\s+(\S+)\n/.exec(output)?.[1];
      await createAccount(instructor, { adminToken });

      expect(await listStatuses()).toEqual([404, 404, 404]);
      expect(findMarker(author.release, marker)).toEqual([]);
      expect(await listStatuses(previewer)).toEqual([200, 200, 200]);
    });

    await test.step("update publishes the finished lesson", async () => {
      author.setDraft(false);
      await author.run("update").ends(0, "These lessons become public");

      expect(await listStatuses()).toEqual([200, 200, 200]);
      expect(findMarker(author.release, marker)).not.toEqual([]);
    });

    const { release } = author;
    const published = listVersions(release);
    const { email } = await createAccount(await connect(author.port));

    await test.step("the preview follows edits, and has no access to the site's data", async () => {
      await preferPlainEditor(page);
      await expectMistakesShown(author, page, `http://localhost:${previewPort}`);
      await page.close();

      author.append(`${lessonFolder}/en.mdx`, `\n${newSentence}\n`);
      await expect.poll(() => readLesson(previewer)).toContain(newSentence);
      const { email: previewersEmail } = await createAccount(previewer);
      expect(await author.run("admin users").ends(0, email)).not.toContain(previewersEmail);
      await preview.stop();
      expect(listVersions(release)).toEqual(published);
    });

    await test.step("no other command changes the release", async () => {
      author.edit(`labs/${lab}/solution/${mainFile}`, (text) =>
        text.replace("(keys)", "(keys.filter(Boolean))"),
      );
      author.append(`labs/${lab}/1-basics.test.ts`, newTest);
      author.append("notes.md", "# Notes\n\nSome notes.\n");

      for (const [line, inCourse, inCheckout = inCourse] of Object.values(commandUses)) {
        await test.step(line, async () => {
          await author.run(line).ends(kind === "course" ? inCourse : inCheckout, "");
          expect(listVersions(release)).toEqual(published);
        });
      }
      author.fillPlaceholders();
    });

    const classroom = await createClassroom(instructor);
    await classroom.enroll(student, "Ada");
    await classroom.act("assign", { item: `lab:${lab}`, points: 37 });

    await test.step("a restart needs no file that git, npm or an editor could change", async () => {
      await site.stop();
      const names = ["content", "labs", "lib", "build", "public", ".next", "node_modules"];
      const places = names.map((name) => path.join(author.checkout, name));
      for (const place of places) renameSync(place, `${place}.away`);

      site = author.run("start");
      expect(await site.prints("Reconcile is ready")).toContain("The folder differs");
      expect(await readLesson()).toContain(written);
      expect(await readLesson()).not.toContain(newSentence);
      expect(await submit(student, solution, lab)).toBe("passed");
      await author.run("admin users").ends(0, email);
      for (const place of places) renameSync(`${place}.away`, place);
    });

    const save = (revision: number, text: string) =>
      student.put(`/api/drafts/${lab}`, {
        data: { files: { ...solution, [mainFile]: text }, device: "laptop" },
        headers: { "if-match": `"${revision}"` },
      });
    const readScores = async () => {
      const file = await (await instructor.get(`/api${classroom.path}/csv`)).text();
      // The student's requests below change when they were last seen.
      return file.replace(/,\d{4}-\d\d-\d\d \d\d:\d\d,/, ",");
    };
    await expect(await save(0, "// first")).toBeOK();
    const scores = await readScores();
    expect(scores).toContain(",37");

    author.setDraft(true);
    const repairs = [
      `${lessonFolder}/en.mdx`,
      `${lessonFolder}/quiz.yaml`,
      `labs/${lab}/solution/durable-store.ts`,
    ].map((file) => author.edit(file, () => "questions: [<Half {"));

    await test.step("a broken draft is withdrawn, and students keep their work and scores", async () => {
      const output = await author.run("update").ends(0, `Leaving out the drafts: ${lessonFolder}`);
      expect(output).toContain('Class "Fall"');

      expect(await listStatuses()).toEqual([404, 404, 404]);
      expect(findMarker(author.release, marker)).toEqual([]);
      expect(await readScores()).toBe(scores);
      await expect(await save(1, "// from a tab that was still open")).toBeOK();
      await expect(await student.get("/en/progress")).toBeOK();
      await expect(await instructor.get(`/en${classroom.path}`)).toBeOK();
    });

    await test.step("the check reports the broken draft, and an export leaves it out", async () => {
      await author.run(`check ${lesson} --quick`).ends(1, `${lessonFolder}/quiz.yaml`);
      // The whole built-in course would take minutes, and both kinds share the code of the export.
      if (kind === "checkout") return;

      await author.run("check --published --quick").ends(0, " 0 failed");
      await author.run("export").ends(0, "Exported");
      for (const folder of ["out", ".reconcile/site"])
        expect(findMarker(path.join(author.folder, folder), marker)).toEqual([]);
    });

    await test.step("the lesson comes back with its edits, and the students' work", async () => {
      for (const repair of repairs) repair();
      author.setDraft(false);
      await author.run("update").ends(0, "The new version is running");

      expect(await listStatuses()).toEqual([200, 200, 200]);
      expect(await readLesson()).toContain(newSentence);
      expect(await readScores()).toBe(scores);
      expect(await (await student.get(`/api/drafts/${lab}`)).text()).toContain("still open");
      expect(await submit(student, solution, lab)).toBe("failed");
    });

    await site.stop();
    rmSync(author.checkout, { recursive: true });
  });
}
