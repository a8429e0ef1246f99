"use client";

import { useRouter } from "next/navigation";
import { type ReactNode, useRef, useState, useTransition } from "react";
import type { Decision } from "@/lib/classes/actions/matches";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/class-matches";
import { Button } from "@/lib/ui/primitives/button";
import { classNames } from "@/lib/ui/primitives/class-names";
import field from "@/lib/ui/primitives/field.module.css";
import { Notice } from "@/lib/ui/primitives/notice";
import { type Status, StatusMark } from "@/lib/ui/primitives/status-mark";
import { useHydrated } from "@/lib/ui/primitives/use-hydrated";
import shared from "../../_parts/classes.module.css";
import { DataTable } from "../../_parts/data-table";
import { Choice } from "../../_parts/fields.client";
import { JsonField, send } from "../../_parts/forms.client";
import type { Option } from "../../_parts/options";
import styles from "./matches.module.css";

/** An unconfirmed student, with the roster entries that they may be. */
export interface MatchRow {
  readonly id: string;
  readonly name: string;
  readonly details: string;
  readonly account: string;
  readonly verdict: { readonly status: Status; readonly text: string };
  readonly notes: readonly string[];
  /** The accounts that already have an entry that the student claims. */
  readonly taken: ReactNode;
  readonly entries: readonly Option[];
  readonly suggested: string | undefined;
  /** The only entry with the student's name, if their account has that name too. */
  readonly namesake: string | undefined;
}

/** The choices of a row, besides the id of a free entry or of the student's own. */
const later = "";
const remove = "remove";

interface Props {
  locale: Locale;
  url: string;
  rows: readonly MatchRow[];
  /** A long list shows only its first rows. */
  total: number;
}

export function ConfirmStudents({ locale, url, rows, total }: Props): ReactNode {
  const words = messages[locale];
  const router = useRouter();
  const hydrated = useHydrated();
  const [chosen, setChosen] = useState<Readonly<Record<string, string>>>({});
  const [state, setState] = useState<{ busy?: true; done?: true; error?: string }>({});
  const [isRefreshing, startRefresh] = useTransition();
  const outcome = useRef<HTMLDivElement>(null);

  function choiceOf({ id, entries, suggested = later }: MatchRow): string {
    const choice = chosen[id] ?? suggested;
    // Somebody else may have taken the chosen entry since.
    const isOffered = [id, remove, ...entries.map(({ value }) => value)].includes(choice);
    return isOffered ? choice : later;
  }
  const decisions = rows
    .filter((row) => choiceOf(row) !== later)
    .map((row): Decision => {
      const choice = choiceOf(row);
      return { memberId: row.id, entryId: choice === remove ? null : choice };
    });
  const removals = decisions.filter(({ entryId }) => entryId === null).length;
  const byName = rows.flatMap((row) =>
    row.namesake && choiceOf(row) === later ? [[row.id, row.namesake] as const] : [],
  );

  function chooseByName(): void {
    setChosen({ ...chosen, ...Object.fromEntries(byName) });
    outcome.current?.focus();
  }

  async function confirm(): Promise<void> {
    setState({ busy: true });
    const { error } = await send(locale, url, { decisions });
    setState(error ? { error } : { done: true });
    // The pressed button may be about to disappear, and would take the focus with it.
    outcome.current?.focus();
    startRefresh(() => router.refresh());
  }

  return (
    <section className={styles.matches}>
      {rows.length > 0 && (
        <>
          <div className={shared.bar}>
            <h2>{words.title(total)}</h2>
            <Button
              kind="primary"
              busy={state.busy ?? isRefreshing}
              disabled={!hydrated || decisions.length === 0}
              onClick={() => void confirm()}
            >
              {words.submit(decisions.length - removals, removals)}
            </Button>
          </div>
          <p className={shared.note}>{words.text}</p>
          {byName.length > 0 && (
            <p>
              <Button size="small" disabled={!hydrated} onClick={chooseByName}>
                {words.chooseByName(byName.length)}
              </Button>
            </p>
          )}
        </>
      )}
      <div ref={outcome} role="status" tabIndex={-1}>
        {(state.error ?? state.done) && (
          <Notice tone={state.error ? "fail" : "ok"} className={shared.block}>
            {state.error ?? words.done}
          </Notice>
        )}
      </div>
      {rows.length > 0 && (
        <DataTable
          label={words.title(total)}
          className={classNames(shared.stacked, styles.table)}
          head={[words.student, words.check, words.entry]}
        >
          {rows.map((row) => (
            <tr key={row.id}>
              <th scope="row">
                {row.name}
                {row.details && <small>{row.details}</small>}
                <small>{row.account}</small>
              </th>
              <td>
                <StatusMark status={row.verdict.status} wrap>
                  {row.verdict.text}
                </StatusMark>
                {row.notes.map((note) => (
                  <small key={note}>{note}</small>
                ))}
                {row.taken}
              </td>
              <td>
                <select
                  aria-label={words.entryOf(`${row.name} (${row.account})`)}
                  className={field.control}
                  value={choiceOf(row)}
                  disabled={!hydrated}
                  onChange={({ target }) => setChosen({ ...chosen, [row.id]: target.value })}
                >
                  <option value={later}>{words.later}</option>
                  {row.entries.map(({ value, label }) => (
                    <option key={value} value={value}>
                      {label}
                    </option>
                  ))}
                  <option value={row.id}>{words.asNew}</option>
                  <option value={remove}>{words.remove}</option>
                </select>
              </td>
            </tr>
          ))}
        </DataTable>
      )}
    </section>
  );
}

export function PairFields({
  locale,
  joined,
  free,
}: {
  locale: Locale;
  joined: readonly Option[];
  free: readonly Option[];
}): ReactNode {
  const words = messages[locale];
  const [memberId, setMemberId] = useState("");
  const [entryId, setEntryId] = useState("");
  const [answersOf, setAnswersOf] = useState("");
  const unchosen = { value: "", label: words.choose };
  return (
    <>
      <Choice
        label={words.student}
        options={[unchosen, ...joined]}
        value={memberId}
        onChange={({ target }) => setMemberId(target.value)}
        required
      />
      <Choice
        label={words.entry}
        options={[unchosen, ...free.filter(({ value }) => value !== memberId)]}
        value={entryId}
        onChange={({ target }) => setEntryId(target.value)}
        required
      />
      <Choice
        label={words.answersOf.label}
        options={[
          { value: "", label: words.answersOf.neither },
          { value: "entry", label: words.answersOf.entry },
          { value: "account", label: words.answersOf.account },
        ]}
        value={answersOf}
        onChange={({ target }) => setAnswersOf(target.value)}
      />
      <JsonField
        name="decisions"
        value={[{ memberId, entryId, answersOf: answersOf || undefined }]}
      />
    </>
  );
}
