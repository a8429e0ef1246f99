import { expect, it } from "vitest";
import type { ReferencePolicy } from "@/lib/config/references";
import * as messages from "@/lib/i18n/messages/mission-sources";
import { onEachDatabase } from "@/tests/helpers/databases";
import { actions } from "../actions";
import type { Scope } from "../model/access";
import { enroll, newClass } from "../testing";
import { listSourceWarnings } from "./source-conflicts";

const words = messages.en.staff;
const needs = words.needs("Bug hunt", "Queue");
const listReasons = async (scope: Scope, items?: string[]) =>
  (await listSourceWarnings(scope, items)).map(({ en }) => en.replace(`${needs} `, ""));

const exam = { item: "mission:bug-hunt", opens: "2090-01-10T10:00", timeLimit: 120 };
const withheldUntil = (due: string, item = "lab:queue") => ({ item, due, latePenalty: 100 });

onEachDatabase("a mission whose source is a reference solution", (databases) => {
  const setUp = async (references: ReferencePolicy = "always") => ({
    ...(await newClass(await databases.fresh())),
    references,
  });

  it("gets no warning as homework, because passing the lab opens that source", async () => {
    const teacher = await setUp();
    await actions.assign(teacher, withheldUntil(""));
    await actions.assign(teacher, { item: exam.item, due: "2090-01-10T12:00" });
    expect(await listReasons(teacher)).toEqual([]);
  });

  it("is refused as an exam while the lab can earn points, whichever is assigned or edited last", async () => {
    const teacher = await setUp();
    const refused = (change: Promise<unknown>) =>
      expect(change).rejects.toMatchObject({
        status: 409,
        message: `${words.refused}${needs} ${words.examTooEarly}`,
      });
    const update = (assignmentId: string, terms: object) =>
      actions["update-assignment"](teacher, { assignmentId, latePenalty: 100, ...terms });
    await refused(actions["assign-many"](teacher, { assignments: [exam, withheldUntil("")] }));

    const lab = await actions.assign(teacher, withheldUntil("2090-01-09T10:00"));
    await refused(actions.assign(teacher, { ...exam, opens: "2090-01-09T09:00" }));
    const { id } = await actions.assign(teacher, exam);
    const stored = await teacher.db.assignment.findMany();
    await refused(update(id, { opens: "2090-01-08T10:00" }));
    await refused(update(lab.id, { due: "2090-01-11T10:00" }));
    await refused(update(lab.id, { due: "2090-01-09T10:00", latePenalty: 10 }));
    await refused(actions.assign(teacher, withheldUntil("", "stage:queue:two")));
    expect(await teacher.db.assignment.findMany()).toEqual(stored);

    const { memberId } = await enroll(teacher);
    await actions.extend(teacher, { assignmentId: lab.id, memberId, due: "2090-01-11T10:00" });
    expect(await listReasons(teacher)).toEqual([words.examTooEarly]);
  });

  it("follows the site's policy, and stays editable if that changes later", async () => {
    const teacher = await setUp("after-pass");
    const never = { ...teacher, references: "never" as const };
    await expect(actions.assign(never, exam)).rejects.toThrow(words.never);
    const { id: assignmentId } = await actions.assign(teacher, exam);
    expect(await listReasons(teacher)).toEqual([words.afterPass]);
    expect(await listReasons(teacher, ["mission:outage"])).toEqual([]);
    await actions["update-assignment"](never, { assignmentId, points: 3 });
    expect(await listReasons(never)).toEqual([words.never]);

    const items = new Map([...teacher.catalog.items].filter(([id]) => id !== "lab:queue"));
    const remix = { ...teacher, catalog: { ...teacher.catalog, items } };
    expect(await listReasons(remix)).toEqual([words.never]);
  });
});
