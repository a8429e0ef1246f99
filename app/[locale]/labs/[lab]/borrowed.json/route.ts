import { viewerOfRequest } from "@/lib/auth";
import { courseLocale } from "@/lib/content";
import { showBorrowed } from "@/lib/contract/borrowed-files";
import { openBorrowed } from "@/lib/site/borrowed-files";
import { guarded } from "@/lib/site/json-route";
import { requireLab } from "@/lib/site/require-lab";

/** The text of each borrowed file for this visitor. The lab's page is the same for all, so it has only declarations. */
export const GET = guarded(async (request, param) => {
  const lab = await openBorrowed(await viewerOfRequest(request), await requireLab(param("lab")));
  return showBorrowed(lab.borrowed, await courseLocale(param("locale")));
});
