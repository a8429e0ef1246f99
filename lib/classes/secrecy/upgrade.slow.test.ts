import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import type { Viewer } from "@/lib/auth/viewer";
import { onEachDatabase } from "@/tests/helpers/databases";
import { actions } from "../actions";
import { enroll, newClass } from "../testing";
import { inMinutes } from "../testing/exams";
import { askMission, askSolution } from "../testing/holds";

onEachDatabase("the migration to solutions that no date opens", (databases, provider) => {
  const file = `prisma/migrations/${provider}/20270109015000_release_solutions/migration.sql`;
  const updates = readFileSync(file, "utf8").match(/^UPDATE[^;]*/gm)!;

  it("stores each kind, keeps open what was open, and withholds the rest", async () => {
    const db = await databases.fresh();
    const teacher = await newClass(db);
    const ada = await enroll(teacher);
    const bo = await enroll(teacher);
    const past = inMinutes(-600);
    const future = inMinutes(600);
    const { id: assignmentId } = await actions.assign(teacher, {
      item: "lab:queue",
      due: past,
      latePenalty: 100,
    });
    await actions.assign(teacher, { item: "mission:bug-hunt", opens: future, timeLimit: 30 });
    await actions.extend(teacher, { ...bo, assignmentId, due: future });
    await actions.assign(teacher, { item: "stage:other:one", due: past });
    await actions.assign(teacher, { item: "lab:other:two", due: future });
    await actions.assign(teacher, { item: "mission:outage", due: past });
    const kinds = () =>
      db.assignment.findMany({ select: { kind: true }, orderBy: { item: "asc" } });
    const stored = await kinds();

    await db.assignment.updateMany({ data: { kind: "" } });
    for (const update of updates) await db.$executeRawUnsafe(update);

    expect(await kinds()).toEqual(stored);
    const ask = async (viewer: Viewer | null) => [
      await askSolution(teacher, viewer, "queue"),
      await askSolution(teacher, viewer, "other", ["one"]),
      await askMission(teacher, viewer, "debrief", "outage"),
    ];
    expect(await ask(ada.viewer)).toEqual(["open", "assigned", "open"]);
    expect(await ask(bo.viewer)).toEqual(["assigned", "assigned", "open"]);
    expect(await ask(null)).toEqual(["assigned", "assigned", "open"]);
  });
});
