/** Writes pictures to test-results/gallery/<lab>/, so that an author can see whether a lab's lens explains each mistake. */
import { mkdirSync, rmSync } from "node:fs";
import { availableParallelism } from "node:os";
import path from "node:path";
import { mistakeText, applyMutant } from "@/lib/grader/mutant";
import type { Locale } from "@/lib/i18n/locales";
import { readLab, labIds } from "@/lib/lab-folder/sources";
import { ensureLabsBuilt, readManifest, root } from "../../shared/built-labs";
import { createGraderPool } from "@/lib/grader/server/pool";
import { launchChromium } from "../../dev-tools/chromium";
import { pageOf } from "./bundle";
import type { GalleryEntry } from "./page";

export default async function main(
  wanted: string[],
  { lang: locale = "en" }: { lang?: Locale },
): Promise<void> {
  const unknown = wanted.filter((lab) => !labIds(root).includes(lab));
  if (unknown.length > 0) {
    console.error(`There is no lab "${unknown.join('", "')}". Labs: ${labIds(root).join(", ")}.`);
    process.exit(2);
  }

  await ensureLabsBuilt(wanted);
  const html = await pageOf(path.join(import.meta.dirname, "page.tsx"));

  const pool = createGraderPool({
    size: availableParallelism(),
    buildDir: path.join(root, "build"),
  });
  const browser = await launchChromium();

  try {
    const page = await browser.newPage({ viewport: { width: 1100, height: 720 } });
    page.on("pageerror", (error) => {
      throw error;
    });
    await page.setContent(html);
    for (const id of wanted) await drawMutants(id);

    async function drawMutants(id: string): Promise<void> {
      const lab = await readLab(root, id);
      const manifest = readManifest(id);
      if (!manifest) throw new Error(`the build has no manifest of ${id}`);

      const folder = path.join(root, "test-results", "gallery", id);
      rmSync(folder, { recursive: true, force: true });
      mkdirSync(folder, { recursive: true });

      const reports = await Promise.all(
        lab.mutants.map(async (mutant) => {
          const { tests } = await pool.grade({
            lab: id,
            files: applyMutant(lab.solution, mutant),
            seed: 1,
            only: [mutant.killedBy],
          });
          return { mutant, report: tests.find(({ status }) => status === "failed") };
        }),
      );

      for (const { name, problem } of lab.spoiled) console.log(`${id}/${name}: ${problem}`);
      for (const { mutant, report } of reports) {
        if (report === undefined) {
          console.log(`${id}/${mutant.name}: not caught by ${mutant.killedBy}`);
          continue;
        }

        const title =
          manifest.tests.find((test) => test.id === report.id)?.title[locale] ?? report.id;
        const shown: GalleryEntry = {
          lab: id,
          mistake: mistakeText(mutant)[locale],
          title,
          report,
          locale,
        };

        await page.evaluate(
          (json) => (window as typeof window & { show(json: string): Promise<void> }).show(json),
          JSON.stringify(shown),
        );
        for (const theme of ["light", "dark"]) {
          await page.evaluate((value) => {
            document.documentElement.dataset.theme = value;
          }, theme);
          await page.screenshot({
            path: path.join(folder, `${mutant.name}-${theme}.png`),
            fullPage: true,
          });
        }
      }
      console.log(`${id}: ${reports.length} wrong solutions in ${folder}`);
    }
  } finally {
    await browser.close();
    await pool.close();
  }
}
