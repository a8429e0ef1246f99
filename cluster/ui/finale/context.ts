import { createContext, use } from "react";
import type { FinaleOutline } from "@/cluster/finale/outline";
import type { CodeLine } from "@/cluster/finale/protocol";
import type { Locale } from "@/lib/i18n/locales";
import type { OwnParts } from "../store/services";
import type { Drafts, FinaleLabs, FinaleServices } from "./services";
import { finaleWords } from "./words";

export interface FinaleSetting {
  readonly outline: FinaleOutline;
  readonly locale: Locale;
  readonly services: FinaleServices;
  readonly labs: FinaleLabs;
  /** The student's code. It is undefined while it loads. */
  readonly found: OwnParts | undefined;
  /** If the student has asked to run their drafts, `found` includes these. */
  readonly drafts: Drafts | undefined;
  /** Starts a new cluster on the drafts as they are now. Resolves to false, and keeps the run, if that code runs already. */
  readonly runDrafts: () => Promise<boolean>;
  /** Starts a new cluster without the drafts. */
  readonly runFinished: () => void;
  /** The labs that the student has replaced with the reference after a problem. */
  readonly setAside: readonly string[];
  /** Their code for the other labs. */
  readonly running: OwnParts | undefined;
  /** Starts a new cluster, in which the reference also runs in place of these labs. */
  readonly restart: (labs?: readonly string[]) => void;
  readonly showLine: (at: CodeLine) => void;
}

export const FinaleContext = createContext<FinaleSetting | undefined>(undefined);

export function useFinale(): FinaleSetting & { readonly words: typeof finaleWords.en } {
  const setting = use(FinaleContext)!;
  return { ...setting, words: finaleWords[setting.locale] };
}
