import { readFile } from "node:fs/promises";
import path from "node:path";
import { isStaticSite } from "@/lib/browser/site-url";
import { projectRoot } from "@/lib/config/root";
import { getLanguages, getMissionPart, getMissions } from "@/lib/content";
import { terminalObstacle } from "@/lib/contract/mission-terminal";
import type { ListedMission, SiteIndex } from "@/lib/contract/site-index";
import { clusterAssetsUrl } from "@/lib/grader/browser/assets.server";

export async function readSiteIndex(): Promise<SiteIndex> {
  const file = path.join(/* turbopackIgnore: true */ projectRoot(), "build/cluster/engine-version");
  const engine = await readFile(/* turbopackIgnore: true */ file, "utf8");
  // In a static site, the URL is relative to the root.
  const assets = (await clusterAssetsUrl()).replace(/^\./, "");
  return {
    isStatic: isStaticSite(),
    languages: await getLanguages(),
    cluster: { path: assets, engine },
    missions: await listMissions(),
  };
}

async function listMissions(): Promise<ListedMission[]> {
  const listed: ListedMission[] = [];
  for (const { id, kind } of await getMissions()) {
    const loaded = kind === "mission" && (await getMissionPart(id, "mission"));
    if (!loaded || !loaded.ok) continue;

    const { title, minutes } = loaded.value;
    listed.push({ id, title, minutes, isPlayable: !terminalObstacle(loaded.value) });
  }
  return listed;
}
