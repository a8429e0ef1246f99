import { viewerOfRequest } from "@/lib/auth";
import { courseLocale } from "@/lib/content";
import { guarded } from "@/lib/site/json-route";
import { listFolders } from "../folders";

export const GET = guarded(async (request, param) =>
  listFolders(await viewerOfRequest(request), "components", await courseLocale(param("locale"))),
);
