import { Check } from "lucide";
import type { ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/track-summary";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Icon } from "@/lib/ui/primitives/icon";
import { Link } from "@/lib/ui/primitives/link";
import type { BuiltLab, DoneWork } from "./done-work";
import styles from "./summary.module.css";

interface Props {
  readonly locale: Locale;
  readonly done: DoneWork;
}

export function Totals({ locale, done }: Props): ReactNode {
  const words = messages[locale].totals;
  const totals = [
    ["stages", done.labs.flatMap(({ passed }) => passed).length],
    ["missions", done.problems.filter(({ kind }) => kind === "mission").length],
    ["exercises", done.problems.filter(({ kind }) => kind === "break-it").length],
    ["lessons", done.lessons.length],
  ] as const;
  const shown = totals.filter(([, count]) => count > 0);
  if (shown.length === 0) return null;
  return (
    <ul className={styles.totals}>
      {shown.map(([name, count]) => (
        <li key={name}>
          <strong>{count}</strong> {words[name](count)}
        </li>
      ))}
    </ul>
  );
}

export function WorkSections({ locale, done: { labs, problems } }: Props): ReactNode {
  const text = messages[locale];
  return (
    <>
      {labs.length > 0 && (
        <section aria-labelledby="built">
          <h2 id="built">{text.built}</h2>
          <ul className={styles.labs}>
            {labs.map((lab) => (
              <LabRow key={lab.id} locale={locale} lab={lab} />
            ))}
          </ul>
        </section>
      )}
      {problems.length > 0 && (
        <section aria-labelledby="solved">
          <h2 id="solved">{text.solved}</h2>
          <ul className={styles.checks}>
            {problems.map(({ title, href }) => (
              <li key={href}>
                <Icon of={Check} size={14} /> <Link href={href}>{title}</Link>
              </li>
            ))}
          </ul>
        </section>
      )}
    </>
  );
}

function LabRow({ locale, lab }: { readonly locale: Locale; readonly lab: BuiltLab }): ReactNode {
  const text = messages[locale];
  const { title, href, asked, passed, description } = lab;
  return (
    <li>
      <h3>
        <Link href={href}>{title}</Link>
      </h3>
      {description && <p>{inlineMarkup(description)}</p>}
      {/* Without a description, only the stages say what the reader has built. */}
      <details open={!description}>
        <summary>{text.stages(passed.length, asked.length)}</summary>
        <ul className={styles.checks}>
          {passed.map((stage) => (
            <li key={stage.id}>
              <Icon of={Check} size={14} /> <span>{inlineMarkup(stage.title)}</span>
            </li>
          ))}
        </ul>
      </details>
    </li>
  );
}
