import type { Locale } from "@/lib/i18n/locales";
import { StatusMark, type Status } from "@/lib/ui/primitives/status-mark";
import type { TaskProgress } from "./mission-work";
import { useExamWords } from "./problem-set-words";

const statuses: Record<TaskProgress, Status> = {
  untouched: "planned",
  started: "open",
  undiagnosed: "open",
  unfinished: "open",
  done: "passed",
  dropped: "warning",
};

interface Props {
  readonly progress: TaskProgress | undefined;
  readonly locale: Locale;
  readonly className?: string | undefined;
}

/** Says what is left to do in a task, and never whether an answer is right. */
export function ProgressMark({ progress = "untouched", locale, className }: Props) {
  const words = useExamWords(locale);
  return (
    <StatusMark status={statuses[progress]} className={className}>
      {words.progress[progress]}
    </StatusMark>
  );
}
