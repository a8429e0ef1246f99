/** Lists the work that a track's steps ask for. */
import { labsOf, missionsOf, readyLessons, type Course } from "@/lib/content";
import { breakItPath } from "@/lib/contract/break-it";
import type { LabManifest } from "@/lib/contract/lab";
import { missionPath } from "@/lib/contract/mission";
import { toStageReference } from "@/lib/contract/split-stages";
import { milestoneStages } from "@/lib/contract/stages";
import type { StepReference } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import type { LabWork, Problem, TrackWork } from "./done-work";

export function listTrackWork(
  steps: readonly StepReference[],
  course: Course,
  manifests: readonly LabManifest[],
  locale: Locale,
): TrackWork {
  const listIds = (kind: StepReference["kind"]): string[] => [
    ...new Set(steps.filter((step) => step.kind === kind).map(({ id }) => id)),
  ];
  const listings = labsOf(readyLessons(course));
  const labs = listIds("lab").flatMap((id) => {
    const manifest = manifests.find((lab) => lab.id === id);
    const title = listings.find((lab) => lab.id === id)?.title;
    return manifest && title ? describeLab(manifest, title, steps, locale) : [];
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

function describeLab(
  lab: LabManifest,
  title: string,
  steps: readonly StepReference[],
  locale: Locale,
): LabWork {
  const { id, groups, built, milestone } = lab;
  const stages = groups.map((stage) => ({
    ...toStageReference(stage),
    title: stage.title[locale],
  }));
  const visits = steps.filter((step) => step.kind === "lab" && step.id === id);
  const asked = new Set(visits.flatMap((step) => (step.stages ?? groups).map((stage) => stage.id)));
  // A milestone's longer text announces the lab's later stages, so its title describes it here.
  const results = [
    ...(built ? [{ stages: groups.map((stage) => stage.id), text: built[locale] }] : []),
    ...(milestone ? [{ stages: milestoneStages(lab), text: milestone.title[locale] }] : []),
  ];
  return { id, title, href: `/${locale}/labs/${id}`, stages, asked: [...asked], results };
}
