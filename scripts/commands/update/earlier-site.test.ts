import path from "node:path";
import { expect, it } from "vitest";
import { temporaryProject } from "@/lib/content/testing/temporary-project";
import { readText, writeFileAtomic } from "@/lib/files";
import { siteFolder } from "../../launcher/site-folder.mjs";
import { EarlierSite } from "./earlier-site";

/** The files that a course's running site of 1.6 has, after a restart and a killed update. */
function findSite(settingsFolder: string) {
  const { root } = temporaryProject({
    ".releases/site-folder": settingsFolder,
    ".releases/site.pid": String(process.pid),
    ".releases/served-by-1": "release-1",
    ".releases/served-by-2": "release-2",
    ".releases/release-2/package.json": "",
    ".releases/release-3/package.json": "",
  });
  const file = (name: string) => path.join(root, ".releases", name);
  return { site: EarlierSite.find({ folder: root, workspace: root }), file };
}

it.each([true, false])(
  "offers a release to a running site of 1.6, which answers %s",
  async (answer) => {
    const { site, file } = findSite(siteFolder());
    expect(site?.lastRelease).toBe(file("release-2"));

    const offer = site?.offer("/new");
    expect(readText(file("request"))).toBe("/new");
    writeFileAtomic(file("answer"), String(answer));
    expect(await offer).toBe(answer);
  },
);

it("leaves alone another site that serves the same course", () => {
  expect(findSite("/elsewhere").site).toBeUndefined();
});
