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

/** Any number of processes may run this at once. An e-mail that fails is tried again after the interval. */
export async function mailUnread(
  site: ClassSite,
  mailer: Mailer,
  now: number,
  signal?: AbortSignal,
): Promise<void> {
  const { db } = site;
  const at = new Date(now);
  for (const user of await listCandidates(site, now)) {
    if (signal?.aborted) return;
    const mail = await writeMail(site, mailer.origin, user, now);
    if (!mail) continue;
    const { id, mailTriedAt } = user;
    const { count } = await db.user.updateMany({
      where: { id, mailTriedAt },
      data: { mailTriedAt: at },
    });
    if (count === 0) continue;
    await mailer.send(user.email, mail);
    await db.user.updateMany({ where: { id }, data: { mailedAt: at } });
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
        OR: [{ mailTriedAt: null }, { mailTriedAt: { lte: new Date(now - intervalMs) } }],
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
  const news = unread.filter(({ createdAt }) => createdAt.getTime() > since);
  const classes = entries.flatMap((entry) => {
    const first = news.find(({ classId }) => classId === entry.classId);
    return first ? { ...entry.class, first } : [];
  });
  if (classes.length === 0) return undefined;

  const locale = localeAmong(site.languages ?? locales, user.locale);
  const words = messages[locale].mail;
  const linkTo = (path: string): string => new URL(`/${locale}/classes${path}`, origin).href;
  const paragraphs = classes.map(({ id, name, first }) => {
    const count = unread.filter(({ classId }) => classId === id).length;
    const link = linkTo(`/${id}${first.isForStaff ? "/help" : commentPath(first)}`);
    return `${words.count(count, name)}\n${link}`;
  });
  return {
    subject: words.subject(new Intl.ListFormat(locale).format(classes.map(({ name }) => name))),
    text: [...paragraphs, `${words.turnOff}\n${linkTo("#mail")}`].join("\n\n"),
  };
}
