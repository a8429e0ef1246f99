/**
 * `npm run export` and `reconcile export`: writes the course as static files (docs/static-site.md).
 * A checkout is built first if its sources changed. The rest is in scripts/commands/export/export.server.ts.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { parseArgs } from "node:util";
import { checkNode, checkSettings, ensureBuilt, fail, runBuilt, say } from "../../bootstrap.mjs";
import { currentCourse, runForCourse } from "../../shared/course/run";
import { checkOutputFolder, writeOutputFolder } from "./output-folder";
import { serverSettings } from "../../shared/settings/setting-names";

const usage = `Usage: reconcile export [<folder>] [--url <URL>]

Writes the course as static files, which any file host can serve under any path.

  <folder>      a new or empty folder, or an earlier export. The default is "out"
  --url <URL>   where you will publish it, for canonical links and the sitemap

With npm, put -- before the options: npm run export -- --url https://example.org/course/`;

/** The only settings that apply to an export. */
const exportSettings = ["REFERENCES", "REPORT_URL"];

const { folder, publicUrl } = readArguments();
checkNode();
checkSettings((setting) => exportSettings.includes(setting));

try {
  checkOutputFolder(folder);
  await build();
  if (process.env.REQUIRE_SIGN_IN === "1")
    say(
      "! REQUIRE_SIGN_IN does not apply to static files. Anyone who can reach them can read them.",
    );
  isolateFromSite();
  const started = performance.now();
  const { exportSite } = await runBuilt("export.mjs");
  const { pages, files, bytes, warnings } = await writeOutputFolder(folder, (target) =>
    exportSite(target, publicUrl),
  );
  for (const warning of warnings) say(`! ${warning}`);
  const seconds = Math.round((performance.now() - started) / 1000);
  console.log(
    `Exported ${pages} pages to ${folder}: ${files} files, ${(bytes / 1e6).toFixed(1)} MB, in ${seconds} s.`,
  );
  console.log(
    "Static files use no database, and have no accounts or verified passes. For those, run a server.",
  );
} catch (error) {
  fail(`The export failed. ${error.message}`);
}
// Next leaves timers running.
process.exit(0);

async function build() {
  const course = currentCourse();
  if (!course) return ensureBuilt();
  if ((await runForCourse(course, "build")) !== 0)
    fail("The course could not be built (see above).");
  process.env.RECONCILE_ROOT = path.join(course.workspace, "site");
}

function readArguments() {
  try {
    const { values, positionals } = parseArgs({
      allowPositionals: true,
      options: { url: { type: "string" }, help: { type: "boolean", short: "h" } },
    });
    if (values.help) {
      console.log(usage);
      process.exit(0);
    }
    const [name = "out", ...more] = positionals;
    // Without "--", npm keeps --url for itself and passes on only its value.
    if (more.length > 0 || /^https?:/.test(name) || process.env.npm_config_url)
      throw new Error("Name one folder at most, and give the URL with --url.");
    return {
      folder: path.resolve(process.env.INIT_CWD ?? ".", name),
      publicUrl: values.url === undefined ? undefined : readUrl(values.url),
    };
  } catch (error) {
    console.error(`${error.message}\n\n${usage}`);
    process.exit(2);
  }
}

function readUrl(text) {
  if (!/^https?:\/\/[^/?#@\s]+(\/[^?#]*)?$/i.test(text) || !URL.canParse(text))
    throw new Error(`--url must be like https://example.org/course/, but it is "${text}".`);
  return new URL(text).href.replace(/\/*$/, "/");
}

/** The pages must never be rendered with a running site's database, secrets or other settings. */
function isolateFromSite() {
  for (const name of serverSettings) if (!exportSettings.includes(name)) delete process.env[name];
  const dataDir = mkdtempSync(path.join(tmpdir(), "reconcile-export-"));
  process.on("exit", () => rmSync(dataDir, { recursive: true, force: true }));
  Object.assign(process.env, { DATA_DIR: dataDir, NODE_ENV: "production" });
}
