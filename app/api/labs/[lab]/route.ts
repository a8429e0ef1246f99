import { viewerOfRequest } from "@/lib/auth";
import { courseLocale } from "@/lib/content";
import { guarded } from "@/lib/site/json-route";
import { readKit } from "@/lib/site/lab-kit";
import { requireLab } from "@/lib/site/require-lab";

/** A lab for `reconcile get`. Guests get it too, like the lab's page. */
export const GET = guarded(async (request, param) => {
  const lab = await requireLab(param("lab"));
  const locale = await courseLocale(new URL(request.url).searchParams.get("lang"));
  return readKit(await viewerOfRequest(request), lab, locale);
});
