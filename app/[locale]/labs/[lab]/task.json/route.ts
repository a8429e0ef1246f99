import { courseLocale, getLabTexts } from "@/lib/content";
import { allStages } from "@/lib/contract/open-problem";
import { guarded } from "@/lib/site/json-route";
import { requireLab } from "@/lib/site/require-lab";
import { splitTask } from "../stage-tasks";

/** Each stage's task as Markdown, for a question that the student copies. */
export const GET = guarded(async (_request, param) => {
  const lab = await requireLab(param("lab"));
  const locale = await courseLocale(param("locale"));
  const texts = await getLabTexts(lab.id, locale);
  return splitTask(texts?.ok ? texts.value.markdown.instructions : "", allStages(lab), locale);
});
