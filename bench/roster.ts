/**
 * An instructor imports a roster, and matches it with the students who joined with the class's code:
 * `npm run bench -- roster [students...] [sqlite|postgresql]`. By default there are 1,000, and then
 * 10,000. The processor time leaves out the process that reads the file.
 */
import { maxDecisions } from "@/lib/classes/actions/matches";
import { splitIntoBatches } from "@/lib/classes/basics/batches";
import { proposeMatches } from "@/lib/classes/members/proposals";
import { labs } from "./gradebook/labs";
import { onEachSite, type Site, sizes } from "./hosting/site";
import { createTimer, type Timer } from "./hosting/timer";
import { printTable } from "./table";

const counts = sizes.length > 0 ? sizes : [1_000, 10_000];
/** This class comes first, so that the server has loaded and compiled its code. */
const warmUp = 100;

const describe = (n: number) => ({
  name: `Student ${n.toString(36)} ${(n * 7919).toString(36)}`,
  email: `person-${n}@example.test`,
  studentNumber: String(20_270_000 + n),
  section: `S${n % 8}`,
});

async function matchRoster({ db, people }: Site, timer: Timer, count: number): Promise<void> {
  const { id: classId } = await timer.ask<{ id: string }>("/api/classes", {
    name: `Class of ${count}`,
    timeZone: "UTC",
  });
  const api = `/api/classes/${classId}`;
  const assignments = labs.map((lab) => ({
    item: `lab:${lab}`,
    due: "2020-01-01T00:00",
    points: 10,
  }));
  await timer.ask(`${api}/assign-many`, { assignments });

  const students = people
    .slice(1, count + 1)
    .map(({ id }, n) => ({ userId: id, ...describe(n + 1) }));
  const lines = students.map(({ name, email, studentNumber, section }) =>
    [name, email, studentNumber, section].join(),
  );
  const file = Buffer.from(["Name,Email,Student ID,Section", ...lines].join("\n")).toString(
    "base64",
  );
  const time = (what: string, work: () => Promise<unknown>) =>
    timer.time(`${count}: ${what}`, work);
  await time("preview", () => timer.ask(`${api}/preview-roster`, { file }));
  await time("import", () => timer.ask(`${api}/import-roster`, { file, reason: "Registrar" }));

  const joined = { classId, isUnconfirmed: true, joinedAt: new Date() };
  for (const batch of splitIntoBatches(students, 500))
    await db.classMember.createMany({ data: batch.map((each) => ({ ...each, ...joined })) });
  const page = `/en/classes/${classId}/people`;
  await time("People, with the proposals", () => timer.ask(page));

  const entries = await db.classMember.findMany({ where: { classId, role: "student" } });
  const decisions = proposeMatches(entries).map(({ student, suggested }) => ({
    memberId: student.id,
    entryId: suggested!.id,
  }));
  await time("confirm all", async () => {
    for (const batch of splitIntoBatches(decisions, maxDecisions))
      await timer.ask(`${api}/confirm-students`, { decisions: batch, reason: "Roster" });
  });
  await time("People, afterwards", () => timer.ask(page));

  const where = { classId, role: "student", isUnconfirmed: false, userId: { not: null } };
  const matched = await db.classMember.count({ where });
  if (matched !== count) throw new Error(`Only ${matched} of ${count} students were matched.`);
}

await onEachSite(Math.max(warmUp, ...counts) + 1, async (site) => {
  const instructor = site.people[0]!;
  await site.db.user.update({ where: { id: instructor.id }, data: { role: "instructor" } });
  const server = await site.start({ WEB_PROCESSES: "1" });
  await matchRoster(site, createTimer(server, instructor), warmUp);

  const timer = createTimer(server, instructor);
  for (const count of counts) await matchRoster(site, timer, count);
  printTable(timer.rows);
});
