import { courseLocale } from "@/lib/content";
import { guarded } from "@/lib/site/json-route";
import { readPublicKit } from "@/lib/site/lab-kit";
import { requireLab } from "@/lib/site/require-lab";

/** A lab for `reconcile get`. It is public, like the lab's page. */
export const GET = guarded(async (request, param) => {
  const lab = await requireLab(param("lab"));
  const locale = await courseLocale(new URL(request.url).searchParams.get("lang"));
  return readPublicKit(lab, locale);
});
