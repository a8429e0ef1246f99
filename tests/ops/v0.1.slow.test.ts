/**
 * `v0.1/` holds the data of two sites that ran commit 1eb3351: the SQLite files as that
 * server left them, a pg_dump, and what its /api/account/export returned for each account.
 * Never regenerate them: every release has to open exactly these.
 */
import { it } from "vitest";
import { gradeKey } from "@/lib/progress/testing";
import { fixture } from "./release-files";
import {
  expectExport,
  expectPass,
  loadSite,
  onEachProvider,
  openSite,
  signInAs,
} from "./released-site";

const folder = "v0.1";

onEachProvider((newTarget) => {
  it("opens the site with all its data", async () => {
    const target = newTarget();
    await loadSite(folder, target);
    const db = await openSite(target);
    const exports = JSON.parse(
      fixture(folder, `${target.provider}-exports.json`).toString(),
    ) as object[];
    for (const [index, email] of ["ada@example.org", "lei@example.org"].entries()) {
      const viewer = await signInAs(db, email);
      await expectExport(db, viewer, exports[index]);
      await expectPass(db, viewer, gradeKey);
    }
  });
});
