import type { ReactNode } from "react";
import { requireNotSitting } from "@/lib/classes/secrecy/exam-missions";
import { Notice } from "@/lib/ui/primitives/notice";
import { Page } from "@/lib/ui/shell/page";
import { orProblem, type ClassPage } from "./open-page";

/** The page that takes the place of one with a mission, while the viewer is taking an exam. */
export async function pageWhileSitting({ scope, locale, me }: ClassPage): Promise<ReactNode> {
  const problem = await orProblem(requireNotSitting(scope.db, scope.viewer));
  if (!problem) return undefined;
  return (
    <Page narrow>
      <h1>{me.class.name}</h1>
      <Notice tone="info">{problem.text[locale]}</Notice>
    </Page>
  );
}
