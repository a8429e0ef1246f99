import type { Locale } from "@/lib/i18n/locales";
import { Notice } from "@/lib/ui/primitives/notice";
import { StatusMark, type Status } from "@/lib/ui/primitives/status-mark";
import { assignedWords } from "../assigned/words";
import type { SittingState } from "./sitting-state";
import type { SittingStore } from "./sitting-store";
import { examWords } from "./words";

export interface SittingProps {
  readonly store: SittingStore;
  readonly state: SittingState;
  readonly locale: Locale;
  readonly isPractice: boolean;
  /** A guest's practice exam stays in the browser. */
  readonly isGuest?: boolean;
}

function saveStatus({ state, locale, isPractice, isGuest }: SittingProps): [Status, string] {
  const words = examWords[locale];
  const { hasUnsent, isOffline, refusal, isStorageUnavailable } = state;
  if (isPractice) {
    if (isStorageUnavailable) return ["warning", words.practice.unsaved];
    return isGuest ? ["local", words.practice.saved] : ["passed", words.saved];
  }
  if (!hasUnsent) return ["passed", words.saved];
  return isOffline || refusal ? ["warning", words.unsent] : ["queued", words.saving];
}

/** Says where the student's work is. It is no live region, because it changes with each command. */
export function SaveMark(props: SittingProps) {
  const [status, text] = saveStatus(props);
  return <StatusMark status={status}>{text}</StatusMark>;
}

function problemOf({ state, locale, isPractice }: SittingProps): string | undefined {
  const { phase, tasks, hasUnsent, isOffline, isStorageUnavailable } = state;
  const words = examWords[locale];
  const assigned = assignedWords[locale];
  if (isPractice) return isStorageUnavailable ? words.practice.inMemory : undefined;
  if (!isOffline) return undefined;
  if (hasUnsent && isStorageUnavailable) return assigned.offlineWithoutStorage;
  if (phase === "running" && tasks) return words.offline;
  return hasUnsent && phase === "ended" ? assigned.offlineOver : undefined;
}

/** The reason why work is not saved, and what the student should do. */
export function SaveNotice(props: SittingProps) {
  const { refusal } = props.state;
  const text = refusal?.message ?? problemOf(props);
  if (!text) return null;
  return (
    <Notice tone={refusal ? "fail" : "warn"} role="alert">
      {text}
    </Notice>
  );
}
