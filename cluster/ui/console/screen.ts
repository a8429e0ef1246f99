import { FitAddon } from "@xterm/addon-fit";
import { Terminal } from "@xterm/xterm";
import { trackWrappedRows } from "./selected-text";
import { scrollByTouch } from "./touch-scroll";

/** In pixels. xterm keeps this much room at its right edge. */
const scrollbarWidth = 14;

/** In pixels. An arrow key scrolls this far sideways. */
const sidewaysStep = 80;

export type Screen = Awaited<ReturnType<typeof openScreen>>;

/** An xterm that follows the site's theme and its element's size. It only shows output. */
export async function openScreen(
  element: HTMLElement,
  words: { readonly output: string; readonly tooMuchOutput: string },
) {
  const readCssVariable = (name: string) => getComputedStyle(element).getPropertyValue(name).trim();
  const { fontFamily } = getComputedStyle(element);
  const fontSize = parseFloat(getComputedStyle(element).fontSize);
  // xterm measures a character once, so the font has to be there first.
  await document.fonts.load(`${fontSize}px ${fontFamily}`).catch(() => undefined);

  Terminal.strings.promptLabel = words.output;
  Terminal.strings.tooMuchOutput = words.tooMuchOutput;
  const terminal = new Terminal({
    fontFamily,
    fontSize,
    lineHeight: 1.1,
    convertEol: true,
    disableStdin: true,
    screenReaderMode: true,
    scrollback: 12_000,
    cursorInactiveStyle: "none",
  });

  const fit = new FitAddon();
  terminal.loadAddon(fit);

  // Output can come from a stranger's link, so it never becomes a hyperlink.
  terminal.parser.registerOscHandler(8, () => true);
  // All other keys belong to the browser or the command line.
  terminal.attachCustomKeyEventHandler((event) => {
    const lines = { ArrowUp: -1, ArrowDown: 1, PageUp: -terminal.rows, PageDown: terminal.rows }[
      event.key
    ];
    if (lines && event.type === "keydown") {
      event.preventDefault();
      terminal.scrollLines(lines);
    }
    // In a narrow window, a table is wider than the box around the screen.
    const left = { ArrowLeft: -sidewaysStep, ArrowRight: sidewaysStep }[event.key];
    if (left && event.type === "keydown") element.parentElement?.scrollBy({ left });
    return false;
  });

  const applyTheme = () => {
    terminal.options.theme = {
      background: readCssVariable("--surface-1"),
      foreground: readCssVariable("--ink-1"),
      cursor: readCssVariable("--surface-1"),
      selectionBackground: readCssVariable("--accent-soft"),
      red: readCssVariable("--fail"),
      yellow: readCssVariable("--warn"),
      cyan: readCssVariable("--accent"),
      brightBlack: readCssVariable("--ink-3"),
    };
  };

  const resize = () => {
    // A folded screen keeps its rows. If it shrinks out of view, xterm stops following the output.
    if (element.clientHeight === 0) return;
    // A lecture's text grows with the window.
    terminal.options.fontSize = parseFloat(getComputedStyle(element).fontSize);
    const { cols, rows } = fit.proposeDimensions() ?? {};
    if (cols && rows) terminal.resize(cols, rows);
  };

  applyTheme();
  terminal.open(element);
  resize();
  const closing = new AbortController();
  scrollByTouch(element, terminal, closing.signal);
  const selectedText = trackWrappedRows(terminal);

  // The browser's menus copy through this event. It must not reach xterm, which would copy its own text.
  function onCopy(event: ClipboardEvent): void {
    if (!terminal.hasSelection()) return;
    event.clipboardData?.setData("text/plain", selectedText());
    event.preventDefault();
    event.stopPropagation();
  }

  element.addEventListener("copy", onCopy, { capture: true, signal: closing.signal });
  const themeObserver = new MutationObserver(applyTheme);
  const sizeObserver = new ResizeObserver(resize);
  themeObserver.observe(document.documentElement, { attributeFilter: ["data-theme"] });
  sizeObserver.observe(element);

  return {
    terminal,
    selectedText,
    /** How many characters fit into this many pixels. */
    columnsIn(pixels: number): number {
      const { cols = 0 } = fit.proposeDimensions() ?? {};
      return Math.floor(
        (cols * (pixels - scrollbarWidth)) / (element.clientWidth - scrollbarWidth),
      );
    },
    close() {
      closing.abort();
      themeObserver.disconnect();
      sizeObserver.disconnect();
      terminal.dispose();
    },
  };
}
