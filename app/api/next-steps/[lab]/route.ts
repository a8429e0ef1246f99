import { listNextSteps } from "@/app/[locale]/_progress/next-steps.server";
import { courseLocale } from "@/lib/content";
import { query } from "@/lib/site/json-route";
import { requireLab } from "@/lib/site/require-lab";

/** Where the viewer continues after a pass in this lab, for `reconcile submit`. */
export const GET = query(async ({ viewer, request, param }) => {
  const lab = await requireLab(param("lab"));
  const locale = await courseLocale(new URL(request.url).searchParams.get("lang"));
  return { steps: await listNextSteps(viewer, lab.id, locale) };
});
