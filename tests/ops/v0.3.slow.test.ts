/**
 * `v0.3/` holds two sites and a work file, written by the code of commit dbf3aafc for a
 * small made-up course. Never regenerate these files: every release has to open exactly these.
 */
import { expect, it } from "vitest";
import type { Scope } from "@/lib/classes/model/access";
import { getGradebook, type Gradebook } from "@/lib/classes/scoring/gradebook";
import { withRecordedTitles } from "./released-report";
import { asJson, describeRelease, type Expected, expectWorkFile, totalsOf } from "./released-site";

async function expectScores(teacher: Scope, { gradebook }: Expected): Promise<void> {
  const book = await getGradebook(teacher);
  // Mira was moved to another section, and that release turned two of her scores into zeros.
  const others = ({ rows }: Gradebook) => rows.filter(({ student }) => student.name !== "Mira");
  expect(totalsOf(gradebook)["Mira"]).toBe("10/40");
  expect(asJson({ ...withRecordedTitles(book), rows: others(book) })).toMatchObject({
    ...gradebook,
    rows: others(gradebook),
    now: expect.any(Number),
  });
  expect(totalsOf(book)).toEqual({
    // One stage two days late, an override, and an exam that needs review.
    Ada: "11.5/15",
    // An extension, an excuse, and an exam passed in extra time.
    Lei: "30/30",
    // An override and an exam in her former section.
    Mira: "38.5/40",
    // He did not finish the exam, and has left.
    Jun: "10/40",
    // She never joined.
    Noor: "0/35",
  });
}

describeRelease({ folder: "v0.3", expectScores });

it("reads the work file", () => expectWorkFile("v0.3"));
