import { expect, type Page } from "@playwright/test";
import { en as account } from "@/lib/i18n/messages/account";
import { en as history } from "@/lib/i18n/messages/class-history";
import { en as matches } from "@/lib/i18n/messages/class-matches";
import { en as t } from "@/lib/i18n/messages/classes";
import { createAccount, post } from "./helpers/api";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { confirmDialog, follow, openDialog, press } from "./helpers/controls";
import { test } from "./helpers/fixtures";

const encode = (...lines: string[]): string => Buffer.from(lines.join("\n")).toString("base64");

test("a roster entry goes to the student whom the instructor confirms, and outlives their account", async ({
  page,
  newPage,
  classroom,
}) => {
  const home = `/en${classroom.path}`;
  await classroom.act("import-roster", {
    file: encode("Name,Student ID,Section", "Ada Lin,1,A", "Bo Chen,2,B"),
  });
  const rubric = [{ name: "Score", points: 100 }];
  const column = await classroom.act<{ id: string }>("add-column", { name: "Oral", rubric });
  const scores = { assignmentId: column.id, file: encode("Student ID,Score", "1,37", "2,83") };
  const { digest } = await classroom.act<{ digest: string }>("preview-marks", scores);
  await classroom.act("import-marks", { ...scores, digest });
  const tooLarge = await page.request.post(`/api${classroom.path}/preview-roster`, {
    data: { file: "A".repeat(3_000_000) },
  });
  expect(await tooLarge.json()).toMatchObject({ code: "roster-too-large" });
  await page.goto(`${home}/people`);
  const link = await page.getByText("/classes/join?code=").innerText();

  async function join(name: string, id: string, section: string) {
    const student = await newPage();
    const { email, password } = await createAccount(student.request, { name });
    await student.goto(link);
    await expect(student.getByRole("button", { name: t.join.submit })).toBeEnabled();
    await student.getByLabel(t.person.studentNumber).fill(id);
    await student.getByLabel(t.person.section).selectOption(section);
    await press(student, t.join.submit);
    return { student, email, password };
  }
  async function expectScore(student: Page, score: string): Promise<void> {
    await student.goto(home);
    await expect(student.getByRole("row", { name: /^Oral/ })).toContainText(`${score}/100`);
  }

  const eve = await join("Bo Chen", "2", "B");
  await expect(eve.student).toHaveURL(home);
  await expectScore(eve.student, "–");
  await classroom.act("update", { name: "Fall", timeZone: "UTC", admission: "roster" });
  const ada = await join("Ada Lin", "1", "A");
  const bo = await join("Bo Chen", "2", "B");
  for (const { student } of [ada, bo])
    await expect(student.getByText(t.join.waiting)).toBeVisible();

  await test.step("two claims on one entry stand out, and the others are proposed", async () => {
    await page.goto(home);
    await follow(page, matches.open);
    await expect(page.getByText(matches.contested)).toHaveCount(2);
    await expect(page.getByRole("button", { name: matches.submit(1, 0) })).toBeEnabled();
    await expectAccessibleInBothThemes(page);
    await page.getByRole("combobox", { name: eve.email }).selectOption("Bo Chen · 2 · B");
    await press(page, matches.submit(2, 0));
    await expect(page.getByText(matches.done)).toBeVisible();
    await expectScore(ada.student, "37");
  });

  await test.step("a wrong match is undone from the row of the student who claims it", async () => {
    await follow(page, t.nav.history);
    await expect(page.getByRole("rowheader", { name: history.kinds.match })).toHaveCount(2);
    await expect(page.getByRole("button", { name: `${matches.undo} · Bo Chen` })).toBeVisible();
    await follow(page, t.nav.people);
    const claim = page.getByRole("row", { name: bo.email });
    await expect(claim).toContainText(matches.taken(`Bo Chen (${eve.email})`));
    await claim.getByRole("button", { name: matches.undo }).click();
    await confirmDialog(page, matches.undo);
    await expectScore(eve.student, "–");

    await page.getByRole("combobox", { name: eve.email }).selectOption(matches.remove);
    await page.getByRole("combobox", { name: bo.email }).selectOption("Bo Chen · 2 · B");
    await press(page, matches.submit(1, 1));
    await expect(page.getByText(matches.done)).toBeVisible();
    await expectScore(bo.student, "83");
  });

  await test.step("Settings says what the class keeps, and the class keeps it", async () => {
    const { settings } = account;
    await ada.student.goto("/en/settings");
    await openDialog(ada.student, settings.delete);
    await expect(ada.student.getByRole("dialog")).toContainText("exam questions: Fall");
    await ada.student.getByRole("dialog").getByLabel(settings.currentPassword).fill(ada.password);
    await press(ada.student, settings.deleteConfirm);
    await expect(ada.student.getByText(account.signIn.deleted)).toBeVisible();

    await page.reload();
    await expect(page.getByRole("row", { name: "Ada Lin" })).toContainText(t.people.accountDeleted);
    await page.goto(home);
    await expect(page.getByRole("row", { name: "Ada Lin" })).toContainText("37");
  });
});

test("a name alone is matched only if the instructor chooses that", async ({
  page,
  newPage,
  classroom,
}) => {
  await classroom.act("import-roster", { file: encode("Name", "Ada Lin", "Emil Müller") });
  const people = `/en${classroom.path}/people`;
  await page.goto(people);
  const code = (await page.getByText("/classes/join?code=").innerText()).split("=")[1];
  for (const [accountName, name] of [
    ["Ada Lin", "Ada Lin"],
    ["Bo Yang", "Emil Müller"],
  ]) {
    const { request } = await newPage();
    await createAccount(request, { name: accountName! });
    await post(request, "/api/classes/join", { code, name });
  }

  await page.reload();
  await expect(page.getByText(matches.onlyName)).toHaveCount(2);
  await expect(page.getByRole("button", { name: matches.submit(0, 0) })).toBeDisabled();
  await press(page, matches.chooseByName(1));
  await press(page, matches.submit(1, 0));
  await expect(page.getByRole("row", { name: matches.onlyName })).toContainText(["Bo Yang"]);
});
