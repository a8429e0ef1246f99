/**
 * A start without a build, and updates with drafts and with much data, each beside its floor:
 * `npm run bench -- publishing [<drafts> [checkout | small | remix]]`. It also tries ten times as many drafts.
 */
import { rmSync } from "node:fs";
import path from "node:path";
import { writeFileAtomic } from "@/lib/files";
import { root } from "@/scripts/launcher/root.mjs";
import { findPublished, releasesIn } from "@/scripts/launcher/site-folder.mjs";
import { forgetCopy } from "@/scripts/shared/site/without-drafts";
import { settle } from "./load/people";
import { kinds } from "./preview/courses";
import { BenchSite, compare, type Times } from "./publishing/site";
import { printTable, type Row } from "./table";

const drafts = Number(process.argv[2] ?? 5);
const kind = kinds.find((each) => process.argv.includes(each)) ?? "checkout";
const crowd = { accounts: 300, submissions: 60 };

printTable(
  await BenchSite.use(root, kind, async (site) => {
    const starts = await measureStart(site);
    // The first update may repeat checks that later ones skip, which would raise the floor.
    await site.timeUpdate();
    const floor = await site.timeUpdate();
    return [...starts, ...(await measureDrafts(site, floor)), ...(await measureData(site, floor))];
  }),
);

/** Leaves the site running. */
async function measureStart(site: BenchSite): Promise<Row[]> {
  await site.start();
  await site.stop();

  const release = findPublished(releasesIn(site.prepared.course ?? site.folder))!;
  const floor = await site.start([path.join(release, "scripts", "serve.mjs")]);
  await site.stop();
  return compare("start without a build / serve.mjs", await site.start(), floor, "2");
}

async function measureDrafts(site: BenchSite, floor: Times): Promise<Row[]> {
  const folder = path.join(site.prepared.course ?? root, "content", "drafts-of-the-benchmark");
  const text = site.lessonText.replace("---\n", "---\ndraft: true\n");
  function removeDrafts(): void {
    rmSync(folder, { recursive: true, force: true });
    forgetCopy();
  }
  async function updateWith(count: number, what: string): Promise<Row[]> {
    for (let each = 0; each < count; each++)
      writeFileAtomic(path.join(folder, `draft-${each}`, "en.mdx"), text);
    return compare(`${what} / without drafts`, await site.timeUpdate(), floor, "2");
  }

  process.on("exit", removeDrafts);
  const rows = [
    ...(await updateWith(drafts, "first update with drafts")),
    ...(await updateWith(drafts, `update with ${drafts} drafts`)),
    // Any new lesson makes the build check all texts again, because they may link to it.
    ...(await updateWith(drafts * 10, "update after adding drafts")),
    ...(await updateWith(drafts * 10, `update with ${drafts * 10} drafts`)),
  ];
  removeDrafts();
  return rows;
}

/** An update backs up the data first, so its floor includes a backup. */
async function measureData(site: BenchSite, floor: Times): Promise<Row[]> {
  await site.stop();
  const url = `file:${path.join(site.dataDir, "reconcile.db")}`;
  await settle(root, { provider: "sqlite", url }, 0, crowd);
  await site.start();

  const backup = await site.time("backup");
  const both = {
    elapsed: floor.elapsed + backup.elapsed,
    processor: floor.processor + backup.processor,
  };
  const size = `${crowd.accounts * crowd.submissions} submissions`;
  return [
    ...compare(`backup of ${size}`, backup, undefined),
    ...compare(`update with ${size} / update and backup`, await site.timeUpdate(), both, "2"),
  ];
}
