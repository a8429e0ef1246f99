import { projectRoot } from "@/lib/config/root";
import { courseLocale, getLabTexts } from "@/lib/content";
import { diskFiles } from "@/lib/content/files/files";
import { labKit } from "@/lib/content/read/lab-kit";
import { guarded } from "@/lib/site/json-route";
import { requireLab } from "@/lib/site/require-lab";

/** A lab for `reconcile get`. It is public, like the lab's page. */
export const GET = guarded(async (request, param) => {
  const lab = await requireLab(param("lab"));
  const locale = await courseLocale(new URL(request.url).searchParams.get("lang"));
  const kit = await labKit(diskFiles(projectRoot()), lab, locale);
  const texts = await getLabTexts(lab.id, locale);
  // The kit has the texts' sources, which include what the page hides.
  const shown = texts?.ok ? texts.value.markdown : { instructions: "", hints: "" };
  return { ...kit, ...shown };
});
