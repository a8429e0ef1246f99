import { courseLocale } from "@/lib/content";
import { guarded } from "@/lib/site/json-route";
import { listFolders } from "../folders";

export const GET = guarded(async (_request, param) =>
  listFolders("components", await courseLocale(param("locale"))),
);
