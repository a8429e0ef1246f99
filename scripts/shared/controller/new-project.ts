/** `reconcile new controller`: a copy of examples/controller, as a project of its own. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { globalTypes } from "@/lib/grader/compile/global-types";
import { tsconfigOptions } from "@/lib/grader/compile/options";
import { writeFileAtomic } from "@/lib/files";
import { builtApiTypes, root } from "../built-labs";
import { updateGitignore } from "../student/gitignore";
import { labIn } from "../student/lab-folder";
import { Refusal } from "../student/messages";
import { launcherFrom, updateScripts } from "../student/npm-scripts";
import type { Terminal } from "../student/terminal";
import { message } from "./messages";

export const defaultProjectFolder = "my-controller";

export const isProject = (folder: string): boolean =>
  !labIn(folder) && ["main.ts", "tests.ts"].every((file) => existsSync(path.join(folder, file)));

export async function newProject(terminal: Terminal, folder: string): Promise<void> {
  if (existsSync(folder) && readdirSync(folder).some((name) => name !== ".git"))
    throw new Refusal(message("notEmpty", { folder }));
  const template = path.join(root, "examples", "controller");
  const read = (file: string) => readFileSync(path.join(template, file), "utf8");
  const json = (value: object) => `${JSON.stringify(value, null, 2)}\n`;
  const reconcile = launcherFrom(folder);
  const files = {
    ...Object.fromEntries(
      readdirSync(template)
        .filter((file) => !file.startsWith("README"))
        .map((file) => [file, read(file)]),
    ),
    "README.md": read(terminal.lang === "zh" ? "README.zh.md" : "README.md"),
    // The project runs on Node, whose globals and built-ins are not a lab's.
    "reconcile-api.d.ts": (await builtApiTypes()).replace(globalTypes, ""),
    "tsconfig.json": json({ compilerOptions: { ...tsconfigOptions, types: ["node"] } }),
    "package.json": json({
      private: true,
      type: "module",
      scripts: {
        start: `${reconcile} run controller`,
        "clean-up": `${reconcile} run clean-up`,
        types: "tsc",
      },
      devDependencies: { "@types/node": "^26.6.13", typescript: "^7.1.2" },
    }),
  };
  for (const [file, text] of Object.entries(files)) writeFileAtomic(path.join(folder, file), text);
  updateScripts(folder);
  updateGitignore(folder);
  terminal.say(message("created", { folder }));
}
