/** Tells people by e-mail that they have unread messages. The e-mail has none of the messages' text. */
import type { Mail } from "@/lib/auth/send-mail";
import { type UserRow, viewerOf } from "@/lib/auth/viewer";
import { localeAmong, locales } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/class-help";
import { listMemberships } from "../members/classes";
import type { ClassSite } from "../model/access";
import { commentPath } from "./threads";
import { listUnread } from "./unread";

export interface Mailer {
  /** The site's address. */
  readonly origin: string;
  send(address: string, mail: Mail): Promise<void>;
}

const minuteMs = 60_000;
/** Somebody who is on the site reads a message within this time, and needs no e-mail. */
const delayMs = 5 * minuteMs;
/** The least time between two e-mails to one person. */
const intervalMs = 60 * minuteMs;
/** An older message is no news. */
const newsMs = 24 * 60 * minuteMs;

/** Any number of processes may run this at once. */
export async function mailUnread(
  site: ClassSite,
  mailer: Mailer,
  now: number,
  signal?: AbortSignal,
): Promise<void> {
  for (const user of await listCandidates(site, now)) {
    if (signal?.aborted) return;
    const mail = await writeMail(site, mailer.origin, user, now);
    if (!mail) continue;
    // A failed e-mail is not sent again, so that a broken mail server delays no other job for long.
    const where = { id: user.id, mailedAt: user.mailedAt };
    const { count } = await site.db.user.updateMany({ where, data: { mailedAt: new Date(now) } });
    if (count === 1) await mailer.send(user.email, mail);
  }
}

/** The people who may get an e-mail now, and have an unread comment that is newer than their last one. */
async function listCandidates({ db }: ClassSite, now: number): Promise<UserRow[]> {
  const comments = await db.lineComment.findMany({
    where: {
      readAt: null,
      createdAt: { gt: new Date(now - newsMs), lte: new Date(now - delayMs) },
    },
    select: {
      authorId: true,
      createdAt: true,
      member: { select: { classId: true, userId: true } },
    },
    orderBy: { createdAt: "asc" },
  });
  if (comments.length === 0) return [];

  // A student's comment is for their class's staff, and any other for the student.
  const newestFor = new Map<string | null, Date>();
  for (const { authorId, createdAt, member } of comments)
    newestFor.set(authorId === member.userId ? member.classId : member.userId, createdAt);
  const classIds = [...new Set(comments.map(({ member }) => member.classId))];
  const entries = await db.classMember.findMany({
    where: {
      classId: { in: classIds },
      OR: [{ role: { not: "student" } }, { comments: { some: { readAt: null } } }],
      user: {
        wantsMail: true,
        disabledAt: null,
        OR: [{ mailedAt: null }, { mailedAt: { lte: new Date(now - intervalMs) } }],
      },
    },
    select: { classId: true, role: true, user: true },
  });
  const users = entries.flatMap(({ classId, role, user }) => {
    const newest = user && newestFor.get(role === "student" ? user.id : classId);
    return newest && newest.getTime() > Number(user.mailedAt) ? [[user.id, user] as const] : [];
  });
  return [...new Map(users).values()];
}

async function writeMail(
  site: ClassSite,
  origin: string,
  user: UserRow,
  now: number,
): Promise<Mail | undefined> {
  const viewer = viewerOf(user);
  const entries = await listMemberships(site.db, viewer);
  const unread = (await listUnread(site, viewer, entries)).filter(
    ({ claimedById }) => (claimedById ?? user.id) === user.id,
  );
  const since = Math.max(Number(user.mailedAt), now - newsMs);
  const news = unread.find(({ createdAt }) => createdAt.getTime() > since);
  if (!news) return undefined;

  const locale = localeAmong(site.languages ?? locales, user.locale);
  const words = messages[locale].mail;
  const { classId, isReply: isStaff } = news;
  const className = entries.find((each) => each.classId === classId)!.class.name;
  const count = unread.filter((each) => each.classId === classId).length;
  const linkTo = (path: string): string => new URL(`/${locale}/classes${path}`, origin).href;
  const link = linkTo(`/${classId}${isStaff ? "/help" : commentPath(news)}`);
  return {
    subject: words.subject(className),
    text: [words[isStaff ? "staff" : "student"](count), link, words.turnOff, linkTo("#mail")].join(
      "\n\n",
    ),
  };
}
