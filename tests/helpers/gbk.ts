const pairs = new Map<string, number[]>();
const decoder = new TextDecoder("gbk");
for (let first = 0xa1; first <= 0xf7; first++) {
  for (let second = 0xa1; second <= 0xfe; second++)
    pairs.set(decoder.decode(Uint8Array.of(first, second)), [first, second]);
}

/** Text as Excel saves it on Chinese Windows. Node can only decode GBK. */
export function gbk(text: string): Buffer {
  return Buffer.from(
    [...text].flatMap((character) => pairs.get(character) ?? character.charCodeAt(0)),
  );
}
