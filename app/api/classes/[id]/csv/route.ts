import * as z from "zod";
import { askedLocale, classScope, download } from "@/lib/site/classes";
import { query } from "@/lib/site/json-route";
import { csvFormats, csvWriters, withoutReadings } from "@/lib/classes/reports/csv";
import { needsFlags, selectRows } from "@/lib/classes/reports/filter";
import { forScoresOnly } from "@/lib/classes/scoring/grade-cache";
import { getGradebook } from "@/lib/classes/scoring/gradebook";

/** Takes the same filter and order as the table. With `readings=false`, lessons get no column. */
export const GET = query(async ({ viewer, request, param }) => {
  const locale = await askedLocale(request, viewer);
  const asked = Object.fromEntries(new URL(request.url).searchParams);
  const format = z.enum(csvFormats).default("full").parse(asked["format"]);
  const scope = await classScope(viewer, param("id"));
  const hasFlags = format === "short" || needsFlags(asked);
  const book = await getGradebook(hasFlags ? scope : forScoresOnly(scope));
  const name = `${book.class.name}${format === "full" ? "" : `-${format}`}.csv`;
  const rows = selectRows(book, asked);
  const shown = asked["readings"] === "false" ? withoutReadings(book, rows) : { book, rows };
  return download(csvWriters[format](shown.book, shown.rows, locale), "text/csv", name);
});
