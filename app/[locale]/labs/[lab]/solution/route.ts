import { viewerOfRequest } from "@/lib/auth";
import { guarded, json } from "@/lib/site/json-route";
import { findLab } from "@/lib/site/labs";
import { solutionsFor } from "@/lib/site/references";

/** The reference solution, the second solution and the trade-offs, as JSON. They are never part of the page. */
export const GET = guarded(async (request, param) => {
  const lab = await findLab(param("lab"));
  if (!lab) return json({ error: "no-such-lab" }, 404);
  const solutions = await solutionsFor(await viewerOfRequest(request), lab, param("locale"));
  return json(solutions, 200, { "x-robots-tag": "noindex" });
});
