/**
 * `npm run update` after one edited lesson: `npm run bench -- update [<other checkout> [checkout | small | remix]…]`.
 * The processor time is that of the command and all that it starts. The new server's own start is not part of it.
 */
import { root } from "@/scripts/launcher/root.mjs";
import { kinds } from "./preview/courses";
import { BenchSite, compare, findOtherCheckout, type Times } from "./publishing/site";
import { printTable, type Row } from "./table";

const other = findOtherCheckout();
const named = kinds.filter((kind) => process.argv.includes(kind));

const rows: Row[] = [];
// A course's start builds its checkout, so the course comes before the checkout's lesson is edited.
for (const kind of named.length > 0 ? named.toReversed() : (["remix", "checkout"] as const)) {
  const ours = await BenchSite.use(root, kind, measure);
  const theirs = other ? await BenchSite.use(other, kind, measure) : undefined;
  rows.push(...compare(`${kind}: update after one edit`, ours, theirs, "1"));
}
printTable(rows);

async function measure(site: BenchSite): Promise<Times> {
  await site.start();
  return site.timeUpdate();
}
