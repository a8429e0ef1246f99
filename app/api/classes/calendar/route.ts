import { askedLocale, classSite, download, siteOrigin } from "@/lib/site/classes";
import { query } from "@/lib/site/json-route";
import { calendarOf } from "@/lib/classes/reports/calendar";
import { getAgenda } from "@/lib/classes/reports/agenda";

export const GET = query(async ({ viewer, request }) => {
  const agenda = await getAgenda(await classSite(), viewer);
  const calendar = calendarOf(
    agenda,
    siteOrigin(request.headers),
    await askedLocale(request, viewer),
  );
  return download(calendar, "text/calendar", "assignments.ics");
});
