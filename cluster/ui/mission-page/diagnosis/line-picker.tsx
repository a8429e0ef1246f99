import { useId, useState } from "react";
import type { CommandOutput } from "@/lib/contract/mission-diagnosis";
import type { Locale } from "@/lib/i18n/locales";
import field from "@/lib/ui/primitives/field.module.css";
import { SearchInput } from "@/lib/ui/primitives/search-input";
import styles from "./diagnosis.module.css";
import { diagnosisWords } from "./words";

interface Props {
  readonly outputs: readonly CommandOutput[];
  readonly line: string;
  readonly onPick: (line: string) => void;
  readonly locale: Locale;
}

const mostShownLines = 300;

/** The commands with a line that has this text, newest first, each with only those lines. */
function search(outputs: readonly CommandOutput[], text: string): CommandOutput[] {
  const wanted = text.trim().toLowerCase();
  return outputs
    .map((output) => ({
      ...output,
      lines: [...new Set(output.lines)].filter((line) => line.toLowerCase().includes(wanted)),
    }))
    .filter(({ lines }) => lines.length > 0)
    .toReversed();
}

/** Chooses a command, and then one line of its output. The native controls work by keyboard and by touch. */
export function LinePicker({ outputs, line, onPick, locale }: Props) {
  const words = diagnosisWords[locale];
  const name = useId();
  const [text, setText] = useState("");
  const [chosenNumber, setChosenNumber] = useState<number>();
  const found = search(outputs, text);
  const output =
    found.find(({ number }) => number === chosenNumber) ??
    found.find(({ isBeforeFix }) => isBeforeFix) ??
    found[0];
  if (outputs.length === 0) return <p className={styles.note}>{words.noOutput}</p>;

  return (
    <>
      <label className={field.field}>
        <span className={field.label}>{words.search}</span>
        <SearchInput
          className={field.control}
          value={text}
          onSearch={setText}
          autoCapitalize="none"
          autoComplete="off"
          spellCheck={false}
        />
      </label>
      {output ? (
        <>
          <div className={field.field}>
            <label className={field.label} htmlFor={`${name}-command`}>
              {words.command}
            </label>
            <select
              id={`${name}-command`}
              className={field.control}
              value={output.number}
              onChange={({ target }) => setChosenNumber(Number(target.value))}
            >
              {found.map(({ number, command, isBeforeFix }) => (
                <option key={number} value={number}>
                  {isBeforeFix ? command : words.afterFix(command)}
                </option>
              ))}
            </select>
          </div>
          <div
            key={output.number}
            role="radiogroup"
            aria-label={words.lines}
            className={styles.lines}
          >
            {output.lines.slice(0, mostShownLines).map((one) => (
              <label key={one} className={styles.choice}>
                <input
                  type="radio"
                  name={name}
                  checked={one === line}
                  onChange={() => {
                    setChosenNumber(output.number);
                    onPick(one);
                  }}
                />
                <samp translate="no">{one}</samp>
              </label>
            ))}
          </div>
          {output.lines.length > mostShownLines && (
            <p className={styles.note}>{words.more(output.lines.length - mostShownLines)}</p>
          )}
        </>
      ) : (
        <p role="status" className={styles.note}>
          {words.noMatch}
        </p>
      )}
    </>
  );
}
