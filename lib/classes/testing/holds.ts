/** Asks what is withheld, for tests. Each function returns "open", or the reason of the hold. */
import type { Viewer } from "@/lib/auth/viewer";
import type { ClassSite } from "../model/access";
import { decideOne, partOfMission, solutionOf } from "../secrecy/access";
import type { Subject } from "../secrecy/decide";

async function ask(site: ClassSite, viewer: Viewer | null, subject: Subject, now?: number) {
  const decision = await decideOne(site, viewer, subject, { now: now ?? Date.now() });
  return decision === "open" ? decision : decision.reason;
}

export function askSolution(
  site: ClassSite,
  viewer: Viewer | null,
  lab: string,
  stages?: string[],
): Promise<string> {
  return ask(site, viewer, solutionOf(site, lab, stages));
}

export function askMission(
  site: ClassSite,
  viewer: Viewer | null,
  kind: Parameters<typeof partOfMission>[0],
  mission: string,
  now?: number,
): Promise<string> {
  return ask(site, viewer, partOfMission(kind, mission), now);
}
