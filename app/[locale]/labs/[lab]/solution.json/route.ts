import { isStaticSite } from "@/lib/browser/site-url";
import { Problem } from "@/lib/i18n/problem";
import { guarded, json } from "@/lib/site/json-route";
import { findLab } from "@/lib/site/labs";
import { solutionsFor } from "@/lib/site/solutions";

/** The static site's copy of ../solution. Its refusal is a file too. */
export const GET = guarded(async (_request, param) => {
  const lab = isStaticSite() ? await findLab(param("lab")) : null;
  if (!lab) return json({ error: "no-such-lab" }, 404);
  return solutionsFor(null, lab, param("locale")).catch((error: unknown) => {
    if (error instanceof Problem) return { message: error.text };
    throw error;
  });
});
