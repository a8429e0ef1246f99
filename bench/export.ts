/**
 * `npm run export` from nothing, and again after one edited lesson:
 * `npm run bench -- export [<other checkout> [checkout | small | remix]]`.
 */
import { readFileSync, rmSync } from "node:fs";
import path from "node:path";
import { root } from "@/scripts/launcher/root.mjs";
import { savedRendersName } from "@/scripts/shared/site/served-files";
import { kinds } from "./preview/courses";
import { BenchSite, compare, findOtherCheckout, type Times } from "./publishing/site";
import { printTable } from "./table";

const kind = kinds.find((each) => process.argv.includes(each)) ?? "checkout";
const other = findOtherCheckout();

const ours = await BenchSite.use(root, kind, measure);
const theirs = other ? await BenchSite.use(other, kind, measure) : undefined;
printTable([
  ...compare(`${kind}: first export`, ours.first, theirs?.first, "1"),
  ...compare(`${kind}: export after one edit`, ours.second, theirs?.second, "0.4"),
]);

async function measure(site: BenchSite): Promise<{ first: Times; second: Times }> {
  const out = path.join(site.folder, "out");
  await site.time("build");
  rmSync(path.join(site.checkout, "build", savedRendersName), { recursive: true, force: true });
  const first = await site.time("export", out);

  const sentence = site.edit();
  const second = await site.time("export", out);
  const page = path.join(out, "en", "learn", site.prepared.lesson, "index.html");
  if (!readFileSync(page, "utf8").includes(sentence)) throw new Error("The export lacks the edit.");
  return { first, second };
}
