import { type Viewer, viewerOfRequest } from "@/lib/auth";
import { isStaticSite } from "@/lib/browser/site-url";
import { type BreakIt, type Bug, listFirstBugs } from "@/lib/contract/break-it";
import { database } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import {
  admitToBreakIt,
  findBreakIt,
  listDrawableBugs,
  ownBug,
  readBreakItBundle,
} from "@/lib/site/break-it";
import { guarded, json } from "@/lib/site/json-route";
import { fileName } from "../files";
import { faultyVersion } from "../faulty-version";

const headers = { "cache-control": "no-store", "x-robots-tag": "noindex" };

async function drawBug(viewer: Viewer, exercise: BreakIt): Promise<Bug> {
  const drawable = await listDrawableBugs(database(), viewer, exercise);
  return ownBug(database(), viewer.id, exercise, drawable);
}

/** A faulty version, or the script that grades it. Neither is part of the page, because both reveal the reference solution. */
export const GET = guarded(async (request, param) => {
  const exercise = await findBreakIt(param("lab"));
  const file = param("file");
  const numbered = exercise?.bugs.find(({ number }) => file === fileName(number));
  if (!exercise || !(numbered || file === fileName("own") || file === fileName("bundle")))
    throw new Problem("not-found");
  const viewer = isStaticSite() ? null : await viewerOfRequest(request);
  await admitToBreakIt(viewer, exercise);
  if (file === fileName("bundle"))
    return new Response(await readBreakItBundle(exercise), {
      headers: { ...headers, "content-type": "text/plain; charset=utf-8" },
    });
  const own = viewer && !numbered ? await drawBug(viewer, exercise) : undefined;
  // A guest has no bug of their own, and gets one for practice.
  const bug = own ?? numbered ?? listFirstBugs(exercise.bugs)[0]!;
  return json(faultyVersion(exercise, bug, own !== undefined, param("locale")), 200, headers);
});
