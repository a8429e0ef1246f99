import { viewerOfRequest } from "@/lib/auth";
import { isStaticSite } from "@/lib/browser/site-url";
import { Problem } from "@/lib/i18n/problem";
import { findBreakIt, readBreakItBundle } from "@/lib/site/break-it";
import { admitToBreakIt } from "@/lib/site/break-it-access";
import { guarded, json } from "@/lib/site/json-route";
import { fileName } from "../files";
import { faultyVersion } from "../faulty-version";
import { removeFiles } from "../scope";

const headers = { "cache-control": "no-store", "x-robots-tag": "noindex" };

/** A faulty version, or the script that grades it. Neither is part of the page, because both reveal the reference solution. */
export const GET = guarded(async (request, param) => {
  const exercise = await findBreakIt(param("lab"));
  const file = param("file");
  const numbered = exercise?.bugs.find(({ number }) => file === fileName(number));
  if (!exercise || !(numbered || file === fileName("own") || file === fileName("bundle")))
    throw new Problem("not-found");
  const viewer = isStaticSite() ? null : await viewerOfRequest(request);

  if (file === fileName("bundle")) {
    await admitToBreakIt(viewer, exercise, "any");
    return new Response(await readBreakItBundle(exercise), {
      headers: { ...headers, "content-type": "text/plain; charset=utf-8" },
    });
  }

  const { bug, hiddenFiles, openBugs } = await admitToBreakIt(viewer, exercise, numbered ?? "own");
  const version = faultyVersion(exercise, bug, viewer !== null && !numbered, param("locale"));
  return json({ ...version, lab: removeFiles(version.lab, hiddenFiles), openBugs }, 200, headers);
});
