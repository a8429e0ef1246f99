import { nameToEmoji } from "gemoji";

/** A shortcode stands apart from words and numbers: `root:x:0:0`, `fe80::a:b:1` and `用户名:x:用户号` have none. */
const shortcodes =
  /(?!(?<=\p{L})[\w:+-]{3,200}(?<=:)\p{L})(?<![\w:])(?::[\w+-]{1,50}:)+(?![\w:])/gu;

export function emojiIn(text: string): { index: number; written: string; character: string }[] {
  return [...text.matchAll(shortcodes)].flatMap(({ 0: written, index }) => {
    const character = withEmoji(written);
    return character === written ? [] : [{ index, written, character }];
  });
}

export function withEmoji(text: string): string {
  return text.replace(shortcodes, (run) =>
    run.replace(/:([^:]+):/g, (written, name: string) =>
      Object.hasOwn(nameToEmoji, name) ? (nameToEmoji[name] ?? written) : written,
    ),
  );
}
