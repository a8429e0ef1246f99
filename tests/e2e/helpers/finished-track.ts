import type { Page } from "@playwright/test";
import type { SourceFiles } from "@/lib/contract/report";
import { composeWorkFile } from "@/lib/progress/client/work-file/format";
import { centralLabs, firstTrack } from "@/tests/first-track/track";
import { listPassedStages } from "@/tests/tracks/steps";
import { loadWorkFile } from "./work-file";

const first = { track: firstTrack, labs: centralLabs };

/** The work file of a student who has finished a track, by default the first. @param changes by lab, files in place of theirs */
export function finishedTrackFile(
  changes: Record<string, SourceFiles> = {},
  { track, labs }: typeof first = first,
): string {
  const now = Date.now();
  const whole = labs.filter(({ manifest, stages }) => stages.length === manifest.groups.length);
  return composeWorkFile({
    drafts: labs.map(({ id, manifest, written }) => {
      const editable = manifest.files.filter(({ readonly }) => !readonly);
      const files = Object.fromEntries(editable.map(({ path }) => [path, written[path]!]));
      return { lab: id, files: { ...files, ...changes[id] }, savedAt: now };
    }),
    stages: track.steps.flatMap(({ id, stages }) => {
      const taken = stages?.map((stage) => stage.id);
      const passed = taken ? listPassedStages({ lab: id, stages: taken }) : [];
      return passed.map((stage) => ({ lab: id, stage, doneAt: now }));
    }),
    passes: whole.map(({ id, manifest }) => ({
      lab: id,
      labVersion: manifest.version,
      passedAt: now,
    })),
    lessons: track.steps.flatMap(({ kind, id }) =>
      kind === "lesson" ? { lesson: id, readAt: now } : [],
    ),
    history: [],
    quizAnswers: [],
    clusterFiles: [],
  }).text;
}

/** Gives this browser that student's work. */
export async function finishTrack(
  page: Page,
  changes?: Record<string, SourceFiles>,
): Promise<void> {
  await loadWork(page, finishedTrackFile(changes));
}

/** @param text the text of a work file */
export async function loadWork(page: Page, text: string): Promise<void> {
  const buffer = Buffer.from(text);
  await page.goto("/en/progress");
  await loadWorkFile(page, { name: "work.json", mimeType: "application/json", buffer });
  await page.getByText("The file was loaded.").waitFor();
}
