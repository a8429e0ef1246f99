import { listAssignedGoals } from "@/lib/classes/reports/assigned-goals";
import { labAssignmentsView } from "@/app/[locale]/classes/_parts/lab-view";
import { getLabAgenda } from "@/lib/classes/reports/agenda";
import { loadAccountCode } from "@/lib/progress/account-code";
import { askedLocale, classSite } from "@/lib/site/classes";
import { query } from "@/lib/site/json-route";

/** The lab page is the same for everyone, so it asks here for the viewer's assignments. */
export const GET = query(async ({ viewer, request, param }) => {
  const site = await classSite();
  const agenda = await getLabAgenda(site, viewer, param("lab"));
  const view = labAssignmentsView(agenda, site.catalog, await askedLocale(request, viewer));
  if (!view) return {};

  const lab = site.catalog.labs.get(param("lab"));
  const accountCode = await loadAccountCode(site.db, viewer, lab ? [lab] : []);
  const goals = listAssignedGoals(site.catalog, agenda.work);
  return { assignments: { ...view, goals, code: accountCode.get(param("lab")) } };
});
