import { examCsv, writeCsvByQuestion } from "@/lib/classes/reports/exam-csv";
import { getExamOverview } from "@/lib/classes/reports/exam-overview";
import { askedLocale, classScope, download } from "@/lib/site/classes";
import { query } from "@/lib/site/json-route";

/** The exam's scores by task, or with `?by=question` by question. */
export const GET = query(async ({ viewer, request, param }) => {
  const exam = await getExamOverview(await classScope(viewer, param("id")), param("exam"));
  const locale = await askedLocale(request, viewer);
  const by = new URL(request.url).searchParams.get("by");
  const write = by === "question" ? writeCsvByQuestion : examCsv;
  return download(write(exam, locale), "text/csv", `${exam.shownTitle[locale]}.csv`);
});
