import { useEffect, useMemo, useRef, useState } from "react";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/search";
import type { Hit } from "@/lib/search/searcher";
import { snippetOf } from "@/lib/search/snippet";
import { isComposing } from "../primitives/composing";
import { Link } from "../primitives/link";
import styles from "./search.module.css";
import { usePlaceText, useSearchIndex } from "./use-index";

export interface ResultsProps {
  locale: Locale;
  folder: string | undefined;
  /** The search field, which this component turns into a combobox. */
  field: HTMLInputElement;
  onChoose: () => void;
}

const listId = "search-results";

export function Results({ locale, folder, field, onChoose }: ResultsProps) {
  const text = messages[locale];
  const { index: loaded, retry } = useSearchIndex(locale, folder);
  const searcher = loaded?.searcher;
  const [{ query, active }, setState] = useState({ query: field.value, active: 0 });
  const hits = useMemo(() => searcher?.search(query) ?? [], [searcher, query]);
  const list = useRef<HTMLDivElement>(null);

  useEffect(() => {
    const readField = (event?: Event) => {
      if (!(event as InputEvent | undefined)?.isComposing)
        setState({ query: field.value, active: 0 });
    };
    // Text may have arrived since the first render, when nothing was listening yet.
    readField();
    const listening = new AbortController();
    for (const type of ["input", "compositionend"])
      field.addEventListener(type, readField, { signal: listening.signal });
    return () => listening.abort();
  }, [field]);

  useEffect(() => {
    const option = list.current?.children[active] as HTMLElement | undefined;
    const attributes = {
      role: "combobox",
      "aria-controls": listId,
      "aria-expanded": String(hits.length > 0),
      "aria-activedescendant": option?.id ?? "",
    };
    for (const [name, value] of Object.entries(attributes)) field.setAttribute(name, value);
    option?.scrollIntoView({ block: "nearest" });

    const onKey = (event: KeyboardEvent) => {
      const step = { ArrowDown: 1, ArrowUp: hits.length - 1 }[event.key];
      if (isComposing(event) || !option || (step === undefined && event.key !== "Enter")) return;
      event.preventDefault();
      if (step === undefined) option.click();
      else setState({ query, active: (active + step) % hits.length });
    };
    field.addEventListener("keydown", onKey);
    return () => field.removeEventListener("keydown", onKey);
  }, [field, hits, query, active]);

  const status = () => {
    if (retry) return text.failed;
    if (query.trim() === "") return text.hint;
    if (!searcher) return text.loading;
    return hits.length > 0 ? text.count(hits.length) : text.none;
  };

  return (
    <>
      <p role="status" className={styles.status}>
        {status()}{" "}
        {retry && (
          <button type="button" onClick={retry}>
            {text.retry}
          </button>
        )}
      </p>
      <div
        ref={list}
        id={listId}
        role="listbox"
        aria-label={text.results}
        className={styles.results}
        hidden={hits.length === 0}
      >
        {hits.map((hit, index) => (
          <Link
            key={hit.id}
            id={`${listId}-${hit.id}`}
            role="option"
            aria-selected={index === active}
            href={hit.path}
            onClick={onChoose}
          >
            <small>{[text.kinds[hit.kind], hit.within].filter(Boolean).join(" · ")}</small>{" "}
            <strong>{hit.title}</strong> {loaded && <Snippet folder={loaded.folder} hit={hit} />}
          </Link>
        ))}
      </div>
    </>
  );
}

function Snippet({ folder, hit }: { folder: string; hit: Hit }) {
  const parts = snippetOf(usePlaceText(folder, hit.id), hit.terms);
  return (
    <span className={styles.snippet}>
      {parts.map(({ text, isMatch }, index) => (isMatch ? <mark key={index}>{text}</mark> : text))}
    </span>
  );
}
