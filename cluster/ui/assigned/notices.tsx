import type { AssignedMissionStatus } from "@/lib/contract/assigned-mission";
import type { Locale } from "@/lib/i18n/locales";
import { Notice } from "@/lib/ui/primitives/notice";
import { StatusMark, type Status } from "@/lib/ui/primitives/status-mark";
import type { SaveState } from "./attempt-autosave";
import { assignedWords } from "./words";

interface Props {
  readonly saveState: SaveState;
  readonly locale: Locale;
}

const marks: Record<AssignedMissionStatus["outcome"], Status> = {
  unfinished: "open",
  verifying: "running",
  passed: "verified",
  unverified: "warning",
  offline: "warning",
};

export function AttemptResultNotice({
  outcome,
  locale,
}: Pick<AssignedMissionStatus, "outcome"> & Pick<Props, "locale">) {
  return <StatusMark status={marks[outcome]}>{assignedWords[locale].outcomes[outcome]}</StatusMark>;
}

/** Why the server doesn't have all of the student's work. */
export function SaveProblems({ saveState, locale, isOver }: Props & { readonly isOver: boolean }) {
  const words = assignedWords[locale];
  const { refusal, isOffline, hasUnsent, isStorageUnavailable } = saveState;
  if (refusal) {
    return (
      <Notice tone="fail" role="alert">
        {refusal.message}
      </Notice>
    );
  }
  if (!isOffline || (isOver && !hasUnsent)) return null;
  return (
    <Notice tone="warn" role="alert">
      {isStorageUnavailable
        ? words.offlineWithoutStorage
        : isOver
          ? words.offlineOver
          : words.offline}
    </Notice>
  );
}
