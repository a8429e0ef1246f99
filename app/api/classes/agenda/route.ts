import { agendaView } from "@/app/[locale]/classes/_parts/agenda-view";
import { askedLocale, classSite } from "@/lib/site/classes";
import { query } from "@/lib/site/json-route";
import { getAgenda } from "@/lib/classes/reports/agenda";

export const GET = query(async ({ viewer, request }) =>
  agendaView(await getAgenda(await classSite(), viewer), await askedLocale(request, viewer)),
);
