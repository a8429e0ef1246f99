import { expect, it } from "vitest";
import { onSqlite } from "@/tests/helpers/databases";
import { actions } from ".";
import { listChanges } from "../history/list";
import { listAssignments } from "../model/assignments";
import { newClass } from "../testing";

const databases = onSqlite();
const dueOn = (section: string, day: number) => ({ section, due: `2099-01-${day}T12:00` });

async function assignToSections() {
  const teacher = await newClass(await databases.fresh());
  const bySection = [dueOn("A", 11), dueOn("B", 12), dueOn("C", 13)];
  const { id: assignmentId } = await actions.assign(teacher, { item: "lab:queue", bySection });
  const listPoints = async () =>
    (await listAssignments(teacher)).map(({ section, points }) => `${section} ${points}`);
  return { teacher, assignmentId, listPoints };
}

it("edits the named sections together, and records each one's date", async () => {
  const { teacher, assignmentId, listPoints } = await assignToSections();
  const bySection = [dueOn("A", 11), dueOn("B", 19)];
  await actions["update-assignment"](teacher, { assignmentId, points: 12, bySection });

  expect(await listPoints()).toEqual(["A 12", "C 10", "B 12"]);
  const [change] = await listChanges(teacher, { kind: "update-assignment" });
  expect(change?.values).toEqual([
    { field: "points", before: "10", after: "12" },
    { field: "due", before: "2099-01-12 12:00", after: "2099-01-19 12:00", section: "B" },
  ]);
});

it.each([
  ["section-unassigned", dueOn("D", 12)],
  ["opens-late", { ...dueOn("B", 12), opens: "2099-02-01T12:00" }],
])("edits no section if one is refused as %s", async (code, refused) => {
  const { teacher, assignmentId, listPoints } = await assignToSections();
  const edit = { assignmentId, points: 12, bySection: [dueOn("A", 11), refused] };

  await expect(actions["update-assignment"](teacher, edit)).rejects.toMatchObject({ code });
  expect(await listPoints()).toEqual(["A 10", "B 10", "C 10"]);
});

it("removes the work only from the named sections", async () => {
  const { teacher, assignmentId, listPoints } = await assignToSections();
  await actions.unassign(teacher, { assignmentId, bySection: [{ section: "B" }] });

  expect(await listPoints()).toEqual(["A 10", "C 10"]);
  const [change] = await listChanges(teacher, { kind: "unassign" });
  expect(change?.titles).toMatchObject([{ en: expect.stringContaining("B") }]);
});

it("records only the assigned stages in the history", async () => {
  const teacher = await newClass(await databases.fresh());
  await actions.assign(teacher, { item: "stage:queue:two" });

  const [change] = await listChanges(teacher);
  expect(change?.values).toContainEqual({ field: "stages", after: "two" });
});
