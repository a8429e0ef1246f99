/** `npm run record-readme`: records the animations of both READMEs from the built site. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import type { Locale } from "@/lib/i18n/locales";
import { OwnServer } from "@/tests/e2e/helpers/own-server";
import { recordFinale } from "./animations/finale";
import { recordLab } from "./animations/lab";
import { startRecording } from "./animations/recording";
import { launchChromium } from "./chromium";

const animations = { lab: recordLab, finale: recordFinale };
const endings: Record<Locale, string> = { en: ".gif", zh: ".zh.gif" };

/** `npm run record-readme -- finale` records only that animation. */
const named = process.argv.slice(2);

const dataDir = mkdtempSync(path.join(tmpdir(), "reconcile-readme-"));
const server = await OwnServer.start(dataDir);
try {
  const browser = await launchChromium();
  for (const [name, record] of Object.entries(animations)) {
    if (named.length > 0 && !named.includes(name)) continue;
    for (const locale of ["en", "zh"] as const) {
      const page = await browser.newPage({
        baseURL: server.url,
        deviceScaleFactor: 1.5,
        reducedMotion: "reduce",
      });
      const recording = startRecording(page, locale);
      await record(recording);
      await recording.save(`docs/images/${name}${endings[locale]}`);
      await page.close();
    }
  }
  await browser.close();
} finally {
  await server.stop();
  rmSync(dataDir, { recursive: true, force: true });
}
