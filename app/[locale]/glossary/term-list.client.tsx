"use client";
import { type ReactNode, useEffect, useState } from "react";
import { flushSync } from "react-dom";
import { fill } from "@/lib/i18n/fill";
import field from "@/lib/ui/primitives/field.module.css";
import { SearchInput } from "@/lib/ui/primitives/search-input";
import { type FilteredTerm, filterTerms } from "./filter-terms";
import styles from "./glossary.module.css";

export interface ListedTerm extends FilteredTerm {
  readonly id: string;
  readonly content: ReactNode;
}

interface Props {
  readonly terms: readonly ListedTerm[];
  readonly words: { readonly filter: string; readonly count: string };
}

/** The glossary's entries, below a field that filters them. */
export function TermList({ terms, words }: Props): ReactNode {
  const [query, setQuery] = useState("");
  const shown = filterTerms(terms, query);

  useEffect(() => {
    // The site's search can link to a term that the filter hides.
    function revealTarget(): void {
      const id = location.hash.slice(1);
      if (document.getElementById(id) || !terms.some((term) => term.id === id)) return;
      flushSync(() => setQuery(""));
      location.replace(location.hash);
    }
    addEventListener("popstate", revealTarget);
    return () => removeEventListener("popstate", revealTarget);
  }, [terms]);

  return (
    <>
      <div className={styles.filter}>
        <label className={field.field}>
          <span className={field.label}>{words.filter}</span>
          <SearchInput
            className={field.control}
            value={query}
            onSearch={setQuery}
            autoCapitalize="none"
            autoComplete="off"
            spellCheck={false}
          />
        </label>
        <span role="status">{fill(words.count, { shown: shown.length, all: terms.length })}</span>
      </div>
      <dl className={styles.terms}>
        {shown.map(({ id, content }) => (
          <div key={id} id={id}>
            {content}
          </div>
        ))}
      </dl>
    </>
  );
}
