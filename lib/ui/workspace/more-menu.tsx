"use client";
import { Menu } from "@base-ui/react/menu";
import {
  BookOpen,
  Columns2,
  Ellipsis,
  History,
  Keyboard,
  RotateCcw,
  Settings2,
  SquareTerminal,
} from "lucide";
import { useLocale, useTranslations } from "next-intl";
import { isStaticSite } from "@/lib/browser/site-url";
import { buttonClass } from "@/lib/ui/primitives/button-class";
import { useWorkspace } from "./context";
import styles from "./more-menu.module.css";
import { useHasKeyboard } from "./use-keyboard";
import { Icon } from "../primitives/icon";
import { Link } from "../primitives/link";

export function MoreMenu() {
  const t = useTranslations("workspace.tools");
  const { lab, setup, showDialog } = useWorkspace();
  const hasKeyboard = useHasKeyboard();
  const ownEditor = `/${useLocale()}/settings?lab=${lab.id}#terminal`;
  return (
    <Menu.Root>
      <Menu.Trigger
        className={buttonClass({ size: "small", kind: "quiet", iconOnly: true })}
        aria-label={t("more")}
      >
        <Icon of={Ellipsis} />
      </Menu.Trigger>
      <Menu.Portal>
        <Menu.Positioner sideOffset={4} align="end" className={styles.layer}>
          <Menu.Popup className={styles.menu}>
            <Menu.Item className={styles.item} onClick={() => showDialog("history")}>
              <Icon of={History} size={16} /> {t("history")}
            </Menu.Item>
            <Menu.Item className={styles.item} onClick={() => showDialog("reset")}>
              <Icon of={RotateCcw} size={16} /> {t("reset")}
            </Menu.Item>
            {!lab.isBreakIt && (
              <Menu.Item className={styles.item} onClick={() => showDialog("solution")}>
                <Icon of={Columns2} size={16} /> {t("solution")}
              </Menu.Item>
            )}
            <Menu.Separator className={styles.separator} />
            <Menu.Item className={styles.item} onClick={() => showDialog("settings")}>
              <Icon of={Settings2} size={16} /> {t("settings")}
            </Menu.Item>
            {hasKeyboard && (
              <Menu.Item className={styles.item} onClick={() => showDialog("shortcuts")}>
                <Icon of={Keyboard} size={16} /> {t("shortcuts")}
              </Menu.Item>
            )}
            {!isStaticSite() && !lab.isBreakIt && (
              <Menu.LinkItem className={styles.item} render={<Link href={ownEditor} />}>
                <Icon of={SquareTerminal} size={16} /> {t("ownEditor")}
              </Menu.LinkItem>
            )}
            {setup.primer && (
              <Menu.LinkItem className={styles.item} render={<Link href={setup.primer} />}>
                <Icon of={BookOpen} size={16} /> {t("primer")}
              </Menu.LinkItem>
            )}
          </Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.Root>
  );
}
