type Ruler = { measureText(text: string): { readonly width: number } };

/** As much of a text as fits. */
export function fitText(ctx: Ruler, text: string, room: number): string {
  if (ctx.measureText(text).width <= room) return text;
  let end = Math.min(text.length, Math.floor((room / ctx.measureText(text).width) * text.length));
  while (end > 0 && ctx.measureText(`${text.slice(0, end)}…`).width > room) end--;
  return end > 0 ? `${text.slice(0, end)}…` : "";
}

/** A name in one line or two, broken after a hyphen or the like where it has one. */
export function fitLines(ctx: Ruler, text: string, room: number): string[] {
  const fits = (end: number) => ctx.measureText(text.slice(0, end)).width <= room;
  if (fits(text.length)) return [text];
  let end = 1;
  while (fits(end + 1)) end++;
  const first = /^.+[-./ ]/.exec(text.slice(0, end))?.[0] ?? text.slice(0, end);
  return [first, fitText(ctx, text.slice(first.length), room)];
}
