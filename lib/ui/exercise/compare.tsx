"use client";
import { Fragment, useId } from "react";
import { knownLanguageKey, type WorkItems } from "@/lib/contract/work-items";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/exercise";
import code from "../mdx/code-block.module.css";
import { OutsideReaderView } from "../mdx/reader-view";
import { getScrollBoxProps } from "../mdx/scrollable";
import { classNames } from "../primitives/class-names";
import { useHydrated } from "../primitives/use-hydrated";
import { useItems } from "../workspace/use-items";
import styles from "./compare.module.css";
import type { ComparedBlock } from "./view";

export interface CompareProps {
  readonly blocks: readonly ComparedBlock[];
  readonly locale: Locale;
  readonly items: WorkItems;
}

/** The same code in a language that the reader knows, above the language that they are learning. */
export function Compare({ blocks, locale, items }: CompareProps) {
  const group = useId();
  const isHydrated = useHydrated();
  const known = useItems(items).texts[knownLanguageKey];
  const choices = blocks.slice(0, -1);
  const chosen = choices.find(({ language }) => language === known) ?? choices[0];
  const taught = blocks.at(-1);
  return (
    <>
      <OutsideReaderView>
        <div role="radiogroup" aria-label={messages[locale].yourLanguage} className={styles.bar}>
          {choices.map((block) => (
            <label key={block.language}>
              <input
                type="radio"
                name={group}
                checked={block === chosen}
                disabled={!isHydrated}
                onChange={() => items.set({ [knownLanguageKey]: block.language })}
              />
              {block.language}
            </label>
          ))}
        </div>
      </OutsideReaderView>
      <div className={styles.choices}>
        {choices.map((block) => (
          <Fragment key={block.language}>
            <p className={styles.name}>{block.language}</p>
            <Block block={block} isHidden={block !== chosen} />
          </Fragment>
        ))}
      </div>
      <p className={styles.taught}>{taught?.language}</p>
      {taught && <Block block={taught} isHidden={false} />}
    </>
  );
}

function Block({ block, isHidden }: { readonly block: ComparedBlock; readonly isHidden: boolean }) {
  return (
    <pre
      {...getScrollBoxProps(block.language)}
      translate="no"
      className={classNames("notranslate", code.code, code.wraps, isHidden && styles.hidden)}
    >
      {block.code}
    </pre>
  );
}
