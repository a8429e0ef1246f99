"use client";
import { useEffect, useState, useSyncExternalStore } from "react";
import { hasBug } from "@/lib/contract/mission";
import type { Locale } from "@/lib/i18n/locales";
import { Button } from "@/lib/ui/primitives/button";
import { Link } from "@/lib/ui/primitives/link";
import { Notice } from "@/lib/ui/primitives/notice";
import { Tabs } from "@/lib/ui/primitives/tabs";
import { commandOf, useIsMac } from "@/lib/ui/workspace/use-keyboard";
import { swappableParts } from "../../live/swappable-parts";
import type { SourceServices } from "../source/services";
import { SourcePanel } from "../source/source-panel";
import styles from "./console.module.css";
import { Drawing } from "./drawing";
import { FaultPanel } from "./fault-panel";
import { FilesPanel } from "./files-panel";
import { MissionPanel, type MissionPanelProps } from "./mission-panel";
import { ObjectEditor } from "./object-editor";
import { PartPanel } from "./part-panel";
import { ConsoleStore, type ClusterServices, type PanelProps } from "./store";
import { Terminal } from "./terminal";
import { Toolbar } from "./toolbar";
import { UnsavedNotice } from "./unsaved-notice";
import { useLinkedMission } from "./use-linked-mission";
import { capstone, consoleWords } from "./words";

interface Props extends Pick<MissionPanelProps, "missions" | "done" | "verified" | "copy"> {
  readonly locale: Locale;
  readonly services: ClusterServices;
  readonly source: SourceServices;
}

/** Files are saved as they are typed. Ctrl+S would only open the browser's dialog for saving the page. */
function useSaveKey(): void {
  const mac = useIsMac();
  useEffect(() => {
    function onKeyDown(event: KeyboardEvent): void {
      if (commandOf(event, true, mac) === "save") event.preventDefault();
    }
    window.addEventListener("keydown", onKeyDown);
    return () => window.removeEventListener("keydown", onKeyDown);
  }, [mac]);
}

export function ClusterConsole({ locale, services, source, ...missions }: Props) {
  const words = consoleWords[locale];
  const [store] = useState(() => new ConsoleStore(services, locale));
  const state = useSyncExternalStore(store.subscribe, store.state, store.state);
  const [selected, select] = useState<string>();
  useSaveKey();
  const problem = useLinkedMission(store, state.scene, missions.missions);
  const panel = { store, state, locale };
  const { mission, seed } = state.scene;
  const isBugHunt = mission !== undefined && hasBug(mission);
  const mine = Object.values(state.sources).filter((source) => source === "mine").length;
  const hasAny = Object.keys(state.parts?.own ?? {}).length > 0;
  return (
    <div className={styles.console}>
      <header className={styles.head}>
        <div>
          <h1>{words.title}</h1>
          <p className={styles.note}>
            <span role="status">
              {!state.parts
                ? words.compiling
                : hasAny
                  ? words.yours(mine, swappableParts.length)
                  : words.noneYours}
            </span>{" "}
            <Link href={`/${locale}/learn/${capstone.lesson}`}>{words.lesson}</Link>
          </p>
        </div>
        <Toolbar {...panel} />
      </header>
      <Trouble {...panel} />
      {problem && (
        <Notice tone="fail" role="alert" title={words.missions.unavailable}>
          <pre translate="no">{problem}</pre>
        </Notice>
      )}
      <div className={styles.columns}>
        <div className={styles.stack}>
          <Drawing {...panel} selected={selected} onSelect={select} />
          {!isBugHunt && <PartPanel {...panel} lab={selected} />}
          <FaultPanel {...panel} />
        </div>
        <div className={styles.stack}>
          <Terminal
            store={store}
            locale={locale}
            isBusy={Boolean(state.status?.isBusy && !state.status.isBooting)}
          />
          {state.status?.draft && (
            <ObjectEditor
              key={state.status.draft.name}
              store={store}
              locale={locale}
              draft={state.status.draft}
            />
          )}
          <UnsavedNotice {...panel} />
          <Tabs
            className={styles.tabs}
            panelClassName={styles.tabPanel}
            label={words.tabs}
            keepMounted
            items={[
              {
                value: "missions",
                label: words.missions.title,
                panel: <MissionPanel {...panel} {...missions} />,
              },
              { value: "files", label: words.files.title, panel: <FilesPanel {...panel} /> },
            ]}
          />
        </div>
      </div>
      {isBugHunt && <SourcePanel key={`${mission.id} ${seed}`} {...panel} source={source} />}
    </div>
  );
}

/** How long a crash stays on the page, in virtual ms. */
const crashShownFor = 60_000;

function Trouble({ store, state: { failure, status }, locale }: PanelProps) {
  const words = consoleWords[locale];
  const { lastError, now = 0 } = status?.snapshot ?? {};
  if (failure)
    return (
      <Notice tone="fail" role="alert" title={words.failure[failure.kind]}>
        {failure.message && <p translate="no">{failure.message}</p>}
        {failure.kind !== "broken" && (
          <Button
            size="small"
            onClick={() =>
              store.choose(Object.fromEntries(swappableParts.map(({ lab }) => [lab, "reference"])))
            }
          >
            {words.failure.references}
          </Button>
        )}
      </Notice>
    );
  if (!lastError || now - lastError.time > crashShownFor) return null;
  return (
    <Notice tone="warn" role="status" title={words.crashed(lastError.process)}>
      <span translate="no">{lastError.text}</span>
    </Notice>
  );
}
