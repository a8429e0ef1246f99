"use client";

import { useCallback } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { getJson } from "@/lib/progress/client/http";
import { PartFailure } from "@/lib/ui/loading/part-failure";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import { Link } from "@/lib/ui/primitives/link";
import { Notice } from "@/lib/ui/primitives/notice";
import type { AgendaView } from "./agenda-view";
import styles from "./agenda.module.css";
import { OwnStatus } from "./own-status.client";

async function fetchAgenda(locale: Locale): Promise<AgendaView> {
  const view = await getJson<AgendaView>(`/api/classes/agenda?locale=${locale}`);
  if (!view) throw new Error("The agenda could not be fetched.");
  return view;
}

export default function Agenda({ locale }: { locale: Locale }) {
  const { value: view, failure } = useLoaded(useCallback(() => fetchAgenda(locale), [locale]));
  if (failure) return <PartFailure retry={failure.retry} />;
  if (!view?.classes.length) return null;
  return (
    <section aria-labelledby="agenda" className={styles.agenda}>
      <div className={styles.head}>
        <h2 id="agenda">{view.title}</h2>
        <span>{view.progress}</span>
        {view.classes.map(({ name, href }) => (
          <Link key={href} href={href}>
            {name}
          </Link>
        ))}
        {view.calendar && (
          <a href={`/api/classes/calendar?locale=${locale}`} download>
            {view.calendar}
          </a>
        )}
      </div>
      {view.comments.map(({ href, text }) => (
        <Notice key={href} tone="info">
          <Link href={href}>{text}</Link>
        </Notice>
      ))}
      {view.work.length > 0 && (
        <ul>
          {view.work.map((each) => (
            <li key={each.id}>
              <Link href={each.href}>{each.title}</Link>
              <small>{each.note}</small>
              <OwnStatus
                locale={locale}
                assignment={each.id}
                mark={each.mark}
                status={each.status}
              />
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}
