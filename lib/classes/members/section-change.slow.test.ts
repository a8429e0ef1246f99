import { beforeEach, expect, it } from "vitest";
import type { Database } from "@/lib/db";
import { onOneDatabase } from "@/tests/helpers/databases";
import { actions } from "../actions";
import { getStudentRecord } from "../reports/student-record";
import { getStanding, startMission } from "../work/missions";
import { mission, runOf, save } from "../testing/missions";
import { attempt, enroll, gradeWith, newClass } from "../testing";
import { joinClass } from "./join";

onOneDatabase("a student who changes sections", (databases) => {
  let db: Database;
  beforeEach(async () => {
    db = await databases.fresh();
  });

  async function setUp() {
    const teacher = await newClass(db);
    const mira = await enroll(teacher);
    const person = { name: "Mira", email: mira.viewer.email };
    const file = (section: string) => ({
      file: Buffer.from(`Name,Email,Section\nMira,${person.email},${section}\n`).toString("base64"),
    });
    const moves = {
      edit: (section: string) => actions["update-member"](teacher, { ...mira, ...person, section }),
      import: (section: string) => actions["import-roster"](teacher, file(section)),
      async merge(section: string) {
        const entry = await actions.invite(teacher, { name: "Mira", section, role: "student" });
        await joinClass(teacher, mira.viewer, { code: entry.inviteCode ?? "" });
        mira.memberId = entry.id;
      },
    };
    await moves.edit("L01");
    const assign = async (item: string, section: string, terms: object) =>
      (await actions.assign(teacher, { item, section, ...terms })).id;
    /** Each assignment as "<item> <section> <score, or why it has none>". */
    const work = async () =>
      (await getStudentRecord(teacher, mira.memberId)).work
        .map(
          ({ assignment: { item, section }, result }) =>
            `${item} ${section} ${result.counts ? result.score : result.basis}`,
        )
        .sort();
    return { teacher, mira, file, moves, assign, work };
  }

  it.each(["edit", "import", "merge"] as const)("keeps every score (%s)", async (how) => {
    const { teacher, mira, file, moves, assign, work } = await setUp();
    await assign("mission:outage", "L01", { opens: "2020-03-02T10:00", timeLimit: 30, points: 20 });
    await assign("mission:outage", "L02", { opens: "2020-03-01T10:00", timeLimit: 30, points: 20 });
    await assign("lab:queue", "L01", { due: "2020-03-08T10:00", latePenalty: 100 });
    await assign("lab:queue", "L02", { due: "2020-03-01T10:00", latePenalty: 100 });
    const assignmentId = await assign("lab:other", "L01", { due: "2020-03-01T10:00" });
    const now = Date.parse("2020-03-02T10:10+08:00");
    const { seed } = await startMission(mira, mission, now);
    await save(mira, runOf(seed, ["fix"], { isFinished: true }), now);
    await gradeWith(db);
    await attempt(mira, "2020-03-05");
    await actions.override(teacher, { ...mira, assignmentId, score: 8.5, reason: "Office hour" });
    const preview = await actions["preview-roster"](teacher, file("L02"));
    expect(preview.rows).toMatchObject([{ movesFrom: "L01" }]);
    for (const section of ["L02", "L03", "L01"]) {
      await moves[how](section);
      expect(await work()).toEqual([
        "lab:other L01 8.5",
        "lab:queue L01 10",
        "mission:outage L01 20",
      ]);
    }
  });

  it("gets no zero from a date that passed before the move", async () => {
    const { moves, assign, work } = await setUp();
    await assign("mission:outage", "L01", { opens: "2099-03-02T10:00", timeLimit: 30 });
    await assign("mission:outage", "L02", { opens: "2020-03-01T10:00", timeLimit: 30 });
    await assign("lab:queue", "L02", { due: "2020-03-01T10:00" });
    await moves.import("L02");
    expect(await work()).toEqual(["lab:queue L02 excused", "mission:outage L01 pending"]);
  });

  it("keeps only the parts of a lab that they have begun", async () => {
    const { mira, moves, assign, work } = await setUp();
    for (const item of ["stage:queue:one", "stage:queue:two"]) {
      await assign(item, "L01", { due: "2099-03-01T10:00", points: 5 });
      await assign(item, "L02", { due: "2099-03-08T10:00", points: 5 });
    }
    await attempt(mira, "2020-03-05", { "two.a": "" });
    await moves.edit("L02");
    expect(await work()).toEqual(["stage:queue:one L01 5", "stage:queue:two L02 pending"]);
  });

  it("gets no zero for past work by getting a first section", async () => {
    const { moves, assign, work } = await setUp();
    await moves.edit("");
    await assign("lab:queue", "L02", { due: "2020-03-01T10:00" });
    await moves.edit("L02");
    expect(await work()).toEqual(["lab:queue L02 excused"]);
  });

  it("gets the new section's dates for work that is still to come, and keeps their extra time", async () => {
    const { teacher, mira, moves, assign, work } = await setUp();
    const assignmentId = await assign("mission:outage", "L01", {
      opens: "2099-03-02T10:00",
      timeLimit: 30,
    });
    await assign("mission:outage", "L02", { opens: "2099-03-03T14:00", timeLimit: 30 });
    await assign("lab:queue", "L01", { due: "2099-03-01T10:00" });
    await actions["extra-time"](teacher, { ...mira, assignmentId, minutes: 15 });
    await moves.edit("L02");
    expect(await work()).toEqual(["mission:outage L02 pending"]);
    expect((await getStanding(mira, mission.id)).endsAt).toBe(Date.parse("2099-03-03T14:45+08:00"));
  });
});
