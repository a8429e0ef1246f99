import type { Viewer } from "@/lib/auth";
import { database } from "@/lib/db";
import { getDraft } from "@/lib/progress";
import { findChosenBreakIt } from "./break-it";
import { findLab } from "./labs";
import type { LabManifest } from "@/lib/contract/lab";
import { Problem } from "@/lib/i18n/problem";

/** The lab that a request names; throws `unknown-lab`. */
export async function requireLab(id: string): Promise<LabManifest> {
  const lab = await findLab(id);
  if (!lab) throw new Problem("unknown-lab");
  return lab;
}

/**
 * The id of a lab or of an exercise "Break it", which both have drafts; throws `unknown-lab`.
 * A student who has begun a lab can still save after the course has withdrawn it.
 */
export async function requireDraftId(id: string, viewer: Viewer): Promise<string> {
  const isKnown =
    (await findLab(id)) ??
    (await findChosenBreakIt(id)) ??
    (await getDraft(database(), viewer, id));
  if (!isKnown) throw new Problem("unknown-lab");
  return id;
}
