/**
 * The pages of a class whose students have answered many problem sets:
 * `npm run bench -- homework [students=300] [sets=12] [sqlite|postgresql]`.
 */
import { createHomeworkClass } from "./homework/class";
import { addAnsweredSets } from "./homework/term";
import { onEachSite, sizes } from "./hosting/site";
import { createTimer } from "./hosting/timer";
import { printTable } from "./table";

const [students = 300, sets = 12] = sizes;

await onEachSite(students + 1, async (site) => {
  const [instructor, student] = site.people;
  const teacher = await createHomeworkClass(site);
  const examIds = await addAnsweredSets(teacher, student!.id, sets);
  const server = await site.start({ WEB_PROCESSES: "1" });
  const staff = createTimer(server, instructor!);
  const own = createTimer(server, student!);

  const base = `/classes/${teacher.classId}`;
  const past = examIds[0]!;
  const open = examIds.at(-1)!;
  const requests = [
    [own, "a student's page of the class", `/en${base}`],
    [own, "a student's page of a set", `/en${base}/problem-sets/${open}`],
    [own, "its questions", `/api${base}/exams/${open}`, {}],
    [staff, "a set's results", `/en${base}/problem-sets/${past}`],
    [staff, "the gradebook", `/en${base}`],
  ] as const;
  for (const [timer, what, path, body] of requests) {
    // The first request loads the route's code.
    await timer.ask(path, body);
    await timer.time(what, () => timer.ask(path, body));
  }
  const start = performance.now();
  await site.db.$queryRaw`
    SELECT "sittingId", "taskId", "answer", "answeredAt", substr("solution", 1, 40) AS "key" FROM "Draw"`;
  const floor = {
    what: "a floor for the gradebook: reading each answer and its key",
    figure: `${(performance.now() - start).toFixed(0).padStart(5)} ms`,
  };

  console.log(`${students} students, ${sets} sets, ${await site.db.draw.count()} answers`);
  printTable([...own.rows, ...staff.rows, floor]);
});
