import { root } from "@/scripts/root.mjs";
import { batches } from "../../lib/classes/batches";
import { newClassCode } from "@/lib/classes/members/codes";
import { type Attempt, summarize } from "@/lib/classes/gradebook/summary";
import { dayMs } from "@/lib/classes/assignments/time";
import { seal } from "@/lib/classes/attempts/seal";
import type { Database } from "../../lib/db/client";
import { gradeKey } from "../../lib/progress/testing";
import { labIds, readDefinition } from "@/lib/lab-folder/sources";

const labs = await Promise.all(labIds(root).map((id) => readDefinition(root, id)));
const items = [
  ...labs.map(({ id }) => `lab:${id}`),
  ...labs.map(({ id, stages }) => `stage:${id}:${Object.keys(stages)[0]}`),
].slice(0, 40);
const start = Date.now() - 60 * dayMs;

/** Three attempts at every lab. Four students in five pass with the last one. */
function attemptsOf(student: number): Attempt[] {
  return labs.flatMap((lab, index) =>
    [1, 2, 3].map((round) => {
      const passed = round === 3 && (student + index) % 5 > 0;
      return {
        id: `${student}-${index}-${round}`.padStart(25, "c"),
        lab: lab.id,
        at: start + (index + round + (student % 7)) * dayMs,
        version: "bench",
        passed,
        tests: 40,
        testsPassed: passed ? 40 : round * 10,
        stages: Object.keys(lab.stages).slice(0, passed ? undefined : round),
        blocker: passed ? undefined : lab.startsAt,
      };
    }),
  );
}

/** A class at the end of its term. It has only the rows that a gradebook reads: transcripts, but no reports. */
export async function seedClass(
  db: Database,
  instructorEmail: string,
  size: number,
): Promise<string> {
  const { id: classId } = await db.class.create({
    data: {
      name: `${size} students`,
      timeZone: "Asia/Shanghai",
      code: newClassCode(),
      members: {
        create: {
          name: "Teacher",
          role: "instructor",
          user: { connect: { email: instructorEmail } },
        },
      },
      assignments: {
        create: items.map((item, index) => ({
          item,
          points: 30,
          latePenalty: 10,
          dueAt: new Date(start + (index + 8) * dayMs),
        })),
      },
    },
  });
  const students = Array.from({ length: size }, (_, n) => ({
    id: `${classId}-${n}`,
    name: `Student ${n}`,
    email: `${size}-${n}@example.org`,
  }));
  for (const batch of batches(students, 100)) {
    await db.user.createMany({ data: batch });
    await db.classMember.createMany({
      data: batch.map(({ id, ...person }) => ({ ...person, classId, userId: id })),
    });
    await db.transcript.createMany({
      data: batch.map(({ id: userId }, n) => ({
        userId,
        stale: false,
        labs: seal(gradeKey, userId, "labs", summarize(attemptsOf(n))),
      })),
    });
  }
  for (const lab of labs)
    await db.$executeRaw`INSERT INTO "Draft" ("userId", "lab", "revision", "files", "filesHash", "device", "updatedAt")
      SELECT "id", ${lab.id}, 1, '{}', '', '', "createdAt" FROM "User" WHERE "id" LIKE ${`${classId}-%`}`;
  return classId;
}
