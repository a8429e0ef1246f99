/** The first title of a new module, lesson or lab: "Page tables" for page-tables. */
export function titleFromId(id: string): string {
  return id.replaceAll("-", " ").replace(/^./, (first) => first.toUpperCase());
}
