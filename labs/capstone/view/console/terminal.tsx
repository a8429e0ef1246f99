import "@xterm/xterm/css/xterm.css";
import type { Terminal as Xterm } from "@xterm/xterm";
import { useEffect, useRef, useState, type ClipboardEvent, type KeyboardEvent } from "react";
import { Button } from "@/lib/ui/primitives/button";
import { classNames } from "@/lib/ui/primitives/class-names";
import { isComposing } from "@/lib/ui/primitives/composing";
import { useUndo } from "@/lib/ui/workspace/editor/use-undo";
import styles from "./console.module.css";
import type { PanelProps } from "./store";
import { consoleWords } from "./words";

const prefixes = { command: "\x1b[36m$ ", error: "\x1b[31m", text: "", remark: "\x1b[90m" };
const styled = (kind: keyof typeof prefixes, text: string) => `${prefixes[kind]}${text}\x1b[0m`;

function commonPrefix([first = "", ...others]: readonly string[]): string {
  let length = 0;
  while (length < first.length && others.every((other) => other[length] === first[length]))
    length++;
  return first.slice(0, length);
}

/** The command line is a native input, so that input methods, phone keyboards and screen readers work as usual. */
export function Terminal({
  store,
  locale,
  isBusy,
}: Omit<PanelProps, "state"> & { readonly isBusy: boolean }) {
  const words = consoleWords[locale].terminal;
  const screen = useRef<HTMLDivElement>(null);
  const input = useRef<HTMLInputElement>(null);
  const xterm = useRef<Xterm>(undefined);
  const history = useRef({ lines: [] as string[], at: 0, draft: "" });
  const lastKey = useRef("");
  const [line, setLine] = useState("");
  const undo = useUndo(input, line, setLine);

  useEffect(() => {
    const element = screen.current;
    if (!element) return;
    const opening = import("./screen").then(({ openScreen }) => openScreen(element, words.output));
    const listening = new AbortController();
    void opening.then(({ terminal }) => {
      if (listening.signal.aborted) return;
      xterm.current = terminal;
      element.addEventListener("click", () => terminal.hasSelection() || input.current?.focus(), {
        signal: listening.signal,
      });
      store.attach((output) =>
        terminal.write(
          output === "reset"
            ? styled(
                "remark",
                `${terminal.buffer.active.cursorY > 0 ? "\n" : ""}${words.welcome}\n`,
              )
            : styled(output.kind, output.text),
        ),
      );
    });
    return () => {
      listening.abort();
      store.attach(undefined);
      void opening.then(({ close }) => close());
    };
  }, [store, words]);

  function run(lines: readonly string[]) {
    history.current.at = history.current.lines.push(...lines.filter((one) => one.trim()));
    setLine("");
    xterm.current?.scrollToBottom();
    store.send({ type: "run", lines, isFast: false });
  }

  function interrupt() {
    xterm.current?.writeln("^C");
    store.send({ type: "interrupt" });
    input.current?.focus();
  }

  function recall(step: number) {
    const past = history.current;
    if (past.at === past.lines.length) past.draft = line;
    past.at = Math.max(0, Math.min(past.lines.length, past.at + step));
    setLine(past.lines[past.at] ?? past.draft);
  }

  async function complete(cursor: number) {
    const before = line.slice(0, cursor);
    const candidates = await store.complete(before);
    if (candidates.length === 0) return;
    const completed = before.replace(
      /\S*$/,
      () => commonPrefix(candidates) + (candidates.length === 1 ? " " : ""),
    );
    if (completed === before)
      xterm.current?.writeln(styled("remark", candidates.slice(0, 60).join("  ")));
    setLine((now) => (now === line ? completed + line.slice(cursor) : now));
  }

  function onKeyDown(event: KeyboardEvent<HTMLInputElement>) {
    if (isComposing(event)) return;
    const {
      key,
      ctrlKey,
      shiftKey,
      currentTarget: { selectionStart, selectionEnd },
    } = event;
    const isLeaving = shiftKey || line === "" || lastKey.current === "Escape";
    lastKey.current = key;
    undo.onKeyDown(event);
    if (key === "Tab" && !isLeaving) void complete(selectionEnd ?? line.length);
    else if (key === "ArrowUp" || key === "ArrowDown") recall(key === "ArrowUp" ? -1 : 1);
    else if (key === "PageUp" || key === "PageDown")
      xterm.current?.scrollPages(key === "PageUp" ? -1 : 1);
    else if (ctrlKey && key === "c" && selectionStart === selectionEnd) {
      setLine("");
      interrupt();
    } else return;
    event.preventDefault();
  }

  function onPaste(event: ClipboardEvent) {
    const text = event.clipboardData.getData("text").trim();
    if (!text.includes("\n")) return;
    event.preventDefault();
    run((line + text).replace(/\\\r?\n/g, "").split(/\r?\n/));
  }

  return (
    <section className={styles.terminal} aria-label={words.title}>
      <div className={styles.scroller}>
        <div ref={screen} translate="no" className={classNames("notranslate", styles.screen)} />
      </div>
      <form
        className={styles.prompt}
        onSubmit={(event) => {
          event.preventDefault();
          run([line]);
        }}
      >
        <span aria-hidden>$</span>
        <input
          ref={input}
          aria-label={words.input}
          aria-describedby="terminal-keys"
          placeholder={isBusy ? "" : "kubectl get pods"}
          translate="no"
          autoCapitalize="off"
          autoComplete="off"
          autoCorrect="off"
          spellCheck={false}
          enterKeyHint="send"
          value={line}
          onChange={undo.onChange}
          onKeyDown={onKeyDown}
          onPaste={onPaste}
        />
        {isBusy && (
          <Button size="small" onClick={interrupt}>
            {words.stop}
          </Button>
        )}
      </form>
      <p id="terminal-keys" className={styles.note}>
        {words.keys}
      </p>
    </section>
  );
}
