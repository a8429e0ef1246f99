/** Loads the holds. To withhold something new, add a source to the table at the end. */
import { group, max } from "d3-array";
import type { Viewer } from "@/lib/auth/viewer";
import type { SitePolicy } from "@/lib/config/references";
import { missionLab } from "@/lib/contract/mission";
import { timedExams } from "@/lib/db/exam-kinds";
import { dayMs } from "../basics/time";
import type { ClassSite } from "../model/access";
import { findClosingTime, notYetDue } from "../model/assignments";
import type { CatalogLab } from "../model/catalog";
import { entriesThatAre } from "../model/entry-status";
import { computeSittingClock, phaseOf, withSittingTerms } from "../model/exam-clock";
import { parseItem } from "../model/item";
import { readPool } from "../model/json-columns";
import { labIdOf, withholdingKinds } from "../model/kinds";
import { selectEntriesOf } from "../model/own-entries";
import type { Audience, Hold, SubjectKind } from "./decide";
import { listDrawnMissions, loadResultsHolds } from "./exam-solutions";

interface Request {
  readonly site: ClassSite;
  readonly viewer: Viewer | null;
  readonly kind: SubjectKind;
  readonly now: number;
}

const outsiders: Audience = { kind: "outsiders" };
export const activeClass = { archivedAt: null };

const idsOf = (rows: readonly { item: string }[]): Set<string> =>
  new Set(rows.flatMap(({ item }) => labIdOf(parseItem(item)) ?? []));

/** The holds of the host's or the course's policy. A static site has no others. */
export function listPolicyHolds(policy: Partial<SitePolicy>): Hold[] {
  const { references = "always", heldLabs = new Set() } = policy;
  if (references !== "always") {
    const until = references === "never" ? Infinity : "pass";
    const kinds = ["solution", "commands"] as const;
    return [{ reason: references, audience: { kind: "students" }, kinds, until }];
  }
  const audience = { kind: "non-staff" } as const;
  return [
    { reason: "author", audience, kinds: ["solution"], ids: heldLabs, until: "pass-or-release" },
  ];
}

/** A query filter for the labs and missions whose solution a class has not released. */
export const unreleasedWork = {
  kind: { in: [...withholdingKinds] },
  withholdReference: true,
  class: activeClass,
};

async function loadHomeworkHolds({ site: { db }, viewer, kind }: Request): Promise<Hold[]> {
  const hold = { reason: "assigned", kinds: [kind] } as const;
  const ownEntries = viewer && { ...selectEntriesOf(viewer), ...entriesThatAre.listed };
  const inClasses = (members: object | null) => ({
    ...unreleasedWork,
    class: { ...activeClass, ...(members && { members }) },
  });

  const where = inClasses(ownEntries && { none: ownEntries });
  const elsewhere = await db.assignment.groupBy({ by: ["item"], where });
  const holds: Hold[] = [{ ...hold, audience: outsiders, ids: idsOf(elsewhere), until: "pass" }];
  if (!ownEntries) return holds;

  const own = await db.assignment.groupBy({
    by: ["classId", "item"],
    where: inClasses({ some: ownEntries }),
  });
  for (const [classId, rows] of group(own, (row) => row.classId)) {
    const audience = { kind: "class", classId } as const;
    holds.push({ ...hold, audience, ids: idsOf(rows), until: "pass-or-release" });
  }
  return holds;
}

/** Hidden tests that follow their lab's solution have its holds. An author's are otherwise for staff. */
async function loadHiddenTestHolds(request: Request): Promise<Hold[]> {
  const { site, kind } = request;
  const labs = [...site.catalog.labs.values()];
  const listLabs = (access: CatalogLab["hiddenTests"]): string[] =>
    labs.flatMap(({ id, hiddenTests = "closed" }) => (hiddenTests === access ? id : []));
  const following = listLabs("with-solution");
  const closed = listLabs("closed");
  const ofSolutions = [...listPolicyHolds(site), ...(await loadHomeworkHolds(request))];
  return [
    {
      reason: "author-tests",
      audience: { kind: "students" },
      kinds: [kind],
      ids: new Set(closed),
      until: Infinity,
    },
    ...ofSolutions.map((hold) => {
      // A staff member can be a student in another class.
      const covered = hold.audience.kind === "class" ? [...following, ...closed] : following;
      const ids = new Set(covered.filter((id) => hold.ids?.has(id) ?? true));
      return { ...hold, kinds: [kind], ids };
    }),
  ];
}

/** What an exam of tasks withholds while it runs. Naming only its own missions would reveal its pools. */
async function coverOfExam({ site, kind }: Request, examId: string | null) {
  if (kind !== "answer") return { kinds: [kind] };
  const where = { examId: examId ?? "", kind: "question" };
  const tasks = await site.db.examTask.findMany({ where, select: { pool: true } });
  return { kinds: [kind], ids: new Set(tasks.flatMap(({ pool }) => readPool(pool) ?? [])) };
}

/** An exam holds from its first opening, and one of a single mission from when it is assigned. */
async function loadExamHolds(request: Request): Promise<Hold[]> {
  const { site, now } = request;
  const rows = await site.db.assignment.findMany({
    where: {
      ...timedExams,
      class: activeClass,
      exam: { assignments: { some: notYetDue(new Date(now)) } },
    },
    include: { extensions: true },
  });

  const holds: Hold[] = [];
  for (const [examId, sections] of group(rows, (row) => row.examId)) {
    const { classId, kind } = sections[0]!;
    if (kind === "exam" && sections.every(({ opensAt }) => now < Number(opensAt))) continue;
    const cover =
      kind === "exam"
        ? ({ reason: "exam-running", ...(await coverOfExam(request, examId)) } as const)
        : ({ reason: "exam-ahead", kinds: ["hints", "debrief"], ids: idsOf(sections) } as const);
    const hold = { ...cover, until: max(sections, findClosingTime)! };
    holds.push({ ...hold, audience: { kind: "class", classId } }, { ...hold, audience: outsiders });
  }
  return holds;
}

/** No sitting lasts longer than this: at most a day of time limit, plus a day of extra time. */
const longestSittingMs = 2 * dayMs;

async function loadSittingHolds(request: Request): Promise<Hold[]> {
  const { site, viewer, kind, now } = request;
  // Guests keep playing. Otherwise one class's exam would close the missions of a public site.
  const isPersonal = kind === "setup" || kind === "help";
  if (isPersonal && !viewer) return [];
  const own = viewer ? [{ member: selectEntriesOf(viewer) }] : [];
  // The exam's own hold covers the sittings within its time, so only these concern other people.
  const outsideExamTime = [
    { round: { gt: 0 } },
    { pausedSeconds: { gt: 0 } },
    { assignment: { opensAt: { gt: new Date(now) } } },
  ];
  const sittings = await site.db.examSitting.findMany({
    where: {
      startedAt: { gt: new Date(now - longestSittingMs) },
      member: { role: "student", class: activeClass },
      assignment: timedExams,
      OR: isPersonal ? own : [...own, ...outsideExamTime],
    },
    include: withSittingTerms,
  });

  const holds: Hold[] = [];
  for (const sitting of sittings) {
    const clock = computeSittingClock(sitting);
    if (phaseOf(clock, now) !== "running") continue;
    const { assignment, memberId: entryId } = sitting;
    const hold = { audience: { kind: "entry", entryId }, until: clock.endsAt! } as const;
    if (isPersonal) holds.push({ ...hold, reason: "sitting", kinds: [kind] });
    else if (assignment.kind === "mission-exam")
      holds.push({ ...hold, reason: "sitting", kinds: [kind], ids: idsOf([assignment]) });
    else {
      const cover = await coverOfExam(request, assignment.examId);
      const running = { ...hold, ...cover, reason: "exam-running" } as const;
      holds.push(running, { ...running, audience: outsiders });
    }
  }
  return holds;
}

/** The hints and the debrief of a mission that the viewer has drawn come with the exam's results. */
async function loadDrawHolds({ site: { db }, viewer, kind }: Request): Promise<Hold[]> {
  const draws = viewer ? await listDrawnMissions(db, viewer.id) : [];
  const active = draws.filter(({ isArchived }) => !isArchived);

  const holds: Hold[] = [];
  for (const ofExam of group(active, ({ exam }) => exam.id).values()) {
    const { exam, entryId } = ofExam[0]!;
    const ids = new Set(ofExam.map(({ mission }) => missionLab(mission)));
    for (const hold of await loadResultsHolds(db, exam))
      holds.push({ ...hold, audience: { kind: "entry", entryId }, kinds: [kind], ids });
  }
  return holds;
}

/** The first hold that applies explains a refusal, so those that reveal nothing come first. */
const sources: readonly [readonly SubjectKind[], (request: Request) => Promise<Hold[]>][] = [
  [["solution", "commands"], async ({ site }) => listPolicyHolds(site)],
  [["hints", "debrief", "answer"], loadExamHolds],
  [["hints", "debrief", "answer", "setup", "help"], loadSittingHolds],
  [["hints", "debrief"], loadDrawHolds],
  [["solution", "debrief"], loadHomeworkHolds],
  [["hidden-tests"], loadHiddenTestHolds],
];

/** The holds on one kind of subject that may concern this viewer. */
export async function loadHolds(request: Request): Promise<Hold[]> {
  const wanted = sources.filter(([kinds]) => kinds.includes(request.kind));
  return (await Promise.all(wanted.map(([, load]) => load(request)))).flat();
}
