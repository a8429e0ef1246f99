import { viewerOfRequest } from "@/lib/auth";
import { guarded, json } from "@/lib/site/json-route";
import { findLab } from "@/lib/site/labs";
import { listOpenFiles, solutionsFor } from "@/lib/site/solutions";

/**
 * The reference solution, the second solution and the trade-offs, as JSON. They are never part of
 * the page. With `?check`, it only refuses or not, which is no view of them.
 */
export const GET = guarded(async (request, param) => {
  const lab = await findLab(param("lab"));
  if (!lab) return json({ error: "no-such-lab" }, 404);
  const viewer = await viewerOfRequest(request);
  const body = new URL(request.url).searchParams.has("check")
    ? { isWhole: (await listOpenFiles(viewer, lab)) === "all" }
    : await solutionsFor(viewer, lab, param("locale"));
  return json(body, 200, { "x-robots-tag": "noindex" });
});
