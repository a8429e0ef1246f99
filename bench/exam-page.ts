/**
 * The cost of an exam's page for 300 students against 30: `exam-page [rounds] [database]`. Each
 * student has answered 100 of 130 questions from the lessons' quizzes. The two pages are requested
 * in turn, and the figure is the median processor time of the server's processes.
 */
import { viewerOf } from "@/lib/auth/viewer";
import { createClass } from "@/lib/classes/members/classes";
import { examOf, sit } from "@/lib/classes/testing/exams";
import { newClass } from "@/lib/classes/testing";
import { examContent } from "@/lib/site/exam-content";
import { onEachSite, type Site, sizes } from "./hosting/site";
import { processorMsOfTree } from "./load/usage";
import { printTable, quantile } from "./table";

const [rounds = 7] = sizes;
const classSizes = [30, 300];
// The server compares each paper with the built course, so the papers must come from it.
Object.assign(process.env, { NODE_ENV: "production" });

/** Returns the path of the exam's page. The site's first person is the instructor. */
async function holdExam({ db, people }: Site, students: number): Promise<string> {
  const user = await db.user.update({ where: { id: people[0]!.id }, data: { role: "instructor" } });
  const viewer = viewerOf(user);
  const { id: classId } = await createClass(db, viewer, { name: "Fall", timeZone: "UTC" });
  const teacher = { ...(await newClass(db)), viewer, classId, examContent };
  const written = (await examContent.generators()).filter(({ prompt }) => prompt);
  const pool = written.slice(0, 130).map(({ id }) => id);
  const tasks = [{ kind: "question", count: 100, points: 1, pool }];
  const { examId } = await examOf(teacher, { tasks, solutions: "withheld" });
  for (const { id: userId } of people.slice(1, students + 1)) {
    await db.classMember.create({ data: { classId, userId, role: "student", name: userId } });
    const student = viewerOf(await db.user.findUniqueOrThrow({ where: { id: userId } }));
    await sit({ ...teacher, viewer: student }, examId);
  }
  await db.draw.updateMany({ data: { answer: "a", answeredAt: new Date() } });
  await db.examSitting.updateMany({ data: { handedInAt: new Date() } });
  return `/en/classes/${classId}/exams/${examId}`;
}

await onEachSite(Math.max(...classSizes) + 1, async (site) => {
  const pages: { students: number; path: string; samples: number[] }[] = [];
  for (const students of classSizes)
    pages.push({ students, path: await holdExam(site, students), samples: [] });
  const server = await site.start({ WEB_PROCESSES: "1" });
  const headers = { cookie: site.people[0]!.cookie };
  // The first two rounds warm the server up.
  for (let round = -2; round < rounds; round++) {
    for (const { students, path, samples } of pages) {
      const before = processorMsOfTree(server.pid);
      const response = await fetch(server.url + path, { headers });
      const html = await response.text();
      if (!html.includes(`Finished · ${students}<`))
        throw new Error(`${path} did not list ${students} students (status ${response.status}).`);
      if (round >= 0) samples.push(processorMsOfTree(server.pid) - before);
    }
  }
  const [small = 0, large = 0] = pages.map(({ samples }) => quantile(samples, 0.5));
  printTable([
    {
      what: "the page of an exam with 100 questions, for 300 students and for 30",
      figure: `${large} ms / ${small} ms = ${(large / small).toFixed(1)}`,
      goal: "at most 10",
    },
  ]);
});
