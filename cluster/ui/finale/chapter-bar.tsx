import { Check, Lock, Play, Unplug } from "lucide";
import type { ReactNode } from "react";
import type { ChapterOutline } from "@/cluster/finale/outline";
import { Icon } from "@/lib/ui/primitives/icon";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import { useFinale } from "./context";
import styles from "./player.module.css";
import type { Run } from "./use-run";

interface Props {
  readonly run: Run;
  readonly current: string;
  /** The ids of the chapters that the student has watched to their end. */
  readonly seen: readonly string[];
  readonly onOpen: (id: string) => void;
  /** The student has pressed a chapter that can't be played. */
  readonly onRefuse: (reason: string) => void;
}

export const iconOf = ({ isFault }: ChapterOutline): typeof Play => (isFault ? Unplug : Play);

/** A button for each chapter. One that can't be played says why. */
export function ChapterBar({ run, current, seen, onOpen, onRefuse }: Props): ReactNode {
  const { outline, words, locale } = useFinale();
  const { chapters, questions, isBusy, failure } = run;

  function findRefusal({ id, condition }: ChapterOutline): string | undefined {
    if (chapters[id] || isBusy) return undefined;
    if (failure || !questions) return words.chapters.stopped;
    return questions[id] ? undefined : (condition?.[locale] ?? words.chapters.notNow);
  }

  return (
    <div className={styles.chapters} role="group" aria-label={words.chapters.label}>
      {outline.chapters.map((one) => {
        const { id, label } = one;
        const refusal = findRefusal(one);
        const isWaiting = isBusy && !chapters[id];
        const isSeen = seen.includes(id) && !chapters[id]?.problem;
        const icon = refusal ? Lock : iconOf(one);
        return (
          <button
            key={id}
            type="button"
            title={refusal}
            aria-current={id === current}
            aria-disabled={isWaiting || refusal !== undefined}
            onClick={() => (refusal ? onRefuse(refusal) : isWaiting || onOpen(id))}
          >
            <Icon of={isSeen ? Check : icon} size={15} />
            {label[locale]}
            {isSeen && <VisuallyHidden>{` (${words.chapters.seen})`}</VisuallyHidden>}
          </button>
        );
      })}
    </div>
  );
}
