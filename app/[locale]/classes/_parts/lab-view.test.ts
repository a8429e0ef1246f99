import { expect, it } from "vitest";
import { actions } from "@/lib/classes/actions";
import { loadOpenLabWork } from "@/lib/classes/reports/agenda";
import { enroll, newClass } from "@/lib/classes/testing";
import { onSqlite } from "@/tests/helpers/databases";
import { labAssignmentsView } from "./lab-view";

const databases = onSqlite();

it.each([
  ["lab:queue", "en", "All stages must pass"],
  ["lab:queue:one,two", "en", "Graded: stages 1–2 · All of these stages must pass"],
  ["lab:queue:one,two", "zh", "计分范围：阶段 1–2 · 通过这些阶段才得分"],
] as const)("says which stages must pass for %s in %s", async (item, locale, rule) => {
  const teacher = await newClass(await databases.fresh());
  const student = await enroll(teacher);
  await actions.assign(teacher, { item, partialCredit: false });
  const work = await loadOpenLabWork(student, student.viewer, ["queue"]);
  expect(labAssignmentsView(work, student.catalog, locale)?.items[0]?.facts).toContain(rule);
});
