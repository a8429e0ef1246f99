import { viewerOfRequest } from "@/lib/auth";
import { listWithheldFiles } from "@/lib/site/borrowed-files";
import { guarded } from "@/lib/site/json-route";
import { requireLab } from "@/lib/site/require-lab";

/** The given files that the editor hides from the visitor, who may be a guest. */
export const GET = guarded(async (request, param) => {
  const lab = await requireLab(param("lab"));
  return { paths: await listWithheldFiles(await viewerOfRequest(request), lab) };
});
