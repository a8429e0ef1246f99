import * as z from "zod";
import { askedLocale, classScope, download } from "@/lib/site/classes";
import { query } from "@/lib/site/json-route";
import { csvFormats, csvWriters } from "@/lib/classes/reports/csv";
import { selectRows } from "@/lib/classes/reports/filter";
import { getGradebook } from "@/lib/classes/scoring/gradebook";

/** Takes the same filter and order as the table. */
export const GET = query(async ({ viewer, request, param }) => {
  const book = await getGradebook(await classScope(viewer, param("id")));
  const locale = await askedLocale(request, viewer);
  const asked = Object.fromEntries(new URL(request.url).searchParams);
  const format = z.enum(csvFormats).default("full").parse(asked["format"]);
  const name = `${book.class.name}${format === "full" ? "" : `-${format}`}.csv`;
  return download(csvWriters[format](book, selectRows(book, asked), locale), "text/csv", name);
});
