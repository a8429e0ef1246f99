import { expect, it, vi } from "vitest";
import { onEachDatabase } from "@/tests/helpers/databases";
import { actions } from "../actions";
import { listMemberships } from "../members/classes";
import type { Scope } from "../model/access";
import { enroll, newClass } from "../testing";
import { inMinutes } from "../testing/exams";
import { loadWorkOfEntry } from "./own-work";

const entryOf = async ({ db, viewer }: Scope) => (await listMemberships(db, viewer))[0]!;

onEachDatabase("students who ask for their work at the same time", (databases) => {
  /** Ada has an extension, and Bo has none. Their loads start when `release` is called. */
  async function startClass() {
    const db = await databases.fresh();
    const teacher = await newClass(db);
    const students = [await enroll(teacher), await enroll(teacher)];
    const { id } = await actions.assign(teacher, { item: "lab:queue", due: inMinutes(60) });
    const [ada, bo] = await Promise.all(students.map(entryOf));
    const dueAt = new Date(Date.now() + 86_400_000);
    await db.extension.create({ data: { assignmentId: id, memberId: ada!.id, dueAt } });

    let release!: () => void;
    const queue = new Promise<void>((resolve) => (release = resolve));
    const waitForQueuedReads = vi.fn(() => queue);
    return { site: { ...teacher, waitForQueuedReads }, ada: ada!, bo: bo!, release };
  }

  it("share one load, and each get their own results", async () => {
    const { site, ada, bo, release } = await startClass();
    const loads = [ada, bo, ada].map((entry) => loadWorkOfEntry(site, entry));
    release();

    const extended = (await Promise.all(loads)).map(([work]) => Boolean(work!.result.extended));
    expect(extended).toEqual([true, false, true]);
    expect(site.waitForQueuedReads).toHaveBeenCalledTimes(1);
  });

  it("get no load that began before they asked", async () => {
    const { site, ada, release } = await startClass();
    release();
    await loadWorkOfEntry(site, ada);
    await actions.assign(site, { item: "lab:other" });

    expect(await loadWorkOfEntry(site, ada)).toHaveLength(2);
  });

  it("share no load across a change of their class", async () => {
    const { site, ada, bo, release } = await startClass();
    const archived = { ...bo, class: { ...bo.class, archivedAt: new Date() } };
    const loads = [ada, archived].map((entry) => loadWorkOfEntry(site, entry));
    release();

    await Promise.all(loads);
    expect(site.waitForQueuedReads).toHaveBeenCalledTimes(2);
  });

  it("do not fail with a classmate whose records cannot be read", async () => {
    const { site, ada, bo, release } = await startClass();
    const loads = [ada, { ...bo, joinedAt: "damaged" as never }].map((entry) =>
      loadWorkOfEntry(site, entry),
    );
    release();

    const outcomes = await Promise.allSettled(loads);
    expect(outcomes.map(({ status }) => status)).toEqual(["fulfilled", "rejected"]);
  });
});
