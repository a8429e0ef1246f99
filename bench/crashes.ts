/**
 * Kills web and grader processes with SIGKILL at random moments while students save, read lessons
 * and submit, then checks every answered write and every verdict.
 *
 *     npx tsx bench/crashes.ts [kills=200] [students=16] [minutes, at most] [sqlite|postgresql]
 */
import { setTimeout as sleep } from "node:timers/promises";
import type { SourceFiles } from "@/lib/contract/report";
import { unpackFiles } from "@/lib/progress/files";
import { client, drained, edited, lab, onEachSite, sizes } from "./hosting/site";
import { labCode } from "./load/labs";
import { printTable } from "./table";

const [kills = 200, students = 16, minutes = Infinity] = sizes;
const { solution } = await labCode(lab);
const wrong = "export class Queue {}";
const verdictFor = (files: SourceFiles) =>
  files["queue.ts"]?.startsWith(wrong) ? "failed" : "passed";

class Student {
  readonly #api: ReturnType<typeof client>;
  readonly submitted: { id: string; expected: string; gradedAt?: number | undefined }[] = [];
  readonly lessons: string[] = [];
  #saved: { revision: number; files: SourceFiles } = { revision: 0, files: {} };
  saves = 0;
  lostSaves = 0;

  constructor(api: ReturnType<typeof client>) {
    this.#api = api;
  }

  /** Looks for the last answered save before it saves again, so no later save can hide a loss. */
  async save(): Promise<void> {
    const at = `/api/drafts/${lab}`;
    const { draft } = await this.#api.ask<{
      draft: { revision: number; files: SourceFiles } | null;
    }>("GET", at);
    const base = draft?.revision ?? 0;
    const same = draft?.files["queue.ts"] === this.#saved.files["queue.ts"];
    // A newer revision is a save whose answer was cut off.
    if (base < this.#saved.revision || (base === this.#saved.revision && !same))
      this.lostSaves += 1;
    const files = edited(solution);
    const { revision } = await this.#api.ask<{ revision: number }>(
      "PUT",
      at,
      { files, device: "bench" },
      { "if-match": `"${base}"` },
    );
    this.#saved = { revision, files };
    this.saves += 1;
  }

  async read(): Promise<void> {
    const lesson = `lesson-${this.lessons.length}`;
    const lessons = [{ lesson, readAt: Date.now() }];
    await this.#api.ask("POST", "/api/progress/merge", { device: "bench", lessons });
    this.lessons.push(lesson);
  }

  /** Notes when the oldest open submission got its verdict, to notice if it gets another. */
  async watch(): Promise<void> {
    const open = this.submitted.find(({ gradedAt }) => !gradedAt);
    if (open) open.gradedAt = (await this.#api.submission(open.id)).gradedAt;
  }

  async submit(): Promise<void> {
    const files = edited(Math.random() < 0.5 ? solution : { ...solution, "queue.ts": wrong });
    this.submitted.push({ id: await this.#api.submit(files), expected: verdictFor(files) });
  }

  /** What the site now says that differs from what it answered before. */
  async faults(): Promise<string[]> {
    const { lessons, passes } = await this.#api.ask<{
      lessons: { lesson: string }[];
      passes: unknown[];
    }>("GET", "/api/progress");
    const kept = new Set(lessons.map(({ lesson }) => lesson));
    const faults = this.lessons.filter((each) => !kept.has(each)).map(() => "lessons missing");
    if (passes.length === 0 && this.submitted.some(({ expected }) => expected === "passed"))
      faults.push("passes missing");
    for (const { id, gradedAt } of this.submitted) {
      const found = await this.#api.submission(id).catch(() => undefined);
      if (!found?.verdict) faults.push("submissions missing");
      else if (gradedAt && gradedAt !== found.gradedAt) faults.push("grades recorded twice");
      else if (!found.genuine) faults.push("grades with a wrong signature");
    }
    return faults;
  }
}

await onEachSite(students, async ({ db, people, start }) => {
  const begun = performance.now();
  const launch = (ROLE: string, port?: number) =>
    start({ ROLE, WEB_PROCESSES: "1", GRADER_SIZE: "1" }, port);
  const servers = { web: await launch("web"), grader: await launch("grader") };
  const everyone = people.map((person) => new Student(client(servers.web.url, person)));
  const sum = (of: (student: Student) => number) =>
    everyone.reduce((total, each) => total + of(each), 0);

  let cutOff = 0;
  const refusals: string[] = [];
  const note = ({ message, cause }: Error) => {
    const code = (cause as NodeJS.ErrnoException | undefined)?.code;
    if (code) cutOff += Number(code !== "ECONNREFUSED");
    else if (!message.startsWith("429")) refusals.push(message);
  };
  let working = true;
  const work = everyone.map(async (student) => {
    while (working) {
      const steps = [
        student.save(),
        Math.random() < 0.25 && student.watch(),
        Math.random() < 0.25 && student.read(),
        Math.random() < 0.15 && student.submit(),
      ];
      await Promise.all(steps.map((step) => step && step.catch(note)));
      await sleep(Math.random() * 600);
    }
  });

  // A process that is always killed while it warms up would never be caught in the middle of a write.
  const done = { web: () => sum((each) => each.submitted.length), grader: () => db.grade.count() };
  async function atWork(role: keyof typeof done): Promise<void> {
    const [before, since] = [await done[role](), performance.now()];
    while ((await done[role]()) === before) {
      if (performance.now() - since > 300_000)
        throw new Error(
          `The ${role} process has done nothing for five minutes:\n${servers[role].output}`,
        );
      await sleep(100);
    }
  }
  const killed = { web: 0, grader: 0 };
  let left = kills;
  // Side by side, so one may die while the other is down or starting.
  await Promise.all(
    (["web", "grader"] as const).map(async (role) => {
      while (performance.now() - begun < minutes * 60_000 && left-- > 0) {
        await atWork(role);
        await sleep(Math.random() * 1_000);
        await servers[role].stop("SIGKILL");
        killed[role] += 1;
        servers[role] = await launch(role, servers[role].port);
      }
    }),
  );
  working = false;
  await Promise.all(work);
  await drained(db);
  await Promise.all(everyone.map((student) => student.save()));

  const seen = (await Promise.all(everyone.map((student) => student.faults()))).flat();
  // Includes the submissions whose answer was cut off.
  const stored = await db.submission.findMany({
    select: { files: true, attempts: true, grade: { select: { verdict: true } } },
  });
  const faults = {
    "saves missing": sum((each) => each.lostSaves),
    ...Object.fromEntries(
      [
        "lessons missing",
        "passes missing",
        "submissions missing",
        "grades recorded twice",
        "grades with a wrong signature",
      ].map((kind) => [kind, seen.filter((each) => each === kind).length]),
    ),
    "stored submissions with no verdict or a wrong one": stored.filter(
      ({ files, grade }) => grade?.verdict !== verdictFor(unpackFiles(files)),
    ).length,
    "requests answered with an error": refusals.length,
  };
  printTable([
    { what: "kills: web · grader", figure: `${killed.web} · ${killed.grader}` },
    {
      what: "answered: saves · lessons · submissions",
      figure: [
        sum((each) => each.saves),
        sum((each) => each.lessons.length),
        sum((each) => each.submitted.length),
      ].join(" · "),
    },
    {
      what: "interrupted by a kill: requests · grades",
      figure: `${cutOff} · ${stored.filter(({ attempts }) => attempts > 1).length}`,
    },
    ...Object.entries(faults).map(([what, count]) => ({ what, figure: String(count), goal: "0" })),
    { what: "minutes", figure: ((performance.now() - begun) / 60_000).toFixed(1) },
  ]);
  for (const message of new Set(refusals.slice(0, 5))) console.error(message);
  if (Object.values(faults).some(Boolean)) process.exitCode = 1;
});
