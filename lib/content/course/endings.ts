import { demonstrationPath } from "@/lib/contract/demonstration";
import {
  endingChapters,
  finales,
  listFinaleLabs,
  type EndingChapterId,
  type FinaleId,
} from "@/lib/contract/finale";
import type { TrackEnding, TrackStep } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import { builtInDemonstrations } from "../schema/built-in";
import type { EndingEntry } from "../schema/track";
import type { CourseLesson } from "../model/types";

/** It has a track's ending, or the reason why the course cannot offer that ending. */
interface ResolvedEnding {
  readonly ending?: TrackEnding;
  readonly problem?: string;
}

/** A course of one's own has the cluster's page only if it has the cluster's lesson or a mission. */
export function hasClusterPage(lessons: readonly CourseLesson[]): boolean {
  const written = lessons.filter(({ status }) => status === "ready");
  return written.some(({ id, missions }) => id === "capstone" || missions.length > 0);
}

export function resolveEnding(
  locale: Locale,
  { mission, demonstration, finale, chapter }: EndingEntry,
  steps: readonly TrackStep[],
  lessons: readonly CourseLesson[],
): ResolvedEnding {
  if (demonstration) return resolveDemonstration(locale, demonstration, steps, lessons);
  if (finale) return resolveFinale(locale, finale, chapter, lessons);
  const last = steps.at(-1);
  if (last?.kind !== "mission" || last.id !== mission)
    return { problem: `the track ends with mission "${mission}". Make that its last step` };
  return { ending: { kind: "mission", id: last.id, title: last.title, href: last.href } };
}

function resolveFinale(
  locale: Locale,
  id: FinaleId,
  chapter: EndingChapterId | undefined,
  lessons: readonly CourseLesson[],
): ResolvedEnding {
  const written = lessons.filter(({ status }) => status === "ready");
  const labs = written.flatMap((lesson) => lesson.labs.map((lab) => lab.id));
  const missing = listFinaleLabs(id, chapter).filter((lab) => !labs.includes(lab));
  if (missing.length > 0) {
    return {
      problem: `the finale needs labs that the course lacks: ${missing.join(", ")}. Add them, or remove \`finale\``,
    };
  }

  const href = `/${locale}${finales[id].path}`;
  if (!chapter) return { ending: { kind: "finale", id, title: finales[id].title[locale], href } };

  const title = endingChapters[chapter].title[locale];
  return { ending: { kind: "finale", id, chapter, title, href: `${href}#${chapter}` } };
}

function resolveDemonstration(
  locale: Locale,
  lab: string,
  steps: readonly TrackStep[],
  lessons: readonly CourseLesson[],
): ResolvedEnding {
  const step = steps.find(({ kind, id }) => kind === "lab" && id === lab);
  if (!step) {
    return {
      problem: `the track ends with the demonstration of lab "${lab}". Add that lab as a step`,
    };
  }
  if (!builtInDemonstrations.includes(lab)) {
    return {
      problem: `lab "${lab}" has no demonstration of a student's code. These labs have one: ${builtInDemonstrations.join(", ")}`,
    };
  }
  if (!hasClusterPage(lessons)) {
    return {
      problem: `a demonstration runs on the cluster's page. Add a mission or the lesson "capstone" to the course`,
    };
  }
  const href = demonstrationPath(locale, lab);
  return { ending: { kind: "demonstration", id: lab, title: step.title, href } };
}
