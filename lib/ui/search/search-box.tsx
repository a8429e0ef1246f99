"use client";

import { useEffect, useRef, useState, type ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { Boundary } from "@/lib/ui/loading/boundary";
import { PartFailure } from "@/lib/ui/loading/part-failure";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import { shortcutKey } from "@/lib/ui/primitives/shortcut-key";
import styles from "./search.module.css";

const loadResults = async () => (await import("./results")).Results;

interface Props {
  locale: Locale;
  /** The path of the folder with this language's index. A static site's pages don't have it. */
  folder: string | undefined;
  text: { search: string; close: string };
  icon: ReactNode;
}

/**
 * The header's search box and its dialog. Every page loads this, so it uses a native dialog, and
 * the results are loaded on first use. The field takes input while they load.
 */
export function SearchBox({ locale, folder, text, icon }: Props) {
  const dialog = useRef<HTMLDialogElement>(null);
  const button = useRef<HTMLButtonElement>(null);
  const [field, setField] = useState<HTMLInputElement | null>(null);
  const [isWanted, setWanted] = useState(false);
  const { value: Results, failure } = useLoaded(loadResults, isWanted);
  const close = () => dialog.current?.close();

  const open = () => {
    dialog.current?.showModal();
    field?.select();
    setWanted(true);
    failure?.retry();
  };

  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (!isShortcut(event) || dialog.current?.open) return;
      // An exam's page hides the search.
      if (button.current && getComputedStyle(button.current).display === "none") return;
      event.preventDefault();
      open();
    };
    document.addEventListener("keydown", onKey);
    return () => document.removeEventListener("keydown", onKey);
  });

  return (
    <>
      <button
        ref={button}
        type="button"
        className={styles.box}
        aria-haspopup="dialog"
        aria-keyshortcuts="/ Control+K Meta+K"
        onClick={open}
      >
        {icon}
        <span>{text.search}</span>
        <kbd aria-hidden translate="no">
          /
        </kbd>
      </button>
      {/* oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-noninteractive-element-interactions -- a click on the backdrop does what Escape does */}
      <dialog
        ref={dialog}
        className={styles.dialog}
        aria-label={text.search}
        onClick={({ target }) => target === dialog.current && close()}
      >
        <div className={styles.bar}>
          {icon}
          <input
            ref={setField}
            aria-label={text.search}
            autoComplete="off"
            autoCapitalize="off"
            spellCheck={false}
            enterKeyHint="go"
          />
          <button type="button" onClick={close}>
            {text.close}
          </button>
        </div>
        {Results && field && (
          <Boundary>
            <Results locale={locale} folder={folder} field={field} onChoose={close} />
          </Boundary>
        )}
        {failure && <PartFailure retry={failure.retry} />}
      </dialog>
    </>
  );
}

/** Ctrl+K, ⌘K, or a slash that is not being typed into a field. An editor or terminal that handles the key keeps it. */
function isShortcut(event: KeyboardEvent): boolean {
  const { ctrlKey, metaKey, shiftKey, target, defaultPrevented } = event;
  const key = shortcutKey(event);
  if (defaultPrevented) return false;
  if (ctrlKey || metaKey) return key === "k" && !shiftKey;
  return key === "/" && !(target as Element).closest("input, textarea, select, [role=textbox]");
}
