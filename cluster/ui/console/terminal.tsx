// @browserOnlyImports
import "@xterm/xterm/css/xterm.css";
import { CornerDownLeft } from "lucide";
import { useEffect, useId, useRef, useState, type ClipboardEvent } from "react";
import { isUnfinished } from "@/lib/contract/command-splitter/commands";
import { PartFailure } from "@/lib/ui/loading/part-failure";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import { Button } from "@/lib/ui/primitives/button";
import { classNames } from "@/lib/ui/primitives/class-names";
import { Icon } from "@/lib/ui/primitives/icon";
import { PastOutput } from "../timeline/past-output";
import { timelineWords } from "../timeline/words";
import { ConsolePicture, PictureButton } from "../why/openers";
import { clockText } from "@/cluster/session/timeline/clock-text";
import { Key, KeyBar } from "./key-bar";
import { NarrowOutput } from "../common/narrow-output";
import { ObjectEditor } from "./object-editor";
import { PausedNote } from "./paused-note";
import type { Screen } from "./screen";
import type { PanelProps } from "../store/store";
import { styleOutput } from "./styled-output";
import styles from "./terminal.module.css";
import { useCommandLine } from "./use-command-line";
import { consoleWords } from "../common/words";

interface Props extends PanelProps {
  /** The command line gets the focus at first, and again with each other attempt. */
  readonly takesFocus?: boolean;
  /** On every screen, and not only on a small one, sentences wrap at spaces and tables scroll sideways. */
  readonly keepsTables?: boolean;
  /** Adds buttons for the keys that a phone lacks. */
  readonly hasKeyBar?: boolean | undefined;
  /** Is called when the student selects the command line or types into it. */
  readonly onUse?: (() => void) | undefined;
}

/** Only this many lines of a long paste get a continuation prompt. */
const mostRows = 500;

/** On these screens, tables scroll sideways. */
const smallScreen = "(pointer: coarse), (width < 56rem)";

/** A command line whose whole output is `why`'s sentences. They wrap at spaces on every screen. */
const onlyWhy = /^ *why [^;&\n]*\n$/;

/** Erases the screen and the scrollback. */
const clearScreen = "\x1b[H\x1b[2J\x1b[3J";

const loadScreen = async () => (await import("./screen")).openScreen;

/** xterm shows the output. The command line is a native field, so that input methods, phone keyboards and screen readers work as usual. */
export function Terminal(props: Props) {
  const { store, state, locale, takesFocus, keepsTables = false, hasKeyBar, onUse } = props;
  const { status, visit, past, moment, answered } = state;
  const words = consoleWords[locale].terminal;
  const screen = useRef<HTMLDivElement>(null);
  const opened = useRef<Screen>(undefined);
  const rows = useRef<HTMLDivElement>(null);
  const keysId = useId();
  const line = useCommandLine(store, opened);
  const { field, text, onChange, onKeyDown, insert } = line;
  const [wraps, setWraps] = useState(false);
  const isBusy = Boolean(status?.isBusy && !status.isBooting);
  const isInContainer = status?.prompt !== undefined;

  useEffect(() => {
    if (takesFocus) field.current?.focus({ preventScroll: true });
  }, [takesFocus, field, visit]);

  const { value: openScreen, failure } = useLoaded(loadScreen);

  useEffect(() => {
    const element = screen.current;
    if (!element || !openScreen) return;

    const opening = openScreen(element, words);
    const listening = new AbortController();
    let sizeObserver: ResizeObserver | undefined;

    void opening.then((openedScreen) => {
      if (listening.signal.aborted) return;
      opened.current = openedScreen;
      const { terminal, columnsIn } = openedScreen;
      element.addEventListener("click", () => terminal.hasSelection() || field.current?.focus(), {
        signal: listening.signal,
      });

      let isEmpty = true;
      let command = "";
      const isSmall = matchMedia(smallScreen);
      let narrowOutput = new NarrowOutput();

      const scroller = element.parentElement!;
      // Measuring for each piece of output would force a layout each time.
      let columns = columnsIn(scroller.clientWidth);
      sizeObserver = new ResizeObserver(() => (columns = columnsIn(scroller.clientWidth)));
      sizeObserver.observe(scroller);
      const updateTableWidth = () =>
        element.style.setProperty("--table-columns", `${narrowOutput.tableColumns}`);

      const print = (kind: Parameters<typeof styleOutput>[0], output: string): void => {
        const text = styleOutput(kind, kind === "fixReview" ? output.replaceAll("`", "") : output);
        if (kind === "command") command = output;
        const isProse =
          kind === "text"
            ? onlyWhy.test(command) || output.startsWith("Warning: ")
            : kind !== "command" && kind !== "input";
        // Buttons run commands too.
        if (kind === "command") terminal.scrollToBottom();
        // A terminal that is hidden has no width, and `columns` may then be NaN.
        if (!(columns > 0)) return terminal.write(text);
        // One column stays free for the space at the end of a row.
        if (!isSmall.matches && !keepsTables)
          return terminal.write(isProse ? new NarrowOutput().fit(text, columns - 1, true) : text);
        terminal.write(narrowOutput.fit(text, columns, kind === "text"));
        updateTableWidth();
        if (kind === "command") scroller.scrollTo({ left: 0 });
      };

      store.transcript.attach((output) => {
        if (output === "clear") {
          terminal.write(clearScreen);
          narrowOutput = new NarrowOutput();
          updateTableWidth();
        } else if (output !== "greeting") print(output.kind, output.text);
        else print("remark", `${isEmpty ? "" : "\n"}${words.welcome}\n`);
        isEmpty = output === "clear";
      });
    });

    return () => {
      listening.abort();
      sizeObserver?.disconnect();
      store.transcript.attach(undefined);
      void opening.then(({ close }) => close());
    };
  }, [store, words, field, openScreen, keepsTables]);

  /** As in bash, pasted lines wait for Enter. */
  function onPaste(event: ClipboardEvent): void {
    event.preventDefault();
    event.stopPropagation();
    insert(event.clipboardData.getData("text").replace(/\r\n?/g, "\n").replace(/\n+$/, ""));
  }

  return (
    <div role="group" className={styles.terminal} aria-label={words.title}>
      {failure && <PartFailure retry={failure.retry} />}
      <div
        className={styles.scroller}
        data-wraps={wraps}
        data-past={moment !== undefined}
        onKeyDownCapture={onKeyDown}
        onPasteCapture={onPaste}
      >
        <div ref={screen} translate="no" className={classNames("notranslate", styles.screen)} />
        {moment && <PastOutput past={past} moment={moment} locale={locale} />}
      </div>
      {status?.draft && (
        <ObjectEditor key={status.draft.name} store={store} locale={locale} draft={status.draft} />
      )}
      <PausedNote
        store={store}
        state={state}
        locale={locale}
        onResume={() => field.current?.focus()}
      />
      <div className={styles.prompt}>
        <span aria-hidden translate="no">
          {status?.prompt?.trim() ?? "$"}
        </span>
        <div className={styles.line}>
          <div ref={rows} className={styles.rows} aria-hidden>
            {text.split("\n", mostRows).map((row, index) => (
              <div key={index} data-text={row} />
            ))}
          </div>
          <textarea
            ref={field}
            rows={1}
            aria-label={isInContainer ? words.containerInput : words.input}
            aria-describedby={keysId}
            placeholder={
              moment
                ? timelineWords[locale].past.placeholder(clockText(moment.at))
                : isBusy
                  ? words.busy
                  : isInContainer
                    ? words.inContainer
                    : words.placeholder
            }
            translate="no"
            autoCapitalize="off"
            autoComplete="off"
            autoCorrect="off"
            spellCheck={false}
            enterKeyHint="send"
            value={text}
            onClick={onUse}
            onInput={onUse}
            onChange={onChange}
            onKeyDown={onKeyDown}
            onPaste={onPaste}
            onScroll={({ currentTarget }) => rows.current?.scrollTo(0, currentTarget.scrollTop)}
          />
        </div>
        {answered && !moment && (
          <PictureButton trail={store.trail} answered={answered} locale={locale} />
        )}
        {(isBusy || isInContainer) && !moment && (
          <Button
            size="small"
            aria-keyshortcuts="Control+C"
            onClick={() => {
              store.interrupt();
              field.current?.focus();
            }}
          >
            {words.stop}
          </Button>
        )}
        {hasKeyBar && (
          <Key aria-label={words.run} onClick={line.submit}>
            <Icon of={CornerDownLeft} />
          </Key>
        )}
      </div>
      {hasKeyBar && (
        <KeyBar store={store} locale={locale} line={line} wraps={wraps} setWraps={setWraps} />
      )}
      <p id={keysId} className={styles.keys} aria-live="polite">
        {text.includes("\n") && isUnfinished(text) ? words.unfinished : words.keys}
      </p>
      <ConsolePicture store={store} state={state} locale={locale} />
    </div>
  );
}
