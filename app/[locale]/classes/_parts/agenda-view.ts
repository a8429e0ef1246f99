import { linkTo } from "@/lib/classes/model/assignments";
import { isExam } from "@/lib/classes/model/kinds";
import type { Agenda } from "@/lib/classes/reports/agenda";
import { commentPath } from "@/lib/classes/reports/threads";
import { isOpen } from "@/lib/classes/scoring/result";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/classes";
import { getShownStatus, markOf } from "./marks";
import { clockOf } from "./messages";

/**
 * Renders a student's agenda to texts on the server, so that the home page's script needs no
 * messages.
 */
export function agendaView({ classes, work: all, marked, unread }: Agenda, locale: Locale) {
  const t = messages[locale];
  const work = all.filter(({ assignment }) => isOpen(assignment, Date.now()));
  const unfinished = work.filter(({ result }) => !result.settled);
  // Old overdue work must not push the next due date off the list.
  const shown = [
    ...unfinished.filter(({ result }) => result.status === "overdue").slice(-3),
    ...unfinished.filter(({ result }) => result.status !== "overdue").slice(0, 5),
  ];
  const unreadByPage = new Map(
    unread.map((each) => [`/${locale}/classes/${each.classId}${commentPath(each)}`, each]),
  );
  return {
    title: work.length > 0 ? t.agenda.title : t.list.yours,
    progress:
      work.length > 0 ? t.agenda.progress(work.length - unfinished.length, work.length) : "",
    calendar: [...all, ...marked].some(({ result }) => result.dueAt !== null)
      ? t.agenda.calendar
      : "",
    classes: classes.map(({ id, name }) => ({ name, href: `/${locale}/classes/${id}` })),
    comments: [...unreadByPage].map(([href, { id, author, isForStaff }]) => ({
      href: `${href}#${id}`,
      text: t.agenda[isForStaff ? "reply" : "comment"](author.name),
    })),
    work: shown.map(({ assignment, result, class: classRow }) => ({
      id: assignment.id,
      title: assignment.title[locale],
      href: `/${locale}${linkTo(assignment)}`,
      mark: markOf[getShownStatus(assignment, result)],
      status: t.status[getShownStatus(assignment, result)],
      note: [
        classes.length > 1 && classRow.name,
        isExam(assignment) && t.work.exam(assignment.timeLimit),
        assignment.kind === "problem-set" && t.work.problemSet,
        result.dueAt !== null &&
          `${t.work.due} ${clockOf(locale, classRow.timeZone, true)(result.dueAt)}`,
        result.makeUpOpensAt
          ? t.work.makeUp(clockOf(locale, classRow.timeZone, true)(result.makeUpOpensAt))
          : result.extended && t.work.extended,
      ]
        .filter(Boolean)
        .join(" · "),
    })),
  };
}

export type AgendaView = ReturnType<typeof agendaView>;
