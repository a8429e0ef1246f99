import { expect, it } from "vitest";
import type { ReferencePolicy } from "@/lib/config/references";
import type { Text } from "@/lib/contract/text";
import * as messages from "@/lib/i18n/messages/mission-sources";
import { onEachDatabase } from "@/tests/helpers/databases";
import { actions } from "../actions";
import { enroll, newClass } from "../testing";
import { listSourceWarnings } from "./source-conflicts";

const words = messages.en.staff;
const needs = words.needs("Bug hunt", "Queue");
const reasons = (warnings: readonly Text[]) =>
  warnings.map(({ en }) => en.replace(`${needs} `, ""));

const mission = { item: "mission:bug-hunt" };
const homework = { ...mission, due: "2090-01-10T12:00" };
const exam = { ...mission, opens: "2090-01-10T10:00", timeLimit: 120 };
const withheldUntil = (due: string, item = "lab:queue") => ({ item, due, withholdReference: true });

onEachDatabase("a mission whose source is a reference solution", (databases) => {
  async function setUp(references: ReferencePolicy = "always") {
    const teacher = { ...(await newClass(await databases.fresh())), references };
    const preview = async (...assignments: object[]) =>
      reasons((await actions["preview-assignments"](teacher, { assignments })).warnings);
    const listed = async (only = {}) => reasons(await listSourceWarnings(teacher, only));
    return { teacher, preview, listed };
  }

  it("gets a warning for each way in which a class withholds that source", async () => {
    const { teacher, preview } = await setUp();
    const withheld = [words.withheld];
    expect(await preview(homework, withheldUntil(homework.due))).toEqual(withheld);
    expect(await preview(mission, withheldUntil(""))).toEqual(withheld);
    expect(await preview(homework, withheldUntil("", "stage:queue:one"))).toEqual(withheld);
    expect(
      await preview({ ...homework, section: "A" }, { ...withheldUntil(""), section: "B" }),
    ).toEqual(withheld);
    expect(await preview(homework, withheldUntil("2090-01-09T08:00"))).toEqual([
      expect.stringMatching(/until Jan 9, 2090, 8:00\sAM/),
    ]);

    expect(await preview(homework, withheldUntil("2090-01-03T12:00"))).toEqual([]);
    expect(await preview(exam, withheldUntil("2090-01-10T09:59"))).toEqual([]);
    expect(await preview(homework, withheldUntil("2020-01-01T00:00"))).toEqual([]);
    expect(await preview({ ...mission, due: "2020-01-01T00:00" }, withheldUntil(""))).toEqual([]);
    expect(await preview(homework, withheldUntil("", "lab:other"))).toEqual([]);
    expect(await preview(homework, { item: "lab:queue", withholdReference: false })).toEqual([]);
    expect(await preview({ item: "mission:outage" }, withheldUntil(""))).toEqual([]);
    expect(await teacher.db.assignment.count()).toBe(0);
  });

  it("is assigned as homework with a warning, which stays until the cause is gone", async () => {
    const { teacher, listed } = await setUp();
    const { id: assignmentId } = await actions.assign(teacher, withheldUntil(""));
    const { warnings } = await actions.assign(teacher, homework);
    const chinese = messages.zh.staff;
    expect(warnings).toEqual([
      {
        en: `${needs} ${words.withheld}`,
        zh: chinese.needs("Bug hunt", "队列") + chinese.withheld,
      },
    ]);
    expect((await actions.assign(teacher, { item: "lab:other" })).warnings).toEqual([]);
    expect(await listed()).toEqual([words.withheld]);
    expect(await listed({ mission: "outage" })).toEqual([]);
    await actions["update-assignment"](teacher, { assignmentId, withholdReference: false });
    expect(await listed()).toEqual([]);
  });

  it("is refused as an exam, whichever of the two is assigned or edited last", async () => {
    const { teacher } = await setUp();
    const refused = (change: Promise<unknown>) =>
      expect(change).rejects.toMatchObject({ code: "exam-source-withheld", status: 409 });
    const update = (assignmentId: string, terms: object) =>
      actions["update-assignment"](teacher, { assignmentId, ...terms });
    await refused(actions["assign-many"](teacher, { assignments: [exam, withheldUntil("")] }));

    const lab = await actions.assign(teacher, withheldUntil("2090-01-09T10:00"));
    await refused(actions.assign(teacher, { ...exam, opens: "2090-01-09T09:00" }));
    const { id } = await actions.assign(teacher, exam);
    const stored = await teacher.db.assignment.findMany();
    await refused(update(id, { opens: "2090-01-08T10:00" }));
    await refused(update(lab.id, { due: "2090-01-11T10:00" }));
    await refused(actions.assign(teacher, withheldUntil("", "stage:queue:two")));
    expect(await teacher.db.assignment.findMany()).toEqual(stored);
  });

  it("follows the site's policy, and stays editable if that changes later", async () => {
    const { teacher, preview } = await setUp("after-pass");
    const never = { ...teacher, references: "never" as const };
    await expect(actions.assign(never, exam)).rejects.toMatchObject({ code: "exam-source-never" });
    expect(await preview(exam)).toEqual([words.afterPass]);
    const { id: assignmentId } = await actions.assign(teacher, exam);
    const edited = await actions["update-assignment"](never, { assignmentId, points: 3 });
    expect(reasons(edited.warnings)).toEqual([words.never]);

    const items = new Map([...teacher.catalog.items].filter(([id]) => id !== "lab:queue"));
    const remix = { ...teacher, catalog: { ...teacher.catalog, items } };
    expect(reasons(await listSourceWarnings(remix))).toEqual([words.never]);
  });

  it("names the students whose extension keeps the source withheld", async () => {
    const { teacher, listed } = await setUp();
    const ada = await enroll(teacher);
    const bo = await enroll(teacher);
    await teacher.db.classMember.update({ where: { id: ada.memberId }, data: { name: "Ada" } });
    const lab = await actions.assign(teacher, withheldUntil("2090-01-01T10:00"));
    const { id } = await actions.assign(teacher, { ...homework, opens: "2090-01-02T10:00" });
    const extend = (assignmentId: string, { memberId }: typeof ada, due: string) =>
      actions.extend(teacher, { assignmentId, memberId, due });
    await extend(lab.id, ada, "2090-01-11T10:00");
    await extend(lab.id, bo, "2090-01-05T10:00");
    expect(await listed()).toEqual([words.extended(["Ada"])]);
    expect(await listed({ memberId: ada.memberId })).toHaveLength(1);
    expect(await listed({ memberId: bo.memberId })).toEqual([]);
    await extend(id, ada, "2090-01-12T10:00");
    expect(await listed()).toEqual([]);
  });
});
