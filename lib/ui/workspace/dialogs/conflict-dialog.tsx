"use client";
import { fillCount } from "@/lib/i18n/fill-count";
import { Button } from "@/lib/ui/primitives/button";
import { Dialog, DialogClose } from "@/lib/ui/primitives/dialog";
import { useWorkspace } from "../context";
import { useDraftStatus } from "../use-drafts";
import { useMoment } from "../use-moment";
import { betterVersion, filesOnlyIn } from "../versions";
import { useWords } from "../words";
import { Comparison } from "./comparison";
import styles from "./versions.module.css";

/** Two versions of the code: says which is newer, where it is from and what differs, and asks which to go on with. Both stay in the history. */
export function ConflictDialog() {
  const t = useWords();
  const moment = useMoment();
  const { services, files: store, dialog, showDialog } = useWorkspace();
  const { conflict } = useDraftStatus(services.drafts);
  if (!conflict) return null;

  // `here` is this browser's version, and `there` is the one that conflicts with it.
  const { here, there, hereSavedAt, thereSavedAt, thereBrowser } = conflict;
  const kind = conflict.isFromGuest ? "guestConflict" : "conflict";
  const better = betterVersion(conflict);

  const sides = [
    {
      side: "here",
      name: t[kind].here,
      files: here,
      savedAt: hereSavedAt,
      newer: hereSavedAt >= thereSavedAt,
      only: filesOnlyIn(here, there),
      keep: t.conflict.keepHere,
    },
    {
      side: "there",
      name: thereBrowser || t[kind].there,
      files: there,
      savedAt: thereSavedAt,
      newer: thereSavedAt > hereSavedAt,
      only: filesOnlyIn(there, here),
      keep: t[kind].keepThere,
    },
  ] as const;

  const choose = (files: typeof here) => {
    void services.drafts.resolve(files);
    showDialog(undefined);
  };

  return (
    <Dialog
      wide
      title={t[kind].title}
      description={t.conflict.lead}
      closeLabel={t.close}
      open={dialog === "conflict"}
      onOpenChange={(open) => showDialog(open ? "conflict" : undefined)}
      actions={
        <>
          <DialogClose render={<Button kind="quiet">{t.conflict.later}</Button>} />
          {sides.map(({ side, files, keep }) => (
            <Button
              key={side}
              kind={side === better ? "primary" : "secondary"}
              onClick={() => choose(files)}
            >
              {keep}
            </Button>
          ))}
        </>
      }
    >
      <ul className={styles.two}>
        {sides.map(({ side, name, savedAt, newer, only }) => (
          <li key={side} data-newer={newer}>
            <strong>{name}</strong>{" "}
            {newer && <span className={styles.newer}>{t.conflict.newer}</span>}
            <span className={styles.detail}>
              {moment(savedAt)} · {fillCount(t.conflict.only, only)}
            </span>
          </li>
        ))}
      </ul>
      <Comparison
        paths={store.ownPaths(here, there)}
        left={here}
        right={there}
        leftName={sides[0].name}
        rightName={sides[1].name}
        same={t.conflict.same}
      />
    </Dialog>
  );
}
