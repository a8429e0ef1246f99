"use client";

import { useState, type ReactNode } from "react";
import type { CourseMission } from "@/lib/content";
import { isMissionDone } from "@/lib/contract/mission";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/missions";
import { useReader } from "@/lib/progress/client/use-reader";
import { Button } from "@/lib/ui/primitives/button";
import { useHydrated } from "@/lib/ui/primitives/use-hydrated";
import styles from "./missions.module.css";

interface Card extends Pick<CourseMission, "id" | "difficulty" | "needsCode"> {
  readonly card: ReactNode;
}

interface Props {
  readonly locale: Locale;
  readonly topics: readonly { id: string; title: string; missions: readonly Card[] }[];
}

const filterNames = ["topic", "difficulty", "kind", "status"] as const;
type FilterName = (typeof filterNames)[number];

/** The page's query, and a function that changes it. An empty value removes a parameter. */
function useQuery(): [URLSearchParams, (change: Partial<Record<FilterName, string>>) => void] {
  const [, setChanges] = useState(0);
  const query = new URLSearchParams(useHydrated() ? location.search : "");
  return [
    query,
    (change) => {
      const url = new URL(location.href);
      for (const [name, value] of Object.entries(change)) {
        if (value) url.searchParams.set(name, value);
        else url.searchParams.delete(name);
      }
      history.replaceState(history.state, "", url);
      setChanges((count) => count + 1);
    },
  ];
}

/** The missions by topic, with filters that are kept in the URL. */
export function FilteredMissions({ locale, topics }: Props) {
  const text = messages[locale];
  const words = text.filters;
  const reader = useReader();
  const [query, setQuery] = useQuery();
  const options: Record<FilterName, Readonly<Record<string, string>>> = {
    topic: Object.fromEntries(topics.map(({ id, title }) => [id, title])),
    difficulty: text.difficulty,
    kind: { terminal: words.terminal, code: text.needsCode },
    status: { todo: words.todo, done: text.done },
  };
  const chosen = (name: FilterName): string =>
    Object.keys(options[name]).find((value) => value === query.get(name)) ?? "";

  function matches(topic: string, { id, difficulty, needsCode }: Card): boolean {
    const kind = needsCode ? "code" : "terminal";
    const facts = { topic, difficulty, kind, status: isMissionDone(id, reader) ? "done" : "todo" };
    return filterNames.every((name) => chosen(name) === "" || chosen(name) === facts[name]);
  }

  const shown = topics
    .map((topic) => ({
      ...topic,
      missions: topic.missions.filter((one) => matches(topic.id, one)),
    }))
    .filter(({ missions }) => missions.length > 0);
  const countOf = (some: Props["topics"]) => some.flatMap(({ missions }) => missions).length;
  const isFiltered = filterNames.some(chosen);

  return (
    <>
      <section className={styles.filters} aria-label={words.label}>
        <select
          aria-label={words.topic}
          value={chosen("topic")}
          onChange={({ target }) => setQuery({ topic: target.value })}
        >
          <option value="">{words.allTopics}</option>
          {topics.map(({ id, title }) => (
            <option key={id} value={id}>
              {title}
            </option>
          ))}
        </select>
        {(["difficulty", "kind", "status"] as const).map((name) => (
          <fieldset key={name} aria-label={words[name]}>
            {Object.entries(options[name]).map(([value, label]) => (
              <button
                key={value}
                type="button"
                aria-pressed={chosen(name) === value}
                onClick={() => setQuery({ [name]: chosen(name) === value ? "" : value })}
              >
                {label}
              </button>
            ))}
          </fieldset>
        ))}
        <div className={styles.count}>
          <span role="status">{isFiltered && words.shown(countOf(shown), countOf(topics))}</span>
          {isFiltered && (
            <Button
              size="small"
              kind="quiet"
              onClick={() => setQuery({ topic: "", difficulty: "", kind: "", status: "" })}
            >
              {words.clear}
            </Button>
          )}
        </div>
      </section>
      {shown.length === 0 && <p className={styles.none}>{words.none}</p>}
      {shown.map(({ id, title, missions }) => (
        <section key={id} className={styles.module} aria-labelledby={id}>
          <h2 id={id}>{title}</h2>
          <ul className={styles.missions}>{missions.map(({ card }) => card)}</ul>
        </section>
      ))}
    </>
  );
}
