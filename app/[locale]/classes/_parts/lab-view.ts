import { type Catalog, findLabOf, listStageNumbers } from "@/lib/classes/model/catalog";
import { parseLabPart } from "@/lib/classes/model/item";
import type { OwnWork } from "@/lib/classes/reports/agenda";
import type { Locale } from "@/lib/i18n/locales";
import * as grades from "@/lib/i18n/messages/class-grades";
import * as messages from "@/lib/i18n/messages/classes";
import * as tracks from "@/lib/i18n/messages/tracks";
import type { LabAssignments } from "@/lib/ui/workspace/types";
import { markOf } from "./marks";
import { clockOf, describeShares, lateRule } from "./messages";

/** A lab's assignments in words, so that the lab page needs no class messages in its script. */
export function labAssignmentsView(
  work: OwnWork,
  catalog: Catalog,
  locale: Locale,
): Omit<LabAssignments, "goals"> | undefined {
  if (work.length === 0) return undefined;
  const t = messages[locale];
  const { lab: words } = grades[locale];
  const unfinishedFirst = work.toSorted((a, b) => +a.result.settled - +b.result.settled);

  return {
    label: words.label,
    more: words.more(work.length - 1),
    countsStages: work.some(
      ({ assignment }) =>
        assignment.kind === "stage" ||
        assignment.partialCredit ||
        parseLabPart(assignment.item) !== undefined,
    ),
    items: unfinishedFirst.map(({ assignment, result, class: classRow }) => {
      const { partialCredit, latePenalty } = assignment;
      const stage = assignment.kind === "stage" ? assignment.stage : undefined;
      const lab = findLabOf(catalog, assignment);
      const selected = assignment.kind === "lab" ? assignment.selectedStages : undefined;
      const named = stage ? [stage] : selected;

      const allOrNothing = selected ? words.allSelected : words.all;
      const creditRule = partialCredit
        ? (describeShares(catalog, assignment, locale) ?? words.partial)
        : allOrNothing;
      const facts = [
        result.dueAt !== null &&
          `${t.work.due} ${clockOf(locale, classRow.timeZone, true)(result.dueAt)}`,
        result.extended && t.work.extended,
        result.dueAt !== null &&
          latePenalty > 0 &&
          `${t.work.lateRule} ${lateRule(locale, latePenalty)}`,
        named && lab && words.stage(tracks[locale].stages(listStageNumbers(lab, named))),
        !stage && creditRule,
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
