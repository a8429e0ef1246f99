import { expect, it } from "vitest";
import { onEachDatabase } from "@/tests/helpers/databases";
import { actions } from "../actions";
import { attempt, enroll, hireAssistant, newClass } from "../testing";
import { getExaminedAttempt, listExaminedStages } from "./oral-check";

onEachDatabase("an oral check", (databases) => {
  it("is for the staff, and for attempts that passed a stage", async () => {
    const teacher = await newClass(await databases.fresh());
    const student = await enroll(teacher);
    const assistant = await hireAssistant(teacher);
    await actions.assign(teacher, { item: "lab:queue" });
    const none = await attempt(student, "2020-01-01", { "one.hidden": "", "two.a": "" });
    const half = await attempt(student, "2020-01-02", { "two.a": "" });
    const whole = await attempt(student, "2020-01-03");
    expect((await getExaminedAttempt(teacher, whole)).attempt.stages).toEqual(["one", "two"]);
    expect((await getExaminedAttempt(assistant, half)).attempt.stages).toEqual(["one"]);
    await expect(getExaminedAttempt(teacher, none)).rejects.toMatchObject({ code: "not-found" });
    await expect(getExaminedAttempt(student, whole)).rejects.toMatchObject({ code: "forbidden" });
  });

  it("asks about the part of the lab from which it was opened", async () => {
    const teacher = await newClass(await databases.fresh());
    const first = await actions.assign(teacher, { item: "stage:queue:one" });
    const second = await actions.assign(teacher, { item: "stage:queue:two" });
    const id = await attempt(await enroll(teacher), "2020-01-01");
    async function listStages(assignmentId?: string): Promise<string[]> {
      const detail = await getExaminedAttempt(teacher, id, assignmentId);
      return listExaminedStages(detail.attempt, detail.work).toSorted();
    }

    expect(await listStages(first.id)).toEqual(["one"]);
    expect(await listStages(second.id)).toEqual(["two"]);
    expect(await listStages()).toEqual(["one", "two"]);
  });
});
