import { openExamResults } from "@/lib/classes/work/exam-results";
import { classScope } from "@/lib/site/classes";
import { query } from "@/lib/site/json-route";

/** The viewer's tasks with their scores and solutions, once the exam shows them. */
export const GET = query(async ({ viewer, param }) =>
  openExamResults(await classScope(viewer, param("id")), param("exam")),
);
