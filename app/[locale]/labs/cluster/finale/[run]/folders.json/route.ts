import { findOutline } from "@/cluster/ui/finale/outlines";
import { viewerOfRequest } from "@/lib/auth";
import { courseLocale } from "@/lib/content";
import { Problem } from "@/lib/i18n/problem";
import { guarded } from "@/lib/site/json-route";
import { listFolders } from "../../folders";

export const GET = guarded(async (request, param) => {
  const outline = findOutline(param("run"));
  if (!outline) throw new Problem("not-found");
  const viewer = await viewerOfRequest(request);
  return listFolders(viewer, outline.id, await courseLocale(param("locale")));
});
