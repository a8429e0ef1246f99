import path from "node:path";
import { build } from "esbuild";
import { launchChromium } from "../../dev-tools/chromium";
import { root } from "../../launcher/root.mjs";
import type { Sheet } from "./sheet";

/** The height in pixels that a window of 1366×768 leaves below the browser's bars and the site's header. */
const tallest = 600;

/** Draws each sheet into a PNG file with the site's own components, and returns a line about each. */
export async function drawSheets(sheets: readonly Sheet[], folder: string): Promise<string[]> {
  const [{ script, style }, browser] = await Promise.all([bundleSheet(), launchChromium()]);
  try {
    const page = await browser.newPage({ viewport: { width: 2100, height: 800 } });
    await page.setContent(`<!doctype html><style>${style}</style><body></body>`);
    await page.evaluate("Promise.allSettled([...document.fonts].map((font) => font.load()))");
    await page.addScriptTag({ content: script });
    const lines: string[] = [];
    for (const sheet of sheets) {
      await page.evaluate(`drawSheet(${JSON.stringify(sheet)})`);
      const file = path.join(folder, `${sheet.name.replace("/", "-")}.png`);
      await page.locator("#sheet").screenshot({ path: file });
      const [laptop = 0, phone = 0] = await page
        .locator("#sheet > * > figure:first-child")
        .evaluateAll((figures) => figures.map((figure) => figure.clientHeight));
      const advice = laptop > tallest ? `. Keep it below ${tallest} px, with fewer rows` : "";
      lines.push(`${file}: ${laptop} px high on a laptop, ${phone} px on a phone${advice}`);
    }
    return lines;
  } finally {
    await browser.close();
  }
}

async function bundleSheet(): Promise<{ script: string; style: string }> {
  const { outputFiles } = await build({
    entryPoints: [path.join(root, "scripts", "commands", "scenes", "sheet.tsx")],
    outdir: path.join(root, "build", "scenes"),
    write: false,
    bundle: true,
    jsx: "automatic",
    loader: { ".woff2": "dataurl" },
    define: { "process.env.NODE_ENV": '"production"' },
    logLevel: "error",
  });
  const output = (ending: string) => outputFiles.find((it) => it.path.endsWith(ending))?.text ?? "";
  // The site has one theme at a time, and a sheet shows both.
  const style = output(".css").replaceAll(":root[data-theme", "[data-theme");
  return { script: output(".js"), style };
}
