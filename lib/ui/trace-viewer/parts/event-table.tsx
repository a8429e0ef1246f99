"use client";
import { useEffect, useRef, useState } from "react";
import { bisectLeft } from "d3-array";
import type { Locale } from "@/lib/i18n/locales";
import { traceMessages } from "@/lib/i18n/messages/trace";
import { Button } from "@/lib/ui/primitives/button";
import { Scrollable } from "@/lib/ui/primitives/scrollable";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import type { TraceLens } from "../lens";
import { lastAtMost } from "../model/search";
import type { TraceModel } from "../model/trace-model";
import type { RunView } from "../use-run-view";
import { ms, number } from "../words/format";
import { describeEvent } from "../words/describe-event";
import { Glyph } from "./glyph";
import styles from "./event-table.module.css";
import { ProcessName } from "./process-name";

const pageSize = 50;

interface EventTableProps {
  readonly model: TraceModel;
  readonly run: RunView;
  readonly locale: Locale;
  readonly lens: TraceLens | undefined;
  readonly focus: number | undefined;
  readonly focusIsEnd: boolean;
  /** Virtual time that a running simulation has got to; later events are not listed. */
  readonly until?: number;
}

/**
 * The same events in words, a page at a time; the page follows the chosen event.
 *
 * The table has pages because a screen reader cannot search a virtualized one.
 */
export function EventTable({
  model,
  run,
  locale,
  lens,
  focus,
  focusIsEnd,
  until = Infinity,
}: EventTableProps) {
  const words = traceMessages[locale];
  const { at } = run;
  const chosen = run.isChosen ? at : -1;
  const listedCount = lastAtMost(run.selection.list, lastAtMost(model.time, until)) + 1;
  const chosenPage = Math.floor(
    Math.min(Math.max(0, listedCount - 1), bisectLeft(run.selection.list, at)) / pageSize,
  );
  const [browsed, setBrowsed] = useState({ home: chosenPage, page: chosenPage });
  const lastPage = Math.max(0, Math.ceil(listedCount / pageSize) - 1);
  const page = Math.min(lastPage, browsed.home === chosenPage ? browsed.page : chosenPage);
  const rows = [
    ...run.selection.list.slice(page * pageSize, Math.min(listedCount, (page + 1) * pageSize)),
  ];
  const turnPage = (by: number) =>
    setBrowsed({ home: chosenPage, page: Math.min(lastPage, Math.max(0, page + by)) });
  const caption = words.tableHead.caption(
    number(listedCount === 0 ? 0 : page * pageSize + 1, locale),
    number(page * pageSize + rows.length, locale),
    number(listedCount, locale),
  );

  const chosenRow = useRef<HTMLTableRowElement>(null);

  // Only the table scrolls, and only to a row that is out of sight.
  useEffect(() => {
    const pane = chosenRow.current?.closest(`.${styles.tableScroll}`);
    if (!chosenRow.current || !pane) return;
    const row = chosenRow.current.getBoundingClientRect();
    const paneRect = pane.getBoundingClientRect();
    if (row.top < paneRect.top || row.bottom > paneRect.bottom)
      pane.scrollTop += row.top - paneRect.top - paneRect.height / 2;
  }, [at, page]);

  return (
    <div className={styles.tablePart}>
      <Scrollable label={words.table} className={styles.tableScroll}>
        <table className={styles.table}>
          <caption>{caption}</caption>
          <thead>
            <tr>
              <th scope="col">{words.tableHead.time}</th>
              <th scope="col">{words.tableHead.process}</th>
              <th scope="col">{words.tableHead.what}</th>
            </tr>
          </thead>
          <tbody>
            {rows.map((index) => {
              const event = model.trace.events[index]!;
              const broken = index === focus && !focusIsEnd;
              return (
                <tr
                  key={index}
                  ref={index === at ? chosenRow : undefined}
                  data-chosen={index === chosen}
                  data-focus={broken}
                  aria-current={index === chosen ? "true" : undefined}
                >
                  <td>
                    <button
                      type="button"
                      className={styles.rowTime}
                      onClick={() => run.moveTo(index)}
                    >
                      {ms(model.time[index]!, locale)}
                      {index === chosen && (
                        <VisuallyHidden> ({words.tableHead.current})</VisuallyHidden>
                      )}
                    </button>
                  </td>
                  <td>
                    <ProcessName process={event.process} locale={locale} lens={lens} />
                  </td>
                  <td>
                    <span className={styles.rowWhat}>
                      <Glyph kind={event.kind} />{" "}
                      <span>
                        {describeEvent(model, index, locale, lens, until)}
                        {broken && (
                          <strong className={styles.rowFocus}> {words.event.focus}</strong>
                        )}
                      </span>
                    </span>
                  </td>
                </tr>
              );
            })}
          </tbody>
        </table>
      </Scrollable>
      {lastPage > 0 && (
        <div className={styles.pages}>
          <Button size="small" aria-disabled={page === 0} onClick={() => turnPage(-1)}>
            {words.tableHead.previous}
          </Button>
          <Button size="small" aria-disabled={page === lastPage} onClick={() => turnPage(1)}>
            {words.tableHead.next}
          </Button>
        </div>
      )}
    </div>
  );
}
