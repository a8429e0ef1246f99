import { askedLocale, classScope, download } from "@/lib/site/classes";
import { query } from "@/lib/site/json-route";
import { gradebookCsv } from "@/lib/classes/gradebook/csv";
import { selectRows } from "@/lib/classes/gradebook/filter";
import { getGradebook } from "@/lib/classes/gradebook/gradebook";

/** Takes the same filter and order as the table. */
export const GET = query(async ({ viewer, request, param }) => {
  const book = await getGradebook(await classScope(viewer, param("id")));
  const locale = askedLocale(request, viewer);
  const rows = selectRows(book, Object.fromEntries(new URL(request.url).searchParams));
  return download(gradebookCsv(book, rows, locale), "text/csv", `${book.class.name}.csv`);
});
