/** Asks who may read a lab's solution, on a server and in a static site. */
import type { Viewer } from "@/lib/auth/viewer";
import { isStaticSite } from "@/lib/browser/site-url";
import { decideAll, solutionOf } from "@/lib/classes/secrecy/access";
import { decide, type Decision, guestStanding, type Subject } from "@/lib/classes/secrecy/decide";
import { listPolicyHolds } from "@/lib/classes/secrecy/holds";
import { getCatalog } from "./catalog";
import { classSite } from "./classes";
import { loadSitePolicy } from "./reference-policy";

/** Decides about subjects of one kind. Asking is no view of them. */
export async function decideOnSite(
  viewer: Viewer | null,
  subjects: readonly Subject[],
): Promise<Decision[]> {
  if (!isStaticSite()) return decideAll(await classSite(), viewer, subjects);

  const policy = await loadSitePolicy();
  // A file host has no classes and cannot verify a pass, so nothing lifts a hold there.
  const holds = listPolicyHolds(policy).map((hold) => ({ ...hold, reason: "never" as const }));
  return subjects.map((subject) => decide(holds, guestStanding, subject, Date.now()));
}

/** The decision about each of these labs' whole solutions, by the lab's id. */
export async function decideSolutions(
  viewer: Viewer | null,
  labs: readonly string[],
): Promise<Map<string, Decision>> {
  const catalog = await getCatalog();
  const subjects = labs.map((lab) => solutionOf({ catalog }, lab));
  const decisions = await decideOnSite(viewer, subjects);
  return new Map(labs.map((lab, index) => [lab, decisions[index]!]));
}
