import { expect, it } from "vitest";
import { onEachDatabase } from "@/tests/helpers/databases";
import { actions } from "../actions";
import { listSourceWarnings } from "../secrecy/source-conflicts";
import { catalogOf, enroll, hireAssistant, lab, newClass } from "../testing";
import { ensureBug, findMemberBug } from "./break-it";

const bugs = [1, 2, 5];

onEachDatabase("the draw of a bug", (databases) => {
  it("spreads the bugs evenly over a class that starts at once, whatever others have drawn", async () => {
    const db = await databases.fresh();
    const teacher = await newClass(db);
    const stranger = await enroll(await newClass(db));
    for (const { viewer } of [teacher, stranger]) await ensureBug(db, viewer.id, "queue", [1]);
    const students = [];
    for (let i = 0; i < 6; i++) students.push(await enroll(teacher));
    const drawn = await Promise.all(
      students.map(({ viewer }) => ensureBug(db, viewer.id, "queue", bugs)),
    );
    expect(drawn.toSorted((a, b) => a - b)).toEqual([1, 1, 2, 2, 5, 5]);
  });

  it("keeps a student's bug in every tab, until the lab no longer has it", async () => {
    const db = await databases.fresh();
    const { viewer } = await enroll(await newClass(db));
    const draw = (from: number[]) => ensureBug(db, viewer.id, "queue", from);
    const [first, second] = await Promise.all([draw(bugs), draw(bugs)]);
    expect(second).toBe(first);
    expect(await draw([...bugs, 6, 7, 8])).toBe(first);
    expect(await draw([9])).toBe(9);
    expect(await db.bugDraw.count()).toBe(1);
  });

  it("tells a student's bug only to the staff of their class", async () => {
    const db = await databases.fresh();
    const teacher = await newClass(db);
    const ada = await enroll(teacher);
    expect(await findMemberBug(teacher, ada.memberId, "queue")).toBeUndefined();
    await ensureBug(db, ada.viewer.id, "queue", [5]);
    expect(await findMemberBug(await hireAssistant(teacher), ada.memberId, "queue")).toBe(5);
    expect(await findMemberBug(await newClass(db), ada.memberId, "queue")).toBeUndefined();
    await expect(findMemberBug(ada, ada.memberId, "queue")).rejects.toThrow();
  });

  it("warns if a withheld exercise needs stages that are not assigned", async () => {
    const breakIt = { ...lab, id: `${lab.id}--break-it`, stagesByBug: [["one", "two"]] };
    const db = await databases.fresh();
    const teacher = { ...(await newClass(db)), catalog: catalogOf({ ...lab, breakIt }) };
    const due = "2090-01-10T12:00";
    const assign = (item: string, section = "B") => actions.assign(teacher, { item, due, section });

    await assign(`stage:${lab.id}:one`, "");
    await assign(`stage:${lab.id}:two`, "A");
    await assign(`break-it:${lab.id}`);
    expect(await listSourceWarnings(teacher)).toMatchObject([
      { en: expect.stringContaining("stage 2, which this class has not assigned") },
    ]);
    await assign(`stage:${lab.id}:two`);
    expect(await listSourceWarnings(teacher)).toEqual([]);
  });

  it("warns of the site's policy on references, but not of the class's withholding", async () => {
    const breakIt = { ...lab, id: `${lab.id}--break-it` };
    const db = await databases.fresh();
    const teacher = { ...(await newClass(db)), catalog: catalogOf({ ...lab, breakIt }) };
    await actions.assign(teacher, { item: `lab:${lab.id}`, withholdReference: true });
    await actions.assign(teacher, { item: `break-it:${lab.id}` });
    expect(await listSourceWarnings(teacher)).toEqual([]);
    expect(await listSourceWarnings({ ...teacher, references: "never" })).toMatchObject([
      { en: expect.stringContaining("cannot start the exercise") },
    ]);
  });
});
