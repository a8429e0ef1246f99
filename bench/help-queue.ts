/**
 * The staff open "Who needs help": `npm run bench -- help-queue [students=300] [sqlite|postgresql]`.
 * The class has 1,000 waiting questions and 100 notes. The floor is a bare read of their rows.
 */
import { median } from "d3-array";
import { onEachSite, type Site, sizes } from "@/bench/hosting/site";
import { packFiles } from "@/lib/progress/files";
import { findLab } from "@/lib/site/labs";
import { createTimer } from "./hosting/timer";
import { printTable } from "./table";

const [students = 300] = sizes;
const questions = 1_000;
const notes = 100;
const lab = (await findLab("workqueue"))!;

async function addQuestions({ db, people }: Site, classId: string): Promise<void> {
  const files = packFiles(lab.starter);
  const rows = Array.from({ length: questions }, (_, index) => ({
    id: `question-${index}`,
    userId: people[1 + (index % students)]!.id,
    test: lab.tests[index % lab.tests.length]!.id,
    fingerprint: String(index % 3),
  }));
  await db.classMember.createMany({
    data: people.slice(1).map(({ id }) => ({ id, classId, userId: id, name: id })),
  });
  await db.helpRequest.createMany({
    data: rows.map((row) => ({ ...row, classId, lab: lab.id, seed: 1, files })),
  });
  const text = "Why does this fail? ".repeat(10);
  await db.lineComment.createMany({
    data: rows.map(({ id, userId }) => ({
      requestId: id,
      memberId: userId,
      authorId: userId,
      text,
    })),
  });
}

async function timeMedian(work: () => Promise<unknown>): Promise<number> {
  const times: number[] = [];
  for (let run = 0; run < 31; run++) {
    const start = performance.now();
    await work();
    times.push(performance.now() - start);
  }
  return median(times)!;
}

await onEachSite(students + 1, async (site) => {
  const { db, people } = site;
  await db.user.update({ where: { id: people[0]!.id }, data: { role: "instructor" } });
  const { ask } = createTimer(await site.start({ WEB_PROCESSES: "1" }), people[0]!);
  const { id: classId } = await ask<{ id: string }>("/api/classes", {
    name: "Fall",
    timeZone: "UTC",
  });
  await ask(`/api/classes/${classId}/assign`, { item: `lab:${lab.id}`, points: 10 });
  const page = `/en/classes/${classId}/help`;
  const empty = await timeMedian(() => ask(page));

  await addQuestions(site, classId);
  for (let index = 0; index < notes; index++) {
    const test = lab.tests[index % lab.tests.length]!.id;
    await ask(`/api/classes/${classId}/add-note`, { lab: lab.id, test, text: "Read the task." });
  }
  const floor = await timeMedian(async () => {
    await db.classMember.findMany({ where: { classId } });
    await db.lineComment.findMany({ where: { member: { classId } } });
    await db.helpRequest.findMany({ where: { classId }, omit: { files: true } });
    await db.classNote.findMany({ where: { classId } });
  });
  const full = await timeMedian(() => ask(page));
  const ms = (time: number): string => `${time.toFixed(0)} ms`;
  printTable([
    { what: "a bare read of the rows", figure: ms(floor) },
    { what: "the page of an empty class", figure: ms(empty) },
    {
      what: "the page",
      figure: `${ms(full)} = ${(full / floor).toFixed(1)} × the read`,
      goal: "2",
    },
  ]);
});
