import { localeOfText } from "@/lib/content/files/text-file";
import { diskFiles } from "@/lib/content/files/files";
import { projectPath, projectRoot } from "@/lib/content/files/root";
import { loadLabScene, sceneNames } from "@/lib/content/scenes/lab-scene";
import { scriptOf } from "@/lib/content/scenes/script";
import { messageOf } from "@/lib/contract/message-of";
import { scriptIn } from "@/lib/contract/scene-script";
import type { Sheet } from "./sheet";

const files = diskFiles(projectRoot());
const sheets: Sheet[] = [];

export default async function main(
  ids: string[],
  { steps, text }: { steps?: number[]; text?: boolean },
): Promise<void> {
  const names = await sceneNames(files);
  for (const id of ids) {
    const named = names.filter((name) => name === id || name.startsWith(`${id}/`));
    for (const name of named) await attempt(name, () => addLabScene(name));
    const texts = (await files.list("content")).filter((file) => isTextOf(file, id));
    if (named.length + texts.length === 0)
      refuse(`There is no lesson "${id}", and no scene in labs/${id.replace(/\/|$/, "/scenes/")}.`);
    if (texts[0]) await attempt(texts[0], () => addLessonScenes(id, texts[0]!));
  }
  if (!text && sheets.length > 0) {
    const { drawSheets } = await import("./draw");
    const wanted = sheets.map((sheet) => ({ ...sheet, steps }));
    for (const line of await drawSheets(wanted, projectPath("build", "scenes"))) console.log(line);
  }
}

async function addLabScene(name: string): Promise<void> {
  const scene = await loadLabScene(name);
  add(name, JSON.stringify(await scriptOf(scene)));
  for (const [choices, outcome] of scene.outcomes) {
    if (outcome !== undefined)
      console.log(`  outcome${choices && ` with ${choices}`}: ${JSON.stringify(outcome)}`);
  }
}

async function addLessonScenes(lesson: string, file: string): Promise<void> {
  const { readLessonText } = await import("@/lib/content/document/lesson-document");
  const { scenesOf } = await import("@/lib/content/scenes/in-text");
  const locale = localeOfText(file) ?? "en";
  const source = (await files.read(file)) ?? "";
  const { text, issues } = await readLessonText(files, file, locale, source);
  if (!text) throw new Error(issues[0]?.message);
  for (const [index, { name, script }] of (await scenesOf(text.tree)).entries())
    if (!sheets.some((sheet) => sheet.name === name)) add(name ?? `${lesson}/${index + 1}`, script);
}

function add(name: string, json: string): void {
  sheets.push({ name, json });
  const { runs, controls } = scriptIn(json, "en");
  for (const { chosen, frames } of runs) {
    const options = controls.map(({ label, options }, at) => `${label}: ${options[chosen[at]!]}`);
    console.log([name, ...options].join(" · "));
    frames.forEach(({ say }, index) => console.log(`  ${index + 1}. ${say}`));
  }
}

async function attempt(where: string, work: () => Promise<void>): Promise<void> {
  try {
    await work();
  } catch (error) {
    let cause = error;
    while (cause instanceof Error && cause.cause) cause = cause.cause;
    // The functions' names say where a scene's own code went wrong.
    const stack = cause instanceof TypeError ? `\n${cause.stack}` : "";
    console.error(`${where}: ${messageOf(error)}${stack}`);
    process.exitCode = 1;
  }
}

function isTextOf(file: string, lesson: string): boolean {
  return localeOfText(file) !== undefined && file.split("/").at(-2) === lesson;
}

function refuse(message: string): never {
  console.error(message);
  process.exit(2);
}
