import { missionPath, type Markup } from "@/lib/contract/mission";
import { fill, variantOf } from "@/lib/contract/mission-variant";
import type { Locale } from "@/lib/i18n/locales";
import type { SearchDocument } from "@/lib/search/index-file";
import type { Project } from "../read/project";
import type { CourseLesson } from "../model/types";

/** A mission's text is much shorter than a lesson's section, so the same words would otherwise rank it lower. */
const weight = 1.2;

function plainText(markup: Markup): string {
  return markup
    .map((node) => {
      if (typeof node === "string") return node;
      if (node.isUnshown) return "";
      return plainText(node.children) + (["p", "li", "pre"].includes(node.tag) ? " " : "");
    })
    .join("");
}

/** Missions are found by their symptoms: the title, the summary and the story. Their lesson, hints and debrief would give the cause away. */
export function listMissionDocuments(
  project: Project,
  lessons: readonly CourseLesson[],
  locale: Locale,
  other: Locale | undefined,
): SearchDocument[] {
  const listed = new Set(lessons.flatMap(({ missions }) => missions.map(({ id }) => id)));
  return project.missions.flatMap((folder): SearchDocument[] => {
    if (!folder.ok || !listed.has(folder.value.mission.id)) return [];
    const { mission } = folder.value;
    const { id, title, summary, outage } = mission;
    const story = fill(plainText(mission.story[locale]), variantOf(mission, 1).values);
    return [
      {
        kind: "mission",
        path: missionPath(locale, id),
        title: title[locale],
        within: outage?.company ?? "",
        otherTitle: other && title[other],
        // An id names the symptom too, often in other words than the title.
        keywords: `${id} ${summary[locale]} ${outage?.company ?? ""}`,
        literals: [id, title[locale], summary[locale]],
        text: `${summary[locale]} ${story}`.trim(),
        weight,
      },
    ];
  });
}
