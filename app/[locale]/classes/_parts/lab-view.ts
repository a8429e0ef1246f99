import { type Catalog, type CatalogLab, findLabOf } from "@/lib/classes/model/catalog";
import type { LabAgenda } from "@/lib/classes/reports/agenda";
import { selectStages } from "@/lib/contract/split-stages";
import { stageName } from "@/lib/contract/stages";
import type { Locale } from "@/lib/i18n/locales";
import * as grades from "@/lib/i18n/messages/class-grades";
import * as messages from "@/lib/i18n/messages/classes";
import type { LabAssignments } from "@/lib/ui/workspace/types";
import { markOf } from "./marks";
import { clockOf, lateRule } from "./messages";

/** A lab's assignments in words, so that the lab page needs no class messages in its script. */
export function labAssignmentsView(
  { work, comments }: LabAgenda,
  catalog: Catalog,
  locale: Locale,
): LabAssignments | undefined {
  if (work.length === 0) return undefined;
  const t = messages[locale];
  const { lab: words } = grades[locale];
  const unread = comments.filter(({ readAt }) => !readAt);
  const newest = unread[0] ?? comments[0];
  const unfinishedFirst = work.toSorted((a, b) => +a.result.settled - +b.result.settled);
  return {
    label: words.label,
    more: words.more(work.length - 1),
    countsStages: work.some(
      ({ assignment }) => assignment.kind === "stage" || assignment.partialCredit,
    ),
    comments: newest && {
      text: words.comments(comments.length, unread.length),
      href: `/${locale}/classes/${newest.member.classId}/attempts/${newest.submissionId}#${newest.id}`,
    },
    items: unfinishedFirst.map(({ assignment, result, class: classRow }) => {
      const { partialCredit, latePenalty } = assignment;
      const stage = assignment.kind === "stage" ? assignment.stage : undefined;
      const groups = findLabOf(catalog, assignment)?.groups ?? [];
      const wholeLab = partialCredit ? words.partial : words.all;
      const facts = [
        result.dueAt !== null &&
          `${t.work.due} ${clockOf(locale, classRow.timeZone, true)(result.dueAt)}`,
        result.extended && t.work.extended,
        result.dueAt !== null &&
          latePenalty > 0 &&
          `${t.work.lateRule} ${lateRule(locale, latePenalty)}`,
        stage ? words.stage(nameAssignedStage(groups, stage, locale)) : wholeLab,
        result.basis !== "excused" && words.points(result.score, result.maximum),
      ];
      return {
        id: assignment.id,
        className: classRow.name,
        href: `/${locale}/classes/${classRow.id}#${assignment.id}`,
        mark: markOf[result.status],
        status: t.status[result.status],
        facts: facts.filter(Boolean).join(" · "),
        reminder: result.settled ? undefined : words.submit,
      };
    }),
  };
}

/** A stage's title, or the names of all its parts if it has been split. */
function nameAssignedStage(groups: CatalogLab["groups"], id: string, locale: Locale): string {
  const titles = selectStages(groups, [id]).map(({ title }) => title[locale]);
  if (titles.length <= 1) return titles[0] ?? id;
  return new Intl.ListFormat(locale).format(titles.map(stageName));
}
