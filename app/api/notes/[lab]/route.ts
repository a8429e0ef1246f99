import { loadOpenLabWork } from "@/lib/classes/reports/agenda";
import { loadLabNotes } from "@/lib/classes/reports/lab-help";
import { classSite } from "@/lib/site/classes";
import { query } from "@/lib/site/json-route";

/** The notes of the viewer's classes on a lab, for the terminal's commands. */
export const GET = query(async ({ viewer, param }) => {
  const site = await classSite();
  const work = await loadOpenLabWork(site, viewer, [param("lab")]);
  return { notes: await loadLabNotes(site, viewer, work) };
});
