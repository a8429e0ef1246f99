import { ArrowLeft, Maximize2, Minimize2, SlidersHorizontal } from "lucide";
import { useEffect, useId, useRef, useState, type ReactNode } from "react";
import { Panel, usePanelRef } from "react-resizable-panels";
import { itemPrefix } from "@/lib/contract/work-items";
import { Boundary } from "@/lib/ui/loading/boundary";
import { Button } from "@/lib/ui/primitives/button";
import { classNames } from "@/lib/ui/primitives/class-names";
import { Icon } from "@/lib/ui/primitives/icon";
import { Tabs } from "@/lib/ui/primitives/tabs";
import { UnclaimedNotice } from "@/lib/ui/workspace/item-notices";
import { Divider, RememberedGroup } from "@/lib/ui/workspace/remembered-group";
import { commandOf, useIsMac } from "@/lib/ui/workspace/use-keyboard";
import { useMediaQuery } from "@/lib/ui/workspace/use-media-query";
import shared from "../common/console.module.css";
import { Clock } from "./clock";
import styles from "./layout.module.css";
import type { PanelProps } from "../store/store";
import { Terminal } from "./terminal";
import { Trouble } from "./trouble";
import { UnsavedNotice } from "./unsaved-notice";
import { consoleWords } from "../common/words";

const tabNames = ["mission", "cluster", "files", "source"] as const;

interface Props extends PanelProps {
  readonly title: string;
  /** Goes with the title, also on a phone. */
  readonly position?: ReactNode;
  readonly links: ReactNode;
  readonly toolbar: ReactNode;
  /** The side pane's tabs. They stay mounted while hidden. */
  readonly tabs: Partial<Record<(typeof tabNames)[number], ReactNode>>;
  /** Stays in view above the terminal. */
  readonly status: ReactNode;
  readonly notice?: ReactNode;
  /** Goes under the terminal. */
  readonly timeline?: ReactNode;
  /** The mission is won. A phone then shows either the Mission tab or the terminal. */
  readonly hasDebrief?: boolean;
  /** Is called when the student leaves the terminal for the debrief. */
  readonly onBack?: () => void;
}

/** In percent. At 1366 pixels, the wider pane has room for about a hundred columns. */
const terminalFirst = { side: 38, terminal: 62 };
const sourceFirst = { side: 62, terminal: 38 };

/** Whether the tabs are above the terminal instead of beside it. */
export const useIsStacked = (): boolean | undefined => useMediaQuery("(width < 56rem)");

/** Whether this is a phone or a tablet. A narrow window may also be a laptop that is zoomed in. */
export const useHasTouch = (): boolean | undefined => useMediaQuery("(pointer: coarse)");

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

/** A page with tabs on one side and the terminal on the other. The panes appear when the store has started. */
export function ConsoleLayout(props: Props) {
  const { title, position, links, toolbar, tabs, status, notice, timeline, ...rest } = props;
  const { hasDebrief = false, onBack, ...panel } = rest;
  const { store, state, locale } = panel;
  const words = consoleWords[locale];
  // An exam has several of these layouts on one page.
  const prefix = useId();
  const sidePanel = usePanelRef();
  const enlargeButton = useRef<HTMLButtonElement>(null);
  const [isEnlarged, setEnlarged] = useState(false);
  const isStacked = useIsStacked();
  const hasTouch = useHasTouch();
  const [showsControls, setShowsControls] = useState(false);
  useSaveKey();

  const withErrorBoundary = (part: ReactNode): ReactNode => (
    <Boundary input={state.boots}>{part}</Boundary>
  );
  const items = tabNames
    .filter((value) => Boolean(tabs[value]))
    .map((value) => ({ value, label: words.tabs[value], panel: withErrorBoundary(tabs[value]) }));
  // The first tab comes back with a new mission's story, and with a completed one's debrief. Looking back changes nothing.
  const moment = `${state.visit} ${store.state().status?.grade?.verdict === "passed"}`;
  // `moment` changes at exactly those times, which resets the chosen tab.
  const [chosen, choose] = useState({ tab: "", moment });
  if (chosen.moment !== moment) choose({ tab: "", moment });
  const tab = (items.find(({ value }) => value === chosen.tab) ?? items[0])?.value;

  // After a win, a phone shows either the debrief or the terminal.
  const takesTurns = hasDebrief && isStacked === true && hasTouch === true;
  // Folding hides the timeline, which is the only way out of the past or a branch.
  const isFolded =
    takesTurns && !isEnlarged && tab === "mission" && !state.moment && !state.isBranch;
  const isTerminalsTurn = takesTurns && isEnlarged;
  // The debrief gets the screen at the win, and the terminal with an answer of `why` or a rewind.
  const { moment: past, answered } = state;
  const [seen, setSeen] = useState({ takesTurns, past, answered });
  if (seen.takesTurns !== takesTurns || seen.past !== past || seen.answered !== answered) {
    setSeen({ takesTurns, past, answered });
    const hasNewRewindOrAnswer = past ? past !== seen.past : answered && answered !== seen.answered;
    if (takesTurns && !seen.takesTurns) setEnlarged(false);
    else if (takesTurns && hasNewRewindOrAnswer) setEnlarged(true);
  }

  // While the command line has the focus, the on-screen keyboard covers the debrief.
  useEffect(() => {
    const focused = document.activeElement;
    if (isFolded && focused instanceof HTMLTextAreaElement) focused.blur();
  }, [isFolded]);

  return (
    <div
      className={classNames(shared.console, styles.page)}
      data-tab={isEnlarged ? "none" : tab}
      data-folded={isFolded}
    >
      <header className={styles.head} data-open={showsControls}>
        <div className={styles.heading}>
          <h1>{title}</h1>
          {position}
        </div>
        <div className={styles.links}>{links}</div>
        <Clock {...panel} />
        <Button
          size="small"
          kind="quiet"
          iconOnly
          className={styles.toggle}
          aria-label={words.controls}
          aria-expanded={showsControls}
          onClick={() => setShowsControls(!showsControls)}
        >
          <Icon of={SlidersHorizontal} />
        </Button>
        <div className={styles.controls}>{toolbar}</div>
        <Button
          size="small"
          kind="quiet"
          iconOnly
          ref={enlargeButton}
          aria-label={words.enlarge}
          title={words.enlarge}
          aria-pressed={isEnlarged}
          onClick={() => {
            if (isStacked) setEnlarged(!isEnlarged);
            else if (isEnlarged) sidePanel.current?.expand();
            else sidePanel.current?.collapse();
          }}
        >
          <Icon of={isEnlarged ? Minimize2 : Maximize2} />
        </Button>
      </header>
      {state.hasReadFiles && (
        <RememberedGroup
          group={`${prefix}panes`}
          panePrefix={prefix}
          id={tab === "source" ? "cluster.source" : "cluster"}
          sizes={tab === "source" ? sourceFirst : terminalFirst}
          className={styles.panes}
          disabled={isStacked}
        >
          <Panel
            id={`${prefix}side`}
            panelRef={sidePanel}
            minSize="20rem"
            collapsible
            onResize={({ inPixels }) => isStacked || setEnlarged(inPixels === 0)}
          >
            <Tabs
              hidden={isEnlarged}
              className={styles.tabs}
              panelClassName={styles.tab}
              label={words.tabs.label}
              keepMounted
              items={items}
              value={tab}
              onValueChange={(value) => choose({ tab: value, moment })}
            />
          </Panel>
          {!isStacked && <Divider label={words.resize} />}
          <Panel id={`${prefix}terminal`} minSize="20rem">
            <div className={styles.work}>
              {isTerminalsTurn ? (
                <Button
                  size="small"
                  kind="quiet"
                  className={styles.back}
                  onClick={() => {
                    // This button is about to disappear.
                    enlargeButton.current?.focus();
                    setEnlarged(false);
                    onBack?.();
                  }}
                >
                  <Icon of={ArrowLeft} /> {words.missions.back}
                </Button>
              ) : (
                withErrorBoundary(status)
              )}
              <div className={shared.notices}>
                {withErrorBoundary(notice)}
                <Trouble {...panel} />
                <UnsavedNotice {...panel} />
                {store.items && !state.variant && (
                  <UnclaimedNotice items={store.items} prefix={itemPrefix.file} locale={locale} />
                )}
              </div>
              {/* On a touch screen, the focus would open a keyboard over the story. */}
              <Terminal
                {...panel}
                takesFocus={hasTouch === false}
                hasKeyBar={hasTouch}
                onUse={isFolded ? () => setEnlarged(true) : undefined}
              />
              {!isFolded && withErrorBoundary(timeline)}
            </div>
          </Panel>
        </RememberedGroup>
      )}
    </div>
  );
}
