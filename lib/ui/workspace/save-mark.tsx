"use client";
import { Popover } from "@base-ui/react/popover";
import {
  BadgeCheck,
  CircleAlert,
  CircleDashed,
  CircleX,
  CloudCheck,
  HardDrive,
  type IconNode,
  Split,
} from "lucide";
import { isStaticSite } from "@/lib/browser/site-url";
import { fill } from "@/lib/i18n/fill";
import { Button } from "@/lib/ui/primitives/button";
import { classNames } from "@/lib/ui/primitives/class-names";
import { useFiles, useWorkspace } from "./context";
import { type SaveView, saveView } from "./save-view";
import { useWords } from "./words";
import styles from "./save-mark.module.css";
import { useDraftStatus } from "./use-drafts";
import header from "./workspace.module.css";
import { Icon } from "../primitives/icon";

const looks: Record<SaveView | "empty", { icon: IconNode; tone: string }> = {
  empty: { icon: CircleDashed, tone: "plain" },
  unsaved: { icon: CircleDashed, tone: "plain" },
  device: { icon: HardDrive, tone: "info" },
  server: { icon: CloudCheck, tone: "info" },
  graded: { icon: BadgeCheck, tone: "ok" },
  failed: { icon: CircleAlert, tone: "fail" },
  conflict: { icon: Split, tone: "warn" },
};
const gradedLooks = {
  verified: { word: "gradedPassed", icon: BadgeCheck, tone: "ok" },
  partial: { word: "graded", icon: CloudCheck, tone: "info" },
  failed: { word: "gradedFailed", icon: CircleX, tone: "fail" },
} as const;

/** Shows where the latest edit is saved. Pressing it opens an explanation. */
export function SaveMark() {
  const t = useWords().save;
  const tools = useWords().tools;
  const {
    services,
    files,
    submission: { state },
    viewer,
    stages: { grade },
    showDialog,
  } = useWorkspace();
  const status = useDraftStatus(services.drafts);
  const stored = state.phase === "stored" ? state : undefined;
  const view = saveView(status, useFiles(files), stored);
  const place = status.isEmpty && view !== "graded" ? "empty" : view;
  const result = grade?.isCoveredByEarlierPass ? "partial" : grade?.verdict.result;
  const graded = view === "graded" && result ? gradedLooks[result] : undefined;
  const word = t[graded?.word ?? place];
  const { icon, tone } = graded ?? looks[place];

  if (view === "conflict") {
    return (
      <Button size="small" className={styles.conflict} onClick={() => showDialog("conflict")}>
        <Icon of={Split} /> {t.resolve}
      </Button>
    );
  }
  const help =
    place === "device" && !viewer.signedIn && !isStaticSite()
      ? "deviceGuestHelp"
      : (`${place}Help` as const);

  return (
    <Popover.Root>
      <Popover.Trigger className={styles.mark} data-tone={tone} data-state={view}>
        <Icon of={icon} size={14} />{" "}
        <span className={classNames(styles.word, header.label)}>
          {word}
          {status.link && ` · ${t.link[status.link]}`}
        </span>
      </Popover.Trigger>
      <Popover.Portal>
        <Popover.Positioner sideOffset={6} align="start" className={styles.layer}>
          <Popover.Popup className={styles.popup}>
            <Popover.Title className={styles.popupTitle}>
              {fill(t.label, { where: word })}
            </Popover.Title>
            <Popover.Description className={styles.popupText}>
              {status.link ? t.linkHelp[status.link] : t[help]}
            </Popover.Description>
            <Popover.Close className={styles.earlier} onClick={() => showDialog("history")}>
              {tools.history}
            </Popover.Close>
          </Popover.Popup>
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  );
}
