/** A start serves what was last published, and only an update publishes. */
import { existsSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect, test } from "vitest";
import { readText } from "@/lib/files";
import { stream } from "@/lib/sim/random/streams";
import { findPublished } from "@/scripts/launcher/site-folder.mjs";
import { listReleases } from "@/scripts/shared/site/releases";
import { walkSeeds } from "@/tests/helpers/walk-seeds";
import { type RunningSite, serverCode, SmallCheckout } from "./small-checkout";

const differs = "The folder differs from the published version. To publish it, run: npm run update";

test("an update lists the lessons and the warnings, and leaves nothing of a withdrawn lesson", async () => {
  const checkout = new SmallCheckout();
  const inRelease = (file: string) => path.join(findPublished(checkout.releases)!, file);
  expect(await checkout.run("update").ends(0)).toContain("To serve it, run: npm start");

  checkout.write("content/lessons", "nodes odd");
  const dryRun = await checkout.run("update --dry-run").ends(0);
  expect(dryRun).toMatch(
    /become public:\s+- NODES \(nodes\)\s+- ODD[^]*go away:\s+- PODS \(pods\)/,
  );
  expect(readText(inRelease("build/content/text"))).toBe("pods");

  const update = await checkout.run("update").ends(0);
  expect(update).not.toContain("Building:");
  expect(update).toMatch(/a\.md:1.*It is odd/);
  expect(existsSync(inRelease("public/_reconcile/pods.png"))).toBe(false);
  expect(listReleases(checkout.releases)).toHaveLength(1);
});

test("every port of a site follows an update, with the settings of that moment", async () => {
  const checkout = new SmallCheckout();
  const [first, second] = await Promise.all([checkout.start(), checkout.start()]);
  checkout.write("app/serve.mjs", serverCode("v2"));
  await checkout.run("update").ends(0);
  await first.serves("v2: pods");
  await second.serves("v2: pods");

  await second.kill();
  checkout.write(".env", "OIDC_NAME=College\n");
  checkout.write("app/settings.mjs", readText(".next/standalone/settings.mjs")!);
  checkout.write("app/serve.mjs", serverCode('v3 " + process.env.OIDC_NAME + "'));
  expect(await checkout.run("update").ends(0)).toContain("The new version is running");
  await first.serves("v3 College: pods");
});

test("a version with a migration reaches the site's data only if it can start, and hands over if it fails there", async () => {
  const checkout = new SmallCheckout();
  const site = await checkout.start();
  const migrateAndFail = `import { mkdirSync } from "node:fs";
    mkdirSync((process.env.DATA_DIR || process.env.RECONCILE_FOLDER + "/data") + "/migrated");
    throw new Error("cannot grade");`;
  checkout.write("prisma/migrations/next.sql", "");
  checkout.write("app/serve.mjs", serverCode("v2", migrateAndFail));

  expect(await checkout.run("update").ends(1)).toMatch(/cannot grade[^]*Nothing was published/);
  expect(existsSync(path.join(checkout.folder, "data/migrated"))).toBe(false);
  await site.serves("v1: pods");

  const served = findPublished(checkout.releases);
  const failAfterTrial = 'if (!process.env.DATA_DIR?.includes("trial")) process.exit(1);';
  checkout.write("app/serve.mjs", serverCode("v2", failAfterTrial));

  expect(await checkout.run("update").ends(1)).toContain("The old one keeps running");
  await expect.poll(() => site.output()).toContain(`hands over to ${served}`);
  expect(findPublished(checkout.releases)).toBe(served);
});

test("an update publishes nothing if its backup fails", async () => {
  const checkout = new SmallCheckout();
  checkout.write("app/before-update.mjs", "process.exit(1);");

  expect(await checkout.run("update").ends(1)).toContain("Nothing was published");
  expect(findPublished(checkout.releases)).toBeUndefined();
});

test("an update publishes no edit that was saved during its build", async () => {
  const checkout = new SmallCheckout();
  checkout.write("content/lessons", "typing");
  expect(await checkout.run("update").ends(1)).toContain("A file was saved during the build");
  expect(listReleases(checkout.releases)).toEqual([]);
});

test.each(walkSeeds(1))(
  "students get what the last successful update had (seed %i)",
  async (seed) => {
    const random = stream(seed, "publishing");
    const checkout = new SmallCheckout();
    let site: RunningSite | undefined = await checkout.start();
    let published = "v1: pods";

    function edit(version: string, lessons: string, prelude = ""): void {
      checkout.write("app/serve.mjs", serverCode(version, prelude));
      checkout.write("content/lessons", lessons);
    }
    const actions: Record<string, (version: string) => Promise<unknown>> = {
      async publishes(version) {
        edit(version, `pods ${version}`);
        await checkout.run("update").ends(0);
        published = `${version}: pods ${version}`;
        expect(listReleases(checkout.releases)).toHaveLength(1);
      },
      failsToBuild(version) {
        edit(version, "faulty");
        return checkout.run("update").ends(1);
      },
      failsToStart(version) {
        edit(version, "pods", "process.exit(1);");
        return checkout.run("update").ends(1);
      },
      async isKilled(version) {
        edit(version, "endless");
        const marker = path.join(checkout.folder, "is-building");
        const update = checkout.run("update");
        await expect.poll(() => existsSync(marker)).toBe(true);
        expect(await checkout.run("update").ends(1)).toContain("Another update");
        await update.kill();
        rmSync(marker);
      },
    };

    // Each action happens on a running and on a stopped site, in a random order.
    const steps = Object.keys(actions)
      .flatMap((name) =>
        [true, false].map((isRunning) => ({ name, isRunning, rank: random.next() })),
      )
      .sort((a, b) => a.rank - b.rank);
    for (const [index, { name, isRunning }] of steps.entries()) {
      if (!isRunning) {
        await site?.kill();
        site = undefined;
      }
      await actions[name]!(`v${index + 2}`);
      site ??= await checkout.start();
      await site.serves(published);
      const text = readText(path.join(findPublished(checkout.releases)!, "build/content/text"));
      expect(published, name).toMatch(new RegExp(`: ${text}$`));
    }
  },
);

test("a start and the database's commands run the published version, whatever is in the folder", async () => {
  const checkout = new SmallCheckout();
  await (await checkout.start()).kill();
  const unchanged = await checkout.start();
  expect(unchanged.output()).not.toMatch(/differs|Building/);
  await unchanged.kill();

  checkout.markDamaged();
  checkout.write("content/lessons", "faulty");
  checkout.write("scripts/cli/main.ts", "const = ;");
  checkout.write("package-lock.json", "<<<<<<< HEAD");
  // An editor may write in place, which must not reach the release.
  writeFileSync(path.join(checkout.folder, "scripts/serve.mjs"), "const = ;");
  for (const name of ["build", ".next", "node_modules"])
    rmSync(path.join(checkout.folder, name), { recursive: true });

  const site = await checkout.start();
  await site.serves("v1: pods");
  expect(site.output()).toContain(differs);
  expect(await checkout.run("admin users").ends(0)).toContain(findPublished(checkout.releases));
});
