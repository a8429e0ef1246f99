import { viewerOfRequest } from "@/lib/auth";
import { getExamQuestions, getLesson, type LessonQuestions } from "@/lib/content";
import { isLocale } from "@/lib/i18n/locales";
import { isPracticeWithheld } from "@/lib/site/practice-answers";

/**
 * One lesson's quiz and predictions, for a review and for the lesson's own page. No other response
 * has the quiz's answers, so an exam withholds them here.
 */
export async function GET(
  request: Request,
  { params }: { params: Promise<{ locale: string; file: string }> },
): Promise<Response> {
  const { locale, file } = await params;
  const id = /^(.+)\.json$/.exec(file)?.[1];
  const loaded = id && isLocale(locale) ? await getLesson(id, locale) : null;
  if (!loaded?.ok) return new Response(null, { status: 404 });

  const { title, original, quiz, dailyReview } = loaded.value;
  const findViewer = () => viewerOfRequest(request);
  const isQuizWithheld = await isPracticeWithheld(findViewer, await getExamQuestions());
  const questions: LessonQuestions = {
    title,
    original,
    quiz: isQuizWithheld ? [] : quiz,
    isQuizWithheld,
    ...dailyReview,
  };
  // With `no-cache`, the Back button could show a copy from before an exam.
  return Response.json(questions, { headers: { "cache-control": "no-store" } });
}
