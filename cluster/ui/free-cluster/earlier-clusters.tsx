import { History, Undo2 } from "lucide";
import { useState, useSyncExternalStore, type ReactNode } from "react";
import type { SavedAttempt } from "@/lib/contract/saved-attempt";
import { mostEarlierClusters } from "@/lib/contract/saved-cluster";
import { languageTag, type Locale } from "@/lib/i18n/locales";
import { Button } from "@/lib/ui/primitives/button";
import { Dialog } from "@/lib/ui/primitives/dialog";
import { Icon } from "@/lib/ui/primitives/icon";
import { Notice } from "@/lib/ui/primitives/notice";
import { Time } from "@/lib/ui/primitives/time";
import { AttemptContents } from "../attempts/attempt-list";
import styles from "../attempts/attempts.module.css";
import { attemptWords } from "../attempts/words";
import { consoleWords } from "../common/words";
import { defaultCluster } from "../store/state";
import type { SavedClusters } from "./saved-clusters";
import type { SavedClusterControl } from "./use-saved-cluster";
import { freeClusterWords } from "./words";

interface Props extends Pick<SavedClusterControl, "choose"> {
  readonly repository: SavedClusters;
  readonly locale: Locale;
}

const useEarlier = ({ subscribeToEarlier, earlier }: SavedClusters): readonly SavedAttempt[] =>
  useSyncExternalStore(subscribeToEarlier, earlier, earlier);

/** Returns to the cluster that was left last. */
export function UndoReset({ repository, choose, locale }: Props): ReactNode {
  const [last] = useEarlier(repository);
  if (!last?.isFinished) return null;

  return (
    <Button size="small" kind="quiet" onClick={() => choose({ key: last.key })}>
      <Icon of={Undo2} size={14} /> {freeClusterWords[locale].undo}
    </Button>
  );
}

/** A button that lists the earlier clusters, and returns to one of them. */
export function EarlierClusters({ repository, choose, locale }: Props): ReactNode {
  const words = freeClusterWords[locale].earlier;
  const earlier = useEarlier(repository);
  const [isOpen, setOpen] = useState(false);
  if (earlier.length === 0) return null;

  return (
    <Dialog
      title={words.title}
      description={words.note(mostEarlierClusters)}
      closeLabel={attemptWords[locale].list.close}
      open={isOpen}
      onOpenChange={setOpen}
      trigger={
        <Button size="small" kind="quiet">
          <Icon of={History} size={14} /> {words.title}
        </Button>
      }
    >
      <ol className={styles.list}>
        {earlier.map((cluster) => (
          <li key={cluster.key}>
            <div className={styles.row}>
              {/* A cluster that was never changed may have no real time. */}
              {cluster.notes.lastChange !== 0 && (
                <Time at={cluster.playedAt} language={languageTag[locale]} />
              )}
              <Button
                size="small"
                onClick={() => {
                  setOpen(false);
                  choose({ key: cluster.key });
                }}
              >
                {words.restore}
              </Button>
            </div>
            <AttemptContents
              work={cluster}
              label={consoleWords[locale].nodes(cluster.notes.nodes ?? defaultCluster.nodes)}
              locale={locale}
            />
          </li>
        ))}
      </ol>
    </Dialog>
  );
}

/** Offers the other version of a cluster that was changed in two places at once, as a lab does for its draft. */
export function ClusterConflict({ repository, choose, locale }: Props): ReactNode {
  const words = freeClusterWords[locale].conflict;
  const other = useEarlier(repository).find(({ isFinished }) => !isFinished);
  if (!other) return null;

  return (
    <Notice tone="info" role="status">
      <div className={styles.row}>
        {words.text}
        <Button size="small" onClick={() => choose({ key: other.key })}>
          {words.useOther}
        </Button>
        <Button size="small" onClick={() => void repository.choose()}>
          {words.keep}
        </Button>
      </div>
    </Notice>
  );
}
