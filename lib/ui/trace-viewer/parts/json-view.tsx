import type { Locale } from "@/lib/i18n/locales";
import { traceMessages } from "@/lib/i18n/messages/trace";
import type { Json } from "@/lib/sim";
import { formatBriefly, number } from "../words/format";
import styles from "./parts.module.css";

const maxFields = 24;
/** A nested value of up to this many characters is shown on one line. */
const maxOneLineLength = 44;
const maxLines = 12;

interface JsonViewProps {
  readonly value: Json;
  readonly locale: Locale;
  /** Top fields that differ from the moment compared with: marked by an edge and a word. */
  readonly changed?: ReadonlySet<string>;
  readonly changedWord?: string;
}

/** A value as a short list of its fields; what is nested stands in one line, or, where that would be long, in a line for each of its parts. */
export function JsonView({ value, locale, changed, changedWord }: JsonViewProps) {
  if (typeof value !== "object" || value === null || Array.isArray(value)) {
    return (
      <div className={styles.value}>
        <Value value={value} locale={locale} />
      </div>
    );
  }
  const fields = Object.entries(value);
  return (
    <dl className={styles.fields}>
      {fields.slice(0, maxFields).map(([name, item]) => (
        <div key={name} data-changed={changed?.has(name) ?? false}>
          <dt>{name}</dt>
          <dd>
            <Value value={item as Json} locale={locale} />
            {changed?.has(name) === true && (
              <span className={styles.changedWord}>{changedWord}</span>
            )}
          </dd>
        </div>
      ))}
      {fields.length > maxFields && (
        <div>
          <dt>{traceMessages[locale].states.clipped(number(fields.length - maxFields, locale))}</dt>
        </div>
      )}
    </dl>
  );
}

function Value({ value, locale }: { readonly value: Json; readonly locale: Locale }) {
  if (value === null || value === "" || (Array.isArray(value) && value.length === 0))
    return <code translate="no">–</code>;
  const text = formatBriefly(value, 200);
  if (typeof value !== "object" || text.length <= maxOneLineLength)
    return <code translate="no">{text}</code>;
  const parts = Array.isArray(value)
    ? value.map((item: Json) => formatBriefly(item, 200))
    : Object.entries(value).map(([name, item]) => `${name}: ${formatBriefly(item as Json, 200)}`);
  // New items are usually at the end of a list, so the first ones are omitted.
  const omittedCount = Math.max(0, parts.length - maxLines);
  return (
    <>
      {omittedCount > 0 && (
        <span className={styles.quiet}>
          {traceMessages[locale].states.clipped(number(omittedCount, locale))}
        </span>
      )}
      <ul className={styles.lines}>
        {parts.slice(omittedCount).map((part, index) => (
          <li key={index}>
            <code translate="no">{part}</code>
          </li>
        ))}
      </ul>
    </>
  );
}
