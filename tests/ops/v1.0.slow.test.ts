/**
 * `v1.0/` holds two sites and a work file, written by the code of commit aaa9f2c6 for its
 * own labs and missions. Its grader made every verdict, except for one failure in an "earlier
 * version" of the lab. Never regenerate these files: every release has to open exactly these.
 *
 * Four students are in two classes, each with partial credit and an exam of three tasks:
 *
 * - The spring class was archived while Lei had a make-up scheduled. The course has since lost one
 *   of its labs. Mira's late answer is wrong, and Jun's is right.
 * - The autumn class also has homework missions, a column that is marked by hand, weights, and an
 *   exam of a single mission. It re-graded Jun's attempt from the spring. Jun has sat a make-up, and
 *   Lei and Mira each have one scheduled. In both kinds of exam, the instructor has set a score.
 */
import { expect, it } from "vitest";
import type { Scope } from "@/lib/classes/model/access";
import { getGradebook } from "@/lib/classes/scoring/gradebook";
import { expectSameReports, type Report, type Reported, reportOn } from "./released-report";
import { asJson, describeRelease, expectWorkFile, totalsOf } from "./released-site";

async function expectScores(
  teacher: Scope,
  reported: Reported & { readonly archived: Report },
): Promise<void> {
  expect(totalsOf(await expectSameReports(teacher, reported))).toEqual({
    // An accepted line of evidence, and a task's score that was set.
    Ada: "95.5/98",
    // A day late with an extension, and an override. The make-up hides 10 of 30 points.
    Lei: "53.5/58",
    // Three of four stages, and a wrong late answer. The make-up hides her pass of the single mission.
    Mira: "36.5/73",
    // The re-grade, an excuse, a score that was set for the single mission, and his make-up.
    Jun: "52/83",
  });

  const spring = { ...teacher, classId: reported.archived.gradebook.class.id };
  expect(asJson(await reportOn(spring))).toMatchObject(reported.archived);
  expect(totalsOf(await getGradebook(spring))).toEqual({
    Ada: "42.5/80",
    // Two of four stages. The make-up hides the exam.
    Lei: "15/50",
    // Three stages, two days late.
    Mira: "24/80",
    // The other class's re-grade counted here too. His late answer waits for the instructor.
    Jun: "30/50",
  });
}

describeRelease({ folder: "v1.0", expectScores });

it("reads the work file", () => expectWorkFile("v1.0"));
