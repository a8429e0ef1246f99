/** Lists the work that a track asks for, or asked for in an earlier version. */
import { labsOf, missionsOf, readyLessons, type Course } from "@/lib/content";
import { breakItPath } from "@/lib/contract/break-it";
import type { LabManifest } from "@/lib/contract/lab";
import { missionPath } from "@/lib/contract/mission";
import { toStageReference } from "@/lib/contract/split-stages";
import { milestoneStages } from "@/lib/contract/stages";
import type { StepReference, Track } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import type { LabWork, Problem, TrackWork } from "./done-work";

export function listTrackWork(
  { steps, formerSteps = [] }: Track,
  course: Course,
  manifests: readonly LabManifest[],
  locale: Locale,
): TrackWork {
  const all: StepReference[] = [...steps, ...formerSteps.flat()];
  const listIds = (kind: StepReference["kind"]): string[] => [
    ...new Set(all.filter((step) => step.kind === kind).map(({ id }) => id)),
  ];
  const listings = labsOf(readyLessons(course));
  const labs = listIds("lab").flatMap((id) => {
    const manifest = manifests.find((lab) => lab.id === id);
    const title = listings.find((lab) => lab.id === id)?.title;
    return manifest && title ? describeLab(manifest, title, locale) : [];
  });
  const missions = listIds("mission").flatMap((id): Problem[] => {
    const title = missionsOf(course).find((mission) => mission.id === id)?.title;
    return title ? [{ kind: "mission", id, title, href: missionPath(locale, id) }] : [];
  });
  const exercises = listIds("break-it").flatMap((id): Problem[] => {
    const title = listings.find((lab) => lab.id === id)?.breakIt?.title;
    return title ? [{ kind: "break-it", id, title, href: `/${locale}${breakItPath(id)}` }] : [];
  });
  return { lessons: listIds("lesson"), labs, problems: [...missions, ...exercises] };
}

function describeLab(lab: LabManifest, title: string, locale: Locale): LabWork {
  const { id, groups, built, milestone } = lab;
  const stages = groups.map((stage) => ({
    ...toStageReference(stage),
    title: stage.title[locale],
  }));
  const results = [
    ...(built ? [{ stages: groups.map((stage) => stage.id), text: built[locale] }] : []),
    ...(milestone ? [{ stages: milestoneStages(lab), text: milestone.built[locale] }] : []),
  ];
  return { id, title, href: `/${locale}/labs/${id}`, stages, results };
}
