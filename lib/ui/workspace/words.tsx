"use client";
import { createContext, Fragment, use, useMemo, type ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import type * as grading from "@/lib/i18n/messages/grading";
import type * as workspace from "@/lib/i18n/messages/workspace";

export type WorkspaceWords = typeof workspace.en;

interface Words {
  readonly locale: Locale;
  readonly workspace: WorkspaceWords;
  readonly grading: typeof grading.en;
}

const WordsContext = createContext<Words | undefined>(undefined);

/** The page passes the workspace its texts, so that a browser downloads only one language. */
export function WordsProvider({
  locale,
  workspace,
  grading,
  children,
}: Words & { readonly children: ReactNode }): ReactNode {
  const words = useMemo(() => ({ locale, workspace, grading }), [locale, workspace, grading]);
  return <WordsContext value={words}>{children}</WordsContext>;
}

function useProvided(): Words {
  const words = use(WordsContext);
  if (!words) throw new Error("The workspace has no texts. Render it inside <WordsProvider>.");
  return words;
}

export const useLocale = (): Locale => useProvided().locale;
export const useWords = (): WorkspaceWords => useProvided().workspace;
export const useGradingWords = (): Words["grading"] => useProvided().grading;

/** Like `fill`, for values that are elements. */
export function fillNodes(message: string, values: Readonly<Record<string, ReactNode>>): ReactNode {
  return message
    .split(/\{(\w+)\}/)
    .map((part, index) => <Fragment key={index}>{index % 2 ? values[part] : part}</Fragment>);
}
