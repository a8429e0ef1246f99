/** The command line's readline keys. */
import { type KeyPress, shortcutKey } from "@/lib/ui/primitives/shortcut-key";

export interface Line {
  readonly text: string;
  readonly cursor: number;
}

export interface Edit extends Line {
  /** The text that was cut, which Ctrl+Y inserts again. */
  readonly killed?: string;
}

type Press = KeyPress & Pick<KeyboardEvent, "metaKey" | "shiftKey">;

/** The line after a key press, or undefined if the key doesn't edit it. */
export function editLine(press: Press, { text, cursor }: Line, killed: string): Edit | undefined {
  const { ctrlKey, altKey, metaKey, shiftKey } = press;
  // Windows reports AltGr as Ctrl+Alt.
  if (metaKey || shiftKey || ctrlKey === altKey) return undefined;
  const before = text.slice(0, cursor);
  const after = text.slice(cursor);
  // A word is a run of letters and digits. These are the nearest word's start before the cursor, and end after
  // it.
  const wordStart = before.search(/[\p{L}\p{N}]*[^\p{L}\p{N}]*$/u);
  const wordEnd = cursor + /^[^\p{L}\p{N}]*[\p{L}\p{N}]*/u.exec(after)![0].length;
  const move = (to: number): Edit => ({ text, cursor: Math.max(0, Math.min(text.length, to)) });
  const kill = (from: number, to: number): Edit => ({
    text: text.slice(0, from) + text.slice(to),
    cursor: from,
    killed: text.slice(from, to) || killed,
  });
  switch (`${ctrlKey ? "Ctrl" : "Alt"}+${shortcutKey(press)}`) {
    case "Ctrl+a":
      return move(0);
    case "Ctrl+e":
      return move(text.length);
    case "Alt+b":
      return move(wordStart);
    case "Alt+f":
      return move(wordEnd);
    case "Ctrl+u":
      return kill(0, cursor);
    case "Ctrl+k":
      return kill(cursor, text.length);
    case "Ctrl+w":
      return kill(before.search(/\S*\s*$/), cursor);
    case "Alt+Backspace":
      return kill(wordStart, cursor);
    case "Alt+d":
      return kill(cursor, wordEnd);
    case "Ctrl+y":
      return { text: before + killed + after, cursor: cursor + killed.length };
    default:
      return undefined;
  }
}

/** The line after Tab: its word at the cursor grows as far as all candidates agree. */
export function completeLine({ text, cursor }: Line, candidates: readonly string[]): Line {
  const [first, ...others] = candidates;
  if (first === undefined) return { text, cursor };
  let length = 0;
  while (length < first.length && others.every((other) => other[length] === first[length]))
    length++;
  const word = first.slice(0, length) + (others.length === 0 ? " " : "");
  const before = text.slice(0, cursor).replace(/\S*$/, () => word);
  return { text: before + text.slice(cursor), cursor: before.length };
}
