import type { Viewer } from "@/lib/auth/viewer";
import { requireStudent, type Scope, type Site } from "../access";
import { listMemberships } from "../classes";
import { loadAttempts, loadGradebook, workOf } from "./gradebook";

/** Everything that a class knows about a student. The student and their instructors get the same. */
export async function getStudentRecord(scope: Scope, memberId: string) {
  const { me, student } = await requireStudent(scope, { id: memberId });
  const book = await loadGradebook(scope, me.class, student);
  const [row] = book.rows;
  const work = workOf(book, row);
  const assigned = work.flatMap(({ assignment }) => assignment.lab ?? []);
  const [attempts = []] = (await loadAttempts(scope, me.class, [student])).values();
  return {
    student,
    work,
    total: row?.total ?? 0,
    lastSeen: row?.lastSeen ?? null,
    attempts: attempts.filter(({ lab }) => assigned.includes(lab)),
    comments: await scope.db.lineComment.findMany({
      where: { memberId, submission: { lab: { in: assigned } } },
      include: { author: { select: { name: true } } },
      orderBy: { createdAt: "asc" },
    }),
    instructors: await scope.db.classMember.findMany({
      where: { classId: scope.classId, role: "instructor", userId: { not: null } },
      select: { name: true },
    }),
  };
}

/** The viewer's assignments and unread comments in all their active classes. */
export async function getAgenda(site: Site, viewer: Viewer) {
  const seats = (await listMemberships(site.db, viewer)).filter((seat) => !seat.class.archivedAt);
  const work = [];
  const unread = [];
  for (const seat of seats.filter(({ role }) => role === "student")) {
    const book = await loadGradebook(site, seat.class, seat);
    const own = workOf(book, book.rows[0]);
    work.push(...own.map((each) => ({ ...each, class: seat.class })));
    const lab = { in: own.flatMap(({ assignment }) => assignment.lab ?? []) };
    const comments = await site.db.lineComment.findMany({
      where: { memberId: seat.id, readAt: null, submission: { lab } },
      include: { author: { select: { name: true } } },
    });
    unread.push(...comments.map((comment) => ({ ...comment, classId: seat.classId })));
  }
  const never = Number.MAX_SAFE_INTEGER;
  work.sort((a, b) => (a.result.dueAt ?? never) - (b.result.dueAt ?? never));
  return { classes: seats.map((seat) => seat.class), work, unread };
}

export type Agenda = Awaited<ReturnType<typeof getAgenda>>;
