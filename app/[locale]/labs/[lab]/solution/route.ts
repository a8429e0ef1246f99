import { viewerOfRequest } from "@/lib/auth";
import { guarded, json } from "@/lib/site/json-route";
import { findLab } from "@/lib/site/labs";
import { referenceFor } from "@/lib/site/references";

/** The reference solution, as JSON. It is never part of the page. */
export const GET = guarded(async (request, param) => {
  const lab = await findLab(param("lab"));
  if (!lab) return json({ error: "no-such-lab" }, 404);
  const files = await referenceFor(await viewerOfRequest(request), lab);
  return json({ files }, 200, { "x-robots-tag": "noindex" });
});
