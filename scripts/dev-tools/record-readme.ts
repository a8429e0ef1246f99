/**
 * `npm run record-readme`: records the animations of both READMEs from the built site.
 *
 * The cluster's clock is paused, so only commands and buttons move it. Each frame is a screenshot
 * of a known state with a fixed duration, and so does not depend on the machine's speed.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect as quickExpect, type Page } from "@playwright/test";
import sharp from "sharp";
import { consoleWords } from "@/cluster/ui/common/words";
import { openerWords } from "@/cluster/ui/why/opener-words";
import type { Locale } from "@/lib/i18n/locales";
import { button } from "@/tests/e2e/helpers/controls";
import { OwnServer } from "@/tests/e2e/helpers/own-server";
import { commandLine, screenOf } from "@/tests/e2e/helpers/terminal";
import { root } from "../launcher/root.mjs";
import { launchChromium } from "./chromium";

const expect = quickExpect.configure({ timeout: 30_000 });
const files: Record<Locale, string> = { en: "cluster.gif", zh: "cluster.zh.gif" };
/** The text of a wider page would be hard to read in GitHub's column. */
const viewport = { width: 960, height: 640 };

interface Frame {
  readonly image: Buffer;
  readonly milliseconds: number;
}

async function record(page: Page, locale: Locale): Promise<Frame[]> {
  const words = consoleWords[locale];
  const input = commandLine(page);
  const screen = screenOf(page);
  const clock = page.getByRole("timer", { name: words.clock.label });
  const nodes = page.locator("[data-box=node]");
  const pods = (state: string) => nodes.locator(`[data-state=${state}]`, { hasText: "web-" });
  const frames: Frame[] = [];

  async function hold(milliseconds: number): Promise<void> {
    await page.evaluate(() => document.fonts.ready.then(() => undefined));
    frames.push({ image: await page.screenshot({ animations: "disabled" }), milliseconds });
  }

  /** Waits for the command to end, because the timeline shows queued commands as one. */
  async function run(line: string, hasEffect: () => Promise<void>): Promise<void> {
    await input.fill(line);
    await input.press("Enter");
    await hasEffect();
    await expect(input).toHaveAttribute("placeholder", words.terminal.placeholder);
  }

  const prints = (output: string | RegExp) => () => expect(screen).toContainText(output);

  async function sleep(seconds: number): Promise<void> {
    const before = await clock.innerText();
    await run(`sleep ${seconds}`, () => expect(clock).not.toHaveText(before));
  }

  async function typeAndRun(line: string, output: string): Promise<void> {
    for (let length = 3; length < line.length; length += 3) {
      await input.fill(line.slice(0, length));
      await hold(100);
    }
    await input.fill(line);
    await hold(800);
    await run(line, prints(output));
  }

  // The clock has run for an unknown time before the pause, so the cluster starts over.
  await expect(clock).toHaveText(/\d:\d\d/);
  await button(page, words.clock.pause).click();
  await button(page, words.reset).click();
  await page.mouse.move(0, 0);

  const strategy = JSON.stringify({
    spec: { strategy: { type: "Recreate", rollingUpdate: null } },
  });
  await run("kubectl create deployment web --image=guestbook:1.0 --replicas=3", prints("created"));
  await run(`kubectl patch deploy web -p '${strategy}'`, prints("patched"));
  await sleep(40);
  await run("kubectl set image deploy/web guestbook=guestbook:typo", prints("image updated"));
  await sleep(50);
  await run("clear", () => expect(screen).not.toContainText("sleep"));
  await run("kubectl get pods", prints("STATUS"));
  await input.blur();
  await expect(pods("failing")).toHaveCount(3);
  await nodes.evaluate((box) => box.scrollIntoView({ block: "end" }));
  await hold(2000);

  await typeAndRun("why deploy/web", "kubectl set image");
  const showPicture = button(page, openerWords[locale].picture);
  await showPicture.hover();
  await hold(800);
  await showPicture.click();
  await expect(page.getByRole("dialog")).toContainText("ReplicaSet");
  await page.mouse.move(0, 0);
  await hold(5000);
  await page.keyboard.press("Escape");
  await expect(page.getByRole("dialog")).toBeHidden();

  await typeAndRun("kubectl rollout undo deploy/web", "rolled back");
  await hold(500);
  await sleep(60);
  await run("kubectl get pods", prints(/(1\/1\s+Running[^]*){3}/));
  await input.blur();
  await expect(pods("ready")).toHaveCount(3);
  await hold(2200);

  const track = (await page.getByRole("slider").boundingBox())!;
  for (const share of [0.9, 0.8, 0.7, 0.52, 0.46, 0.4]) {
    await page.mouse.click(track.x + share * track.width, track.y + track.height / 2);
    await hold(350);
  }
  await expect(pods("failing")).toHaveCount(3);
  await hold(1800);
  return frames;
}

async function save(frames: readonly Frame[], file: string): Promise<void> {
  const images = frames.map(({ image }) => image);
  const delay = frames.map(({ milliseconds }) => milliseconds);
  const { size } = await sharp(images, { join: { animated: true } })
    .gif({ delay, colors: 64, dither: 0, effort: 5, interFrameMaxError: 4 })
    .toFile(path.join(root, file));
  const seconds = delay.reduce((sum, one) => sum + one) / 1000;
  console.log(`${file}: ${seconds} s, ${Math.round(size / 1000)} kB`);
}

const dataDir = mkdtempSync(path.join(tmpdir(), "reconcile-readme-"));
const server = await OwnServer.start(dataDir);
try {
  const browser = await launchChromium();
  for (const locale of ["en", "zh"] as const) {
    const page = await browser.newPage({
      viewport,
      deviceScaleFactor: 1.5,
      reducedMotion: "reduce",
    });
    await page.goto(`${server.url}/${locale}/labs/cluster`);
    await save(await record(page, locale), `docs/images/${files[locale]}`);
    await page.close();
  }
  await browser.close();
} finally {
  await server.stop();
  rmSync(dataDir, { recursive: true, force: true });
}
