import { guarded } from "@/lib/site/json-route";
import { readSiteIndex } from "@/lib/site/site-index";

export const GET = guarded(readSiteIndex);
