import { findOutline } from "@/cluster/ui/finale/outlines";
import { courseLocale } from "@/lib/content";
import { Problem } from "@/lib/i18n/problem";
import { guarded } from "@/lib/site/json-route";
import { listFolders } from "../../folders";

export const GET = guarded(async (_request, param) => {
  const outline = findOutline(param("run"));
  if (!outline) throw new Problem("not-found");
  return listFolders(outline.id, await courseLocale(param("locale")));
});
