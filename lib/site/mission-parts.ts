import { viewerOfRequest } from "@/lib/auth";
import { isStaticSite } from "@/lib/browser/site-url";
import { mayOpenExamMission, requireNotSitting } from "@/lib/classes/secrecy/exam-missions";
import { releaseMissionIfDue } from "@/lib/classes/secrecy/exam-solutions";
import {
  maySeeSolution,
  recordSolutionView,
  requireMissionPartAllowed,
  withoutSolution,
} from "@/lib/classes/secrecy/mission-answers";
import type { MissionListing, MissionParts } from "@/lib/contract/mission";
import { database } from "@/lib/db";
import { referencePolicy } from "./reference-policy";
import { serverReady } from "./startup";

type Part = MissionParts[keyof MissionParts];

/** Whether the mission exists for this visitor. A static site has none that is for exams only. */
export async function isVisible(
  request: Pick<Request, "method" | "url" | "headers">,
  { id, examOnly }: MissionListing,
): Promise<boolean> {
  if (!examOnly) return true;
  if (isStaticSite()) return false;
  await serverReady();
  const viewer = await viewerOfRequest(request);
  return viewer !== null && mayOpenExamMission(database(), viewer, id);
}

/** A part of a mission, as far as the site's policy lets this visitor see it. Throws a Problem if a class withholds it. */
export async function visiblePart(
  request: Request,
  { id: mission, kind, examOnly }: MissionListing,
  name: keyof MissionParts,
  part: Part,
): Promise<Part> {
  if (name === "mission") {
    // This part has each cause's setup and evidence. An exam's page gets it from the exam's route.
    if (kind === "try-it" || isStaticSite()) return part;
    await serverReady();
    const viewer = await viewerOfRequest(request);
    // Guests keep playing. Otherwise one class's exam would close the missions of a public site.
    if (viewer) await requireNotSitting(database(), viewer);
    if (viewer && examOnly) await releaseMissionIfDue(database(), viewer.id, mission);
    return part;
  }
  const policy = await referencePolicy();
  const isRestricted = "solution" in part && policy !== "always";
  // A file host cannot verify a pass, so `after-pass` works like `never` there.
  if (isStaticSite()) return isRestricted ? withoutSolution(part, "never") : part;
  await serverReady();
  const viewer = await viewerOfRequest(request);
  await requireMissionPartAllowed(database(), viewer, mission, name);
  if (viewer) await releaseMissionIfDue(database(), viewer.id, mission);
  // The debrief names the cause too, so the view counts even if the commands are left out.
  if (viewer && name === "answer") await recordSolutionView(database(), viewer, mission);
  return isRestricted && !(await maySeeSolution(database(), viewer, mission, policy))
    ? withoutSolution(part, policy)
    : part;
}
