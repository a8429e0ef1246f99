import { courseLocale, getCourse, readyLessons } from "@/lib/content";
import { guarded } from "@/lib/site/json-route";

/** The labs in the order of study, for `reconcile status`. */
export const GET = guarded(async (request) => {
  const locale = await courseLocale(new URL(request.url).searchParams.get("lang"));
  return { labs: readyLessons(await getCourse(locale)).flatMap((lesson) => lesson.labs) };
});
