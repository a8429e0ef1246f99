import type { Viewer } from "@/lib/auth/viewer";
import { isStaticSite } from "@/lib/browser/site-url";
import { type AccessByLab, loadReferenceAccess } from "@/lib/classes/secrecy/references";
import { database } from "@/lib/db";
import { referencePolicy } from "./reference-policy";

/** The viewer's access to each lab's reference under this site's policy. A static site has no classes and no passes. */
export async function loadSiteAccess(viewer: Viewer | null): Promise<AccessByLab> {
  const policy = await referencePolicy();
  if (isStaticSite()) return () => (policy === "always" ? "student" : "reference-never");

  return loadReferenceAccess(database(), viewer, policy);
}
