import { expect, it } from "vitest";
import { onEachDatabase } from "@/tests/helpers/databases";
import { workbook } from "@/tests/helpers/workbook";
import { actions } from ".";
import { newClass } from "../testing";
import { importBatchSize } from "./roster-import";

const size = 2 * importBatchSize + 1;
const rosterOf = (section: string) => ({
  file: btoa(
    `name,id,section\n${Array.from({ length: size }, (_, n) => `Pat,${20270000 + n},${section}`).join("\n")}`,
  ),
});

onEachDatabase("an import", (databases) => {
  it("lets other queries run between its batches", async () => {
    const teacher = await newClass(await databases.fresh());
    const count = () => teacher.db.classMember.count({ where: { role: "student" } });
    const seen = new Set<number>();
    const importing = actions["import-roster"](teacher, rosterOf("L01"));
    const isDone = () =>
      Promise.race([importing.then(() => true), new Promise(setImmediate).then(() => false)]);
    while (!(await isDone())) seen.add(await count());
    expect([...seen].filter((each) => each > 0 && each < size)).not.toEqual([]);
    expect(await count()).toBe(size);
  });

  it("adds each student once if it runs twice at once, and updates them all later", async () => {
    const teacher = await newClass(await databases.fresh());
    await Promise.all([1, 2].map(() => actions["import-roster"](teacher, rosterOf("L01"))));
    await actions["import-roster"](teacher, rosterOf("L02"));
    expect(
      await teacher.db.classMember.groupBy({
        by: "section",
        where: { role: "student" },
        _count: true,
      }),
    ).toEqual([{ section: "L02", _count: size }]);
  });

  it("adds every namesake of a roster that has only names, and only once", async () => {
    const teacher = await newClass(await databases.fresh());
    const names = { file: btoa(`Name\n${"Li Na\n".repeat(importBatchSize + 1)}`) };
    await Promise.all([1, 2].map(() => actions["import-roster"](teacher, names)));
    await actions["import-roster"](teacher, names);
    const count = await teacher.db.classMember.count({ where: { name: "Li Na" } });
    expect(count).toBe(importBatchSize + 1);
  });

  it("stores the sheet that the instructor chose, without characters that a database refuses", async () => {
    const teacher = await newClass(await databases.fresh());
    const file = workbook([
      {
        rows: [
          ["Name", "ID"],
          ["Bo", "2"],
        ],
      },
      {
        rows: [
          ["Name", "ID"],
          ["A_x0000_d_xD800_a", "1"],
        ],
        state: "hidden",
      },
    ]).toString("base64");
    await actions["import-roster"](teacher, { file, sheets: [1] });
    expect(await teacher.db.classMember.findMany({ where: { role: "student" } })).toMatchObject([
      { name: "Ada", studentNumber: "1" },
    ]);
  });
});
