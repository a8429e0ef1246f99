export interface KeyPress {
  readonly key: string;
  readonly code?: string;
  readonly keyCode?: number;
  readonly ctrlKey: boolean;
  readonly altKey: boolean;
  readonly shiftKey?: boolean;
}

/** The punctuation keys in our shortcuts, by their position on a US keyboard. */
const punctuation: Readonly<Record<string, string>> = {
  BracketLeft: "[",
  BracketRight: "]",
  Minus: "-",
  Period: ".",
  Slash: "/",
};

/**
 * Returns the name that shortcuts use for a pressed key: a lowercase Latin letter, a punctuation
 * mark, or a name such as "Enter".
 * A key that types another character, as on a Russian layout or with a Mac's Option key,
 * counts as the Latin key in its place.
 */
export function shortcutKey(press: KeyPress): string {
  const { key, code = "", keyCode = 0, ctrlKey, altKey, shiftKey } = press;
  const isAscii = /^[ -~]+$/.test(key) && key !== "Dead";
  if (isAscii) return key.length === 1 ? key.toLowerCase() : key;
  // Windows reports AltGr as Ctrl+Alt, and the user wants the character that it types.
  if (ctrlKey && altKey) return key;
  if (code === "Slash" && shiftKey) return "?";
  // Unlike `code`, `keyCode` follows a Latin layout that moves the letters, such as Dvorak.
  const letter = /^[A-Z]$/.exec(String.fromCharCode(keyCode)) ?? /(?<=^Key)[A-Z]$/.exec(code);
  return letter?.[0].toLowerCase() ?? punctuation[code] ?? key;
}
