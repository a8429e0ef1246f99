import type { Viewer } from "@/lib/auth/viewer";
import { isStaticSite } from "@/lib/browser/site-url";
import { missionItem } from "@/lib/classes/model/item";
import {
  type AccessByLab,
  loadReferenceAccess,
  type MissionsByLab,
} from "@/lib/classes/secrecy/references";
import { getAllMissions } from "@/lib/content";
import { database } from "@/lib/db";
import { referencePolicy } from "./reference-policy";

export async function loadMissionsByLab(): Promise<MissionsByLab> {
  const missions = await getAllMissions();
  return (lab) =>
    missions.filter(({ sourceLabs }) => sourceLabs?.includes(lab)).map(({ id }) => missionItem(id));
}

/** The viewer's access to each lab's reference under this site's policy. A static site has no classes and no passes. */
export async function loadSiteAccess(viewer: Viewer | null): Promise<AccessByLab> {
  const policy = await referencePolicy();
  if (isStaticSite()) return () => (policy === "always" ? "student" : "reference-never");

  return loadReferenceAccess(database(), viewer, policy, await loadMissionsByLab());
}
