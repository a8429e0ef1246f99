"use client";
import { Menu } from "@base-ui/react/menu";
import {
  BookOpen,
  Boxes,
  CircleCheckBig,
  CloudUpload,
  Columns2,
  Ellipsis,
  Flag,
  History,
  Keyboard,
  RotateCcw,
  Settings2,
  SquareTerminal,
} from "lucide";
import type { ReactNode } from "react";
import { isStaticSite } from "@/lib/browser/site-url";
import { isPracticeBug } from "@/lib/contract/break-it";
import { buttonClass } from "@/lib/ui/primitives/button-class";
import { useWorkspace } from "./context";
import { useLocale, useWords } from "./words";
import styles from "./more-menu.module.css";
import { usePassWords } from "./success/use-card-contents";
import { useHasKeyboard } from "./use-keyboard";
import { Icon } from "../primitives/icon";
import { Link } from "../primitives/link";

/** The "Report a problem" link's text, and its URL by stage id. */
export interface StageReports {
  readonly label: string;
  readonly urls: Readonly<Record<string, string | undefined>>;
}

export function MoreMenu({ reports }: { readonly reports: StageReports | undefined }): ReactNode {
  const t = useWords().tools;
  const { lab, setup, taskPage, showDialog, copy, canSubmit } = useWorkspace();
  const hasKeyboard = useHasKeyboard();
  const ownEditor = `/${useLocale()}/settings?lab=${lab.id}#terminal`;
  const reportUrl = reports?.urls[taskPage] ?? reports?.urls[lab.groups[0]?.id ?? ""];

  return (
    <Menu.Root>
      <Menu.Trigger
        className={buttonClass({ size: "small", kind: "quiet", iconOnly: true })}
        aria-label={t.more}
      >
        <Icon of={Ellipsis} />
      </Menu.Trigger>
      <Menu.Portal>
        <Menu.Positioner sideOffset={4} align="end" className={styles.layer}>
          <Menu.Popup className={styles.menu}>
            {!copy && (
              <>
                <WorkItems />
                <Menu.Item className={styles.item} onClick={() => showDialog("history")}>
                  <Icon of={History} size={16} /> {t.history}
                </Menu.Item>
                <Menu.Item className={styles.item} onClick={() => showDialog("reset")}>
                  <Icon of={RotateCcw} size={16} /> {t.reset}
                </Menu.Item>
              </>
            )}
            {!lab.isBreakIt && (
              <Menu.Item className={styles.item} onClick={() => showDialog("solution")}>
                <Icon of={Columns2} size={16} /> {t.solution}
              </Menu.Item>
            )}
            <Menu.Separator className={styles.separator} />
            <Menu.Item className={styles.item} onClick={() => showDialog("settings")}>
              <Icon of={Settings2} size={16} /> {t.settings}
            </Menu.Item>
            {hasKeyboard && (
              <Menu.Item className={styles.item} onClick={() => showDialog("shortcuts")}>
                <Icon of={Keyboard} size={16} /> {t.shortcuts}
              </Menu.Item>
            )}
            {canSubmit && !lab.isBreakIt && (
              <Menu.LinkItem className={styles.item} render={<Link href={ownEditor} />}>
                <Icon of={SquareTerminal} size={16} /> {t.ownEditor}
              </Menu.LinkItem>
            )}
            {setup.primer && (
              <Menu.LinkItem className={styles.item} render={<Link href={setup.primer} />}>
                <Icon of={BookOpen} size={16} /> {t.primer}
              </Menu.LinkItem>
            )}
            {reports && reportUrl && (
              <Menu.LinkItem
                className={styles.item}
                href={reportUrl}
                target="_blank"
                rel="noreferrer"
                closeOnClick
              >
                <Icon of={Flag} size={16} /> {reports.label}
              </Menu.LinkItem>
            )}
          </Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.Root>
  );
}

/** The menu items for finished work that have no button in the header. */
function WorkItems(): ReactNode {
  const t = useWords();
  const { lab, stages, inCluster, demonstration, showDialog, submit } = useWorkspace();
  const words = usePassWords();
  return (
    <>
      {stages.pass && (
        <Menu.Item className={styles.item} onClick={() => showDialog("passed")}>
          <Icon of={CircleCheckBig} size={16} /> {words.open}
        </Menu.Item>
      )}
      {inCluster?.runsOwnCode && demonstration.isReady && (
        <Menu.LinkItem className={styles.item} render={<Link href={inCluster.href} />}>
          <Icon of={Boxes} size={16} /> {t.passed.cluster.runOwn}
        </Menu.LinkItem>
      )}
      {isPracticeBug(lab.id) && !isStaticSite() && (
        <Menu.Item className={styles.item} onClick={submit}>
          <Icon of={CloudUpload} size={16} /> {t.submit.submit}
        </Menu.Item>
      )}
    </>
  );
}
