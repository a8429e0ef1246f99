import type { Viewer } from "@/lib/auth/viewer";
import { projectRoot } from "@/lib/config/root";
import { getCourse, getLabTexts, readyLessons } from "@/lib/content";
import { diskFiles } from "@/lib/content/files/files";
import { readLabKit, type LabKit } from "@/lib/content/read/lab-kit";
import type { LabManifest } from "@/lib/contract/lab";
import type { Locale } from "@/lib/i18n/locales";
import { openBorrowed } from "./borrowed-files";
import { starterHashes } from "./starter-hashes";

/** A lab for a student's own editor, with no more than its page shows this viewer. */
export async function readKit(
  viewer: Viewer | null,
  lab: LabManifest,
  locale: Locale,
): Promise<LabKit> {
  const manifest = { ...(await openBorrowed(viewer, lab)), starterHashes: starterHashes(lab) };
  const kit = await readLabKit(diskFiles(projectRoot()), manifest, locale);
  const texts = await getLabTexts(lab.id, locale);
  // The kit has the texts' sources, which include what the page hides.
  const shown = texts?.ok ? texts.value.markdown : { instructions: "", hints: "" };
  const lessons = readyLessons(await getCourse(locale));
  const lesson = lessons.find(({ labs }) => labs.some(({ id }) => id === lab.id));
  return { ...kit, ...shown, lesson: lesson?.id };
}
