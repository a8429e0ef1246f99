import { viewerOfRequest } from "@/lib/auth";
import { guarded, json } from "@/lib/site/json-route";
import { findLab } from "@/lib/site/labs";
import { solutionsFor } from "@/lib/site/references";

/** The reference solution, the second solution and the trade-offs, as JSON. They are never part of the page. */
export const GET = guarded(async (request, param) => {
  const lab = await findLab(param("lab"));
  if (!lab) return json({ error: "no-such-lab" }, 404);
  const viewer = await viewerOfRequest(request);
  const isForCluster = new URL(request.url).searchParams.get("for") === "cluster";
  const solutions = await solutionsFor(viewer, lab, param("locale"), isForCluster);
  return json(solutions, 200, { "x-robots-tag": "noindex" });
});
