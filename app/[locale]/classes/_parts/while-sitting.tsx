import type { ReactNode } from "react";
import { partOfMission, requireOpen } from "@/lib/classes/secrecy/access";
import { Notice } from "@/lib/ui/primitives/notice";
import { Page } from "@/lib/ui/shell/page";
import { orProblem, type ClassPage } from "./open-page";

/** The page that takes the place of one with a mission, while the viewer is taking an exam. */
export async function pageWhileSitting(
  { scope, locale, me }: ClassPage,
  mission: string,
): Promise<ReactNode> {
  const problem = await orProblem(
    requireOpen(scope, scope.viewer, partOfMission("setup", mission)),
  );
  if (!problem) return undefined;
  return (
    <Page narrow>
      <h1>{me.class.name}</h1>
      <Notice tone="info">{problem.text[locale]}</Notice>
    </Page>
  );
}
