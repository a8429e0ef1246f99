/**
 * A course with drafts is published from a copy that lacks their files (see
 * scripts/shared/course/drafts.ts). Its course.yaml and glossary are the author's, so that messages
 * have the right lines. A record says which of their entries to skip.
 */
import type { ContentFiles } from "../files/files";
import type { LeftOutDrafts } from "../model/known-ids";
import type { CourseManifest, ManifestTrack } from "../model/types";
import type { StepEntry } from "../schema/track";

export const draftsRecord = "content/left-out-drafts.json";

export async function readLeftOutDrafts(files: ContentFiles): Promise<LeftOutDrafts | undefined> {
  const text = await files.read(draftsRecord);
  return text === null ? undefined : (JSON.parse(text) as LeftOutDrafts);
}

/** Removes the drafts and the labs that are left out, and each module that has nothing else. */
export function removeDraftLessons(
  modules: CourseManifest["modules"],
  drafts: LeftOutDrafts,
): CourseManifest["modules"] {
  const isPublished = (id: string) => !drafts.lessons.includes(id);
  return modules.flatMap((module) => {
    const lessons = module.lessons
      .filter(({ id }) => isPublished(id))
      .map((lesson) => ({
        ...lesson,
        assumes: lesson.assumes.filter(isPublished),
        labs: lesson.labs.filter((id) => !drafts.labs.includes(id)),
      }));
    return lessons.length > 0 ? { ...module, lessons } : [];
  });
}

/** Removes the drafts' steps from the tracks and the default path, and each track that has no others. */
export function removeDraftSteps(manifest: CourseManifest, drafts: LeftOutDrafts): CourseManifest {
  function isPublished(step: StepEntry): boolean {
    const { lesson, lab = step["break-it"], mission = "" } = step;
    if (lesson) return !drafts.lessons.includes(lesson);
    return lab ? !drafts.labs.includes(lab) : !drafts.missions.includes(mission);
  }

  function adaptTrack(track: ManifestTrack): ManifestTrack | [] {
    const steps = track.steps.filter(isPublished);
    if (steps.length === 0) return [];

    const formerSteps = track.formerSteps.filter((former) => former.some(isPublished));
    // A finale also needs labs that are no steps.
    const mayLoseFinale = track.ending?.finale !== undefined && drafts.labs.length > 0;
    const isAdapted = steps.length < track.steps.length || mayLoseFinale;
    return { ...track, steps, formerSteps, ...(isAdapted && { adapted: true }) };
  }

  const { tracks, path } = manifest;
  return {
    ...manifest,
    tracks: tracks.flatMap(adaptTrack),
    ...(path && {
      path: {
        ...path,
        start: path.start.filter(isPublished),
        order: path.order.filter(isPublished),
      },
    }),
  };
}
