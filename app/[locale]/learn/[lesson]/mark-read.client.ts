import { readerProgress } from "@/lib/progress/client/reader";

/** Marks a lesson as read when the reader follows a link. Without storage, the link still leads on. */
export function markReadOnLeaving(lesson: string): void {
  void readerProgress()
    .then((progress) => progress.markLessonRead(lesson))
    .catch(() => undefined);
}
