import path from "node:path";
import { expect, request } from "@playwright/test";
import definition from "@/labs/workqueue/lab";
import { dayMs, toLocalTime } from "@/lib/classes/basics/time";
import { messages } from "@/lib/i18n/messages";
import { en as help } from "@/lib/i18n/messages/class-help";
import { en as insights } from "@/lib/i18n/messages/class-insights";
import { en as references } from "@/lib/i18n/messages/class-references";
import { en as matches } from "@/lib/i18n/messages/class-matches";
import { en as t, zh } from "@/lib/i18n/messages/classes";
import { en as lti } from "@/lib/i18n/messages/lti";
import { en as roster } from "@/lib/i18n/messages/roster";
import { labSources } from "@/lib/lab-folder/sources";
import { gbk } from "../helpers/gbk";
import { LtiPlatform } from "../helpers/lti-platform";
import { workbook } from "../helpers/workbook";
import { createAccount, post, submit } from "./helpers/api";
import { expectAccessible, expectAccessibleInBothThemes } from "./helpers/axe";
import { exportRows } from "./helpers/classroom";
import { confirmDialog, follow, openDialog, press } from "./helpers/controls";
import { test } from "./helpers/fixtures";
import { giveRole } from "./helpers/shared-admin";

const lab = labSources(path.join(import.meta.dirname, "..", "..", "labs", "workqueue"), definition);
const mutant = lab.mutants.find(({ name }) => name === "no-dedup");
const timezoneId = "Asia/Shanghai";
const inDays = (days: number) => toLocalTime(Date.now() + days * dayMs, timezoneId);

const student = (n: number) => ({
  name: `${"张李王刘陈杨"[n % 6]}${"伟娜芳磊静"[n % 5]}`,
  studentNumber: String(20270100 + n),
});
const students = Array.from({ length: 8 }, (_, n) => student(n));
const sectionOf = (n: number) => (n < 4 ? "一班" : "二班");
/** Section 1 still has time; section 2's due date has passed. */
const [stuck, alsoStuck, passes, late, extended] = [0, 1, 2, 4, 5] as const;
/** The CSV file corrects this student's name. */
const hiddenSheet = {
  name: "roster.xlsx",
  mimeType: "application/octet-stream",
  buffer: workbook([
    { rows: [] },
    {
      name: "Autumn",
      state: "hidden",
      rows: [
        ["Name", "ID"],
        ["Early Bird", { v: "2.02701E7" }],
      ],
    },
  ]),
};
const messyCsv = gbk(
  [
    "2027 年春季 云原生 选课名单;;;",
    "",
    "序号;班级;姓名;学号",
    ...students.map(
      ({ name, studentNumber }, n) =>
        `${n + 1};${sectionOf(n)};${[...name].join("　")};${studentNumber}`,
    ),
    ";;;",
    "9;二班;赵敏;2.02701E+07",
  ].join("\r\n"),
);

test.use({ timezoneId, locale: "en-US" });

test("a class of two sections: the table, the CSV and the LMS agree", async ({
  page,
  newPage,
  baseURL,
}) => {
  const lms = await new LtiPlatform("moodle", baseURL!, async () =>
    (await fetch(`${baseURL}/api/lti/jwks`)).json(),
  ).start();
  const learner = await newPage({ locale: "zh-CN", timezoneId: "UTC" });
  const rowOf = (n: number) => page.getByRole("row").filter({ hasText: student(n).studentNumber });
  try {
    const { id, email } = await createAccount(page.request, { name: "Grace Lin" });
    const teacher = { name: "Grace Lin", email };
    // Only an admin can register an LMS.
    await giveRole(id, "admin");

    const link = await test.step("an instructor makes a class from a messy roster", async () => {
      await page.goto("/en/classes");
      await expect(page.getByLabel(t.settings.timeZone)).toHaveValue(timezoneId);
      await page.getByLabel(t.settings.name).fill("云原生 2027");
      await press(page, t.list.create);
      await expect(page.getByLabel(roster.file)).toBeEnabled();
      await page.getByLabel(roster.file).setInputFiles(hiddenSheet);
      await expect(page.getByText(roster.sheetsLeftOut(["Autumn"]))).toBeVisible();
      await page.getByLabel(roster.hiddenSheet("Autumn")).click();
      await confirmDialog(page, roster.submit(1));
      await expect(rowOf(stuck)).toContainText("Early Bird");
      await page
        .getByLabel(roster.file)
        .setInputFiles({ name: "名单.csv", mimeType: "text/csv", buffer: messyCsv });
      await expect(page.getByText(roster.problems["rounded-number"])).toBeVisible();
      await confirmDialog(page, roster.submit(students.length));
      await expect(rowOf(stuck)).toContainText("张伟");
      return page.getByText("/classes/join?code=").innerText();
    });
    const home = page.url().replace("/people", "");

    await test.step("each section gets its own due date", async () => {
      await follow(page, t.nav.assignments);
      for (const [section, days] of [
        ["一班", 7],
        ["二班", -1.5],
      ] as const) {
        await openDialog(page, t.assignments.add);
        await page.getByLabel(t.assignments.item).selectOption("lab:workqueue");
        await page.getByLabel(t.person.section).selectOption(section);
        await page.getByLabel(t.work.due).fill(inDays(days));
        await page.getByLabel(t.assignments.points).fill("50");
        await expect(page.getByLabel(t.assignments.penalty)).toHaveValue("100");
        await page.getByLabel(t.assignments.penalty).fill("10");
        // Other tests on this server open the reference.
        await page.getByLabel(references.label).selectOption("false");
        await confirmDialog(page, t.assignments.submit);
        await expect(page.getByRole("row", { name: section })).toBeVisible();
      }
    });

    await test.step("the students join; some pass and some get stuck", async () => {
      await createAccount(learner.request, student(stuck));
      await learner.goto(link);
      await expect(learner.getByRole("button", { name: zh.join.submit })).toBeEnabled();
      await learner.getByLabel(zh.person.studentNumber).fill(student(stuck).studentNumber);
      await learner.getByLabel(zh.person.section).selectOption("一班");
      await press(learner, zh.join.submit);
      await expect(learner.getByText(zh.student.same)).toBeVisible();
      for (const [n, person] of students.entries()) {
        const client = n === stuck ? learner.request : await request.newContext();
        if (n !== stuck) await createAccount(client, person);
        await post(client, "/api/classes/join", {
          ...person,
          code: link,
          section: sectionOf(n),
        });
        if (n === passes || n === late || n === extended) await submit(client, lab.solution);
        if (n === stuck || n === alsoStuck) {
          for (const round of [1, 2, 3]) {
            await submit(client, {
              ...lab.starter,
              "queue.ts": `${mutant?.files["queue.ts"]}// try ${round}\n`,
            });
          }
        }
        if (n !== stuck) await client.dispose();
      }
      await page.goto(`${home}/people`);
      await press(page, matches.submit(students.length, 0));
      await expect(page.getByText(matches.done)).toBeVisible();
    });

    await test.step("an extension puts a late student on time", async () => {
      await page.goto(home);
      // The sign marks the submission as a copy of the reference, which it is.
      await expect(rowOf(extended).getByRole("link", { name: t.status.late })).toHaveText("40≈");
      await expectAccessibleInBothThemes(page);
      await follow(page, student(extended).name);
      await openDialog(
        page,
        `${t.student.extend} · ${student(extended).name} · ${definition.title.en}`,
      );
      await page.getByLabel(t.work.due).fill(inDays(2));
      await confirmDialog(page, t.save);
      await expect(
        page.getByRole("cell", { name: `${t.status.done} ${t.work.extended}` }),
      ).toBeVisible();
    });

    await test.step("the mistake is named, and a comment reaches the student", async () => {
      await follow(page, t.nav.help);
      await expect(
        page.getByRole("row").filter({ hasText: String(mutant?.mistake) }),
      ).toContainText(insights.help.students(2));
      await expect(page.getByText(/Running the known wrong solutions/)).toHaveCount(0);
      await page
        .getByRole("group", { name: help.queue.title })
        .getByRole("row", { name: student(stuck).name })
        .getByRole("cell")
        .getByRole("link")
        .click();
      await expect(page.locator('[data-sign="+"]')).toHaveText("+// try 3");
      await expect(page.locator("details[open] .tok-keyword:visible").first()).toBeVisible();
      await page.locator("details[open] .tok-keyword:visible").last().scrollIntoViewIfNeeded();
      await expect(page.getByRole("heading", { name: t.attempt.firstFailure })).toBeInViewport();
      await page.locator("[data-own]").getByRole("button").first().click();
      await page
        .getByRole("textbox", { name: /^Comment on line/ })
        .fill("What if `<item>` is already queued?");
      await press(page, t.attempt.form.send);
      await expect(page.getByRole("note")).toBeVisible();
      await page.getByRole("button", { name: messages.en.workspace.trace.show }).first().click();
      const trace = page.getByRole("group", { name: messages.en.workspace.trace.title });
      await expect(trace.getByRole("figure")).toContainText("dirty");

      await learner.goto("/zh");
      await expect(learner.getByRole("region", { name: zh.agenda.title })).toContainText(
        definition.title.zh,
      );
      await follow(learner, zh.agenda.comment(teacher.name));
      await expect(learner.getByRole("note")).toContainText("What if <item> is already queued?");
      await expect(learner.getByRole("note").locator("code")).toHaveText("<item>");
    });

    await test.step("the class is connected to an LMS", async () => {
      lms.sharesNames = true;
      lms.course.members.push(
        { ...teacher, id: "teacher", role: "teacher" },
        ...students.map(({ studentNumber }) => ({
          id: studentNumber,
          studentNumber,
          role: "student" as const,
        })),
      );
      await page.goto("/en/classes/platforms");
      await press(page, lti.admin.createLink);
      const link = await page.getByLabel(lti.admin.registrationLink).inputValue();
      await page.goto(lms.openRegistration(link).href);
      await press(page, lti.register.submit);
      await expect(page.getByText(lti.register.doneText)).toBeVisible();

      // From a frame, the launch is linked to the account that is signed in.
      await page.goto(`${lms.url}/frame?${lms.login("teacher")}`);
      const [tab] = await Promise.all([
        page.context().waitForEvent("page"),
        page.frameLocator("iframe").getByRole("button", { name: lti.open }).press("Enter"),
      ]);
      await expect(tab).toHaveURL(/classes\/connect/);
      await tab.close();
      await page.goto(`${lms.url}/open?${lms.login("teacher")}`, { waitUntil: "commit" });
      await press(page, lti.connectSubmit);
      await press(page, lti.roster);
      await expect(page.getByText(lti.rosterDone)).toBeVisible();
      await press(page, lti.grades);
      await expect(page.getByText(lti.gradesDone)).toBeVisible();
    });

    await test.step("the table, the CSV and the LMS agree", async () => {
      const scores = {
        [student(passes).studentNumber]: 50,
        [student(late).studentNumber]: 40,
        [student(extended).studentNumber]: 50,
      };
      const totals = Object.fromEntries(
        students.map(({ name, studentNumber }) => [name, String(scores[studentNumber] ?? 0)]),
      );
      // Only section 2 is overdue.
      const zeros = Object.fromEntries(
        students.slice(4).map(({ studentNumber }) => [studentNumber, 0]),
      );
      expect(lms.course.columns.map((column) => column.scores)).toEqual([{ ...zeros, ...scores }]);
      await page.goto(home);
      await expect(rowOf(alsoStuck).getByRole("link", { name: t.work.stuck })).toBeVisible();
      await expect(page.getByRole("rowheader", { name: t.table.filters.invited })).toHaveCount(0);
      const shown = await page
        .locator("tbody tr")
        .evaluateAll((rows) =>
          rows.map((row) =>
            ["th a", "td"].map((cell) => row.querySelector(cell)?.textContent?.split("/")[0]),
          ),
        );
      expect(Object.fromEntries(shown)).toEqual(totals);
      const data = await exportRows(page, "full");
      expect(
        Object.fromEntries(data.map((row) => [row[t.person.name], row[t.table.total]])),
      ).toEqual(totals);
    });

    await test.step("deep links and launches work in the LMS's frame", async () => {
      await page.goto(`${lms.url}/frame?${lms.login("teacher", "deep-link")}`);
      const frame = page.frameLocator("iframe");
      await frame.getByRole("searchbox").fill("workqueue");
      await frame.locator('[value="lesson:workqueue"]').press("Space");
      await frame.locator('[value="lab:workqueue"]').press("Space");
      await expect(frame.getByText(`${lti.picker.selected} 2`)).toBeVisible();
      await frame.getByRole("button", { name: lti.picker.submit }).press("Enter");
      await expect(frame.getByText("Links added: 2")).toBeVisible();
      lms.course.members.push({ id: "new", name: "Alan Kay", role: "student" });
      await learner.goto(`${lms.url}/frame?${lms.login("new", "0")}`);
      const [tab] = await Promise.all([
        learner.context().waitForEvent("page"),
        learner.frameLocator("iframe").getByRole("button", { name: lti.open }).press("Enter"),
      ]);
      await expect(tab).toHaveURL(`${baseURL}/en/learn/workqueue`);
      await expect(tab.getByText("Alan Kay")).toBeVisible();
    });

    await test.step("a student gets in although somebody else has signed up with their address", async () => {
      const { email: taken } = await createAccount((await newPage()).request);
      lms.sharesNames = true;
      lms.course.members.push({ id: "ken", name: "Ken Iverson", email: taken, role: "student" });
      const ken = await newPage();
      await ken.goto(`${lms.url}/open?${lms.login("ken", "0")}`, { waitUntil: "commit" });
      await ken.getByText(lti.disown.title).click();
      // This page has no script that would note its theme.
      for (const colorScheme of ["light", "dark"] as const) {
        await ken.emulateMedia({ colorScheme });
        await expectAccessible(ken);
      }
      await press(ken, lti.disown.submit);
      await expect(ken).toHaveURL(`${baseURL}/en/learn/workqueue`);
      await expect(ken.getByText("Ken Iverson")).toBeVisible();
    });
  } finally {
    lms.close();
  }
});
