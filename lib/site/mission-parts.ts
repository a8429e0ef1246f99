import { viewerOfRequest } from "@/lib/auth";
import type { Viewer } from "@/lib/auth/viewer";
import { isStaticSite } from "@/lib/browser/site-url";
import { mayOpenExamMission, partOfMission, requireOpen } from "@/lib/classes/secrecy/access";
import { releaseMissionIfDue } from "@/lib/classes/secrecy/exam-solutions";
import { explainRefusal } from "@/lib/classes/secrecy/explain";
import { recordDebriefView } from "@/lib/classes/secrecy/reference-views";
import type { Answer, MissionAnswer, MissionListing, MissionParts } from "@/lib/contract/mission";
import type { Text } from "@/lib/contract/text";
import { classSite } from "./classes";
import { decideOnSite } from "./reference-access";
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
  return viewer !== null && mayOpenExamMission(await classSite(), viewer, id);
}

/** Removes the commands that solve a mission from its answer, and keeps the debrief. */
export function withoutSolution(answer: MissionAnswer, refusal: Text): MissionAnswer {
  const stripped = ({ debrief }: Answer): Answer => ({ debrief, solution: [], wrongFixes: [] });
  return {
    ...stripped(answer),
    causes: Object.fromEntries(
      Object.entries(answer.causes).map(([id, cause]) => [id, stripped(cause)]),
    ),
    expectedErrors: [],
    refusal,
  };
}

const subjectKinds = { mission: "setup", hints: "hints", answer: "debrief" } as const;

/** Throws if a class withholds the part, and otherwise records that the visitor has seen it. */
async function admit(
  request: Request,
  { id, examOnly }: MissionListing,
  name: keyof MissionParts,
): Promise<Viewer | null> {
  await serverReady();
  const site = await classSite();
  const viewer = await viewerOfRequest(request);
  await requireOpen(site, viewer, partOfMission(subjectKinds[name], id));
  if (!viewer) return null;

  if (examOnly || name !== "mission") await releaseMissionIfDue(site.db, viewer.id, id);
  // The debrief names the cause too, so the view counts even if the commands are left out.
  if (name === "answer") await recordDebriefView(site.db, viewer, id);
  return viewer;
}

/** A part of a mission, as far as this visitor may see it. Throws a Problem if all of it is withheld. */
export async function visiblePart(
  request: Request,
  mission: MissionListing,
  name: keyof MissionParts,
  part: Part,
): Promise<Part> {
  if (name === "mission" && mission.kind === "try-it") return part;
  const viewer = isStaticSite() ? null : await admit(request, mission, name);
  if (!("solution" in part)) return part;

  const [decision = "open"] = await decideOnSite(viewer, [partOfMission("commands", mission.id)]);
  if (decision === "open") return part;
  return withoutSolution(part, explainRefusal(decision, "commands", viewer).text);
}
