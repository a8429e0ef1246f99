import { expect } from "@playwright/test";
import Papa from "papaparse";
import { en as grades } from "@/lib/i18n/messages/class-grades";
import { en as marking } from "@/lib/i18n/messages/class-marking";
import { en as t } from "@/lib/i18n/messages/classes";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { exportRows } from "./helpers/classroom";
import { confirmDialog, follow, openDialog } from "./helpers/controls";
import { test } from "./helpers/fixtures";

test("a full gradebook with warnings shows students at once, and an exam once", async ({
  page,
  classroom,
}) => {
  for (const [name, section] of Object.entries({ Ada: "A", Bo: "B", Cy: "C" }))
    await classroom.act("invite", { name, section, role: "student" });
  const rubric = [{ name: "Answers", points: 10 }];
  for (let week = 1; week <= 12; week++)
    await classroom.act("add-column", { name: `Week ${week}: a quiz with a long name`, rubric });
  for (const item of ["lesson:workqueue", "lesson:informer"])
    await classroom.act("assign", { item, due: "2020-01-01T00:00" });
  await classroom.act("save-exam", {
    title: "Midterm",
    timeLimit: 60,
    times: ["A", "B"].map((section) => ({ section, opens: "2020-02-01T10:00" })),
    tasks: [{ kind: "question", points: 10, pool: ["next-reconcile"] }],
  });
  await classroom.act("set-categories", {
    categories: [{ name: "Exams", weight: 100, kinds: ["exam"] }],
  });

  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto(`/en${classroom.path}`);
  await expect(page.getByRole("rowheader", { name: "Cy" })).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole("columnheader", { name: "Midterm" })).toHaveCount(1);
  await expect(page.getByRole("columnheader", { name: /total$/i })).toHaveText([
    marking.weights.total,
  ]);
  await expect(page.locator('td[data-status="overdue"]')).toHaveText(["0", "0"]);
  await expect(page.getByRole("link", { name: grades.table.readCount(0, 2) })).toHaveCount(3);
  await expect(page.getByRole("list", { name: grades.table.legend })).toHaveText(
    `0 ${t.status.overdue}`,
  );
  await page.getByText(grades.notices.gaps).click();
  await expectAccessibleInBothThemes(page);
  const [ada] = await exportRows(page, "short");
  expect(ada).toMatchObject({ "Midterm [A] (10)": "0", "Midterm [B] (10)": "" });
  const released = await page.request.get(`/api${classroom.path}/csv?format=short&locale=en`);
  const [headings = ""] = (await released.text()).split("\r\n");
  const [all = []] = Papa.parse<string[]>(headings).data;
  expect(
    all.filter((heading) => !(heading in ada!)),
    "the readings",
  ).toHaveLength(2);

  // Cy has no exam, so only a sort over both sections puts him before Bo.
  await follow(page, "Midterm");
  await expect(page.locator("tbody th a")).toHaveText(["Cy", "Ada", "Bo"]);

  await follow(page, "Ada");
  await expect(page.getByRole("cell", { name: t.status.overdue })).toHaveCount(1);

  await follow(page, t.nav.assignments);
  await openDialog(page, `${t.remove} · Midterm`);
  await confirmDialog(page, t.remove);
  await expect(page.getByRole("row", { name: "Midterm" })).toHaveCount(0);
});

test("forty students fit on one page, with namesakes told apart and only full points in green", async ({
  page,
  classroom,
}) => {
  const encode = (lines: string[]) => Buffer.from(lines.join("\n")).toString("base64");
  const numbers = Array.from({ length: 40 }, (_, n) => 2027000 + n);
  const roster = numbers.map((id, n) => `${n < 2 ? "Ada" : `Student ${n}`},${id}`);
  await classroom.act("import-roster", { file: encode(["Name,Student ID", ...roster]) });
  await classroom.act("assign", { item: "stage:informer:reflector" });
  await classroom.act("assign", { item: "lab:informer:list-watch,events" });
  const rubric = [{ name: "Score", points: 100 }];
  const column = await classroom.act<{ id: string }>("add-column", {
    name: "Paper",
    rubric,
    due: "2020-03-01T00:00",
  });
  const scores = { assignmentId: column.id, file: encode(["2027000,100", "2027001,30"]) };
  const { digest } = await classroom.act<{ digest: string }>("preview-marks", scores);
  await classroom.act("import-marks", { ...scores, digest });

  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto(`/en${classroom.path}`);
  await expect(page.locator("tbody tr")).toHaveCount(40);
  await expect(page.locator("tbody th").nth(11)).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole("columnheader", { name: /informer stages/ })).toHaveText([
    /stages 1–4$/,
    /stages 1–2$/,
  ]);
  await expect(page.locator('td[data-status="full"]')).toHaveText("100");
  await expect(page.locator('td[data-status="partial"]')).toHaveText("30");
  await follow(page, "Ada (2027001)");
  await openDialog(page, `${grades.adjust.excuse} · Ada (2027001) · Paper`);
});
