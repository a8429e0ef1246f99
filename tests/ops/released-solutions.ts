/** Asks today's routes for solutions, on a release's site. */
import { expect } from "vitest";
import { GET as labSolution } from "@/app/[locale]/labs/[lab]/solution/route";
import { GET as missionPart } from "@/app/[locale]/missions/[id]/[file]/route";
import type { Viewer } from "@/lib/auth/viewer";
import type { Database } from "@/lib/db";
import { requestFrom } from "../helpers/routes";

/** @param item such as `lab:workqueue` or `mission:connection-refused` */
async function isOpen(db: Database, viewer: Viewer | undefined, item: string): Promise<boolean> {
  const [kind, id = ""] = item.split(":");
  const params = Promise.resolve({ locale: "en", lab: id, id, file: "answer.json" });
  const route = kind === "lab" ? labSolution : missionPart;
  const response = await route(await requestFrom(db, { viewer }), { params });
  expect([200, 401, 403], item).toContain(response.status);
  if (!response.ok) return false;

  // A mission's answer can come without its commands, and then says why.
  return !("refusal" in ((await response.json()) as object));
}

/** Those of the items whose solution the viewer, or a guest, gets. The site records these views. */
export async function listOpenSolutions(
  db: Database,
  viewer: Viewer | undefined,
  items: readonly string[],
): Promise<string[]> {
  const open: string[] = [];
  for (const item of items) if (await isOpen(db, viewer, item)) open.push(item);
  return open;
}
