import { listAssignedGoals } from "@/lib/classes/reports/assigned-goals";
import { describeLabHelp } from "@/app/[locale]/classes/_parts/lab-help-view";
import { labAssignmentsView } from "@/app/[locale]/classes/_parts/lab-view";
import { loadOpenLabWork } from "@/lib/classes/reports/agenda";
import { loadAccountCode } from "@/lib/progress/account-code";
import { askedLocale, classSite } from "@/lib/site/classes";
import { query } from "@/lib/site/json-route";

/** The lab page is the same for everyone, so it asks here for the viewer's assignments. */
export const GET = query(async ({ viewer, request, param }) => {
  const site = await classSite();
  const id = param("lab");
  const work = await loadOpenLabWork(site, viewer, [id]);
  const locale = await askedLocale(request, viewer);
  const view = labAssignmentsView(work, site.catalog, locale);
  if (!view) return {};

  const lab = site.catalog.labs.get(id);
  const accountCode = await loadAccountCode(site.db, viewer, lab ? [lab] : []);
  const goals = listAssignedGoals(site.catalog, work);
  const help = await describeLabHelp(site, viewer, work, id, locale);
  return { assignments: { ...view, goals, help, code: accountCode.get(id) } };
});
