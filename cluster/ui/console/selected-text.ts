import type { IMarker, Terminal } from "@xterm/xterm";
import { wrapCode } from "../common/narrow-output";

/**
 * xterm joins the rows that it has wrapped itself, but not those that `NarrowOutput` has.
 * @returns a function that gives the selected text without the latter's line breaks and indentation
 */
export function trackWrappedRows(terminal: Terminal): () => string {
  /** The indentation of each row that continues a line. A marker follows its row when the screen scrolls or reflows. */
  const indents = new Map<IMarker, number>();
  terminal.parser.registerOscHandler(wrapCode, () => {
    const marker = terminal.registerMarker();
    indents.set(marker, terminal.buffer.active.cursorX);
    marker.onDispose(() => indents.delete(marker));
    return true;
  });
  return () => {
    const indentAt = new Map([...indents].map(([{ line }, indent]) => [line, indent]));
    let row = terminal.getSelectionPosition()?.start.y ?? 0;
    return terminal.getSelection().replace(/\r?\n( *)/g, (lineBreak, spaces: string) => {
      do row++;
      while (terminal.buffer.active.getLine(row)?.isWrapped);
      const indent = indentAt.get(row);
      return indent === undefined ? lineBreak : spaces.slice(indent);
    });
  };
}
