import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { Link } from "@/lib/ui/primitives/link";
import { mistakes } from "../../live/mistakes";
import { swappableParts } from "../../live/swappable-parts";
import styles from "../common/console.module.css";
import { describeOwnFiles } from "../showcase/own-files";
import { allSources, sourceIcons } from "./drawing";
import { defaultCluster } from "../store/state";
import type { PanelProps } from "../store/store";
import { RejectionNote } from "../common/rejection-note";
import { consoleWords } from "../common/words";

export function PartPanel({
  store,
  state: { parts, sources, isBranch, bootConfig },
  locale,
  lab = "",
  isInCourse,
}: PanelProps & { readonly lab: string | undefined; readonly isInCourse: boolean }) {
  const { part: words, sources: names } = consoleWords[locale];
  const part = swappableParts.find((one) => one.lab === lab);
  const mistake = mistakes[lab];
  if (!part || !mistake) return <p className={styles.note}>{words.choose}</p>;
  const files = store.compiled.files[lab];
  const hasOwn = files !== undefined;
  const rejection = parts?.rejections?.[lab];
  const locked = bootConfig.mission ? words.locked : words.unfinished;

  return (
    <section className={styles.card} aria-labelledby="cluster-part">
      <div className={styles.row}>
        <h2 id="cluster-part">{part.name[locale]}</h2>
        {allSources.map((source) => {
          const isOn = source === (sources[lab] ?? "reference");
          return (
            <Button
              key={source}
              size="small"
              kind={isOn ? "primary" : "secondary"}
              aria-pressed={isOn}
              disabled={source === "mine" && !hasOwn}
              onClick={() => store.choose({ [lab]: source })}
            >
              <Icon of={sourceIcons[source]} size={14} /> {names[source]}
            </Button>
          );
        })}
      </div>
      {hasOwn && sources[lab] === "mine" && <p>{inlineMarkup(describeOwnFiles(files, locale))}</p>}
      <p>
        <strong>{names.mistake}</strong> · {inlineMarkup(mistake.text[locale])}
      </p>
      {!isBranch && (
        <div className={styles.row}>
          <Button size="small" onClick={() => store.boot(defaultCluster, mistake.demo)}>
            {words.demo}
          </Button>
          <span className={styles.note}>{words.demoNote}</span>
        </div>
      )}
      <p className={styles.note}>
        {rejection ? (
          <RejectionNote lab={lab} rejection={rejection} locale={locale} />
        ) : isInCourse ? (
          <>
            {parts && !hasOwn && (parts.unavailable.includes(lab) ? words.unavailable : locked)}{" "}
            <Link href={`/${locale}/labs/${lab}`}>{words.lab}</Link>
          </>
        ) : (
          words.leftOut
        )}
      </p>
    </section>
  );
}
