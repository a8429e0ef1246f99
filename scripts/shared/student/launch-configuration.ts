import path from "node:path";
import type { LabManifest } from "@/lib/contract/lab";
import type { Locale } from "@/lib/i18n/locales";
import { root } from "../../launcher/root.mjs";
import { message } from "./messages";
import { choices } from "./selection";

/** Node's usual port for debuggers. */
export const defaultInspectPort = 9229;

/** The text of .vscode/launch.json for a lab's folder. */
export function launchConfiguration(folder: string, lab: LabManifest, locale: Locale): string {
  const say = (code: Parameters<typeof message>[0]) => message(code)[locale];
  // A relative path keeps working when the lab is moved together with the installed package.
  const launcher = path.relative(folder, path.join(root, "scripts", "reconcile.mjs"));
  const common = { type: "node", skipFiles: ["<node_internals>/**", "**/lab-tests.js"] };
  const launch = (name: string, ...args: string[]) => ({
    name,
    ...common,
    request: "launch",
    program: path.isAbsolute(launcher)
      ? launcher
      : `\${workspaceFolder}/${launcher.replaceAll(path.sep, "/")}`,
    args: ["test", "--inspect", "--lang", locale, ...args],
    cwd: "${workspaceFolder}",
    console: "integratedTerminal",
  });
  const configuration = {
    version: "0.2.0",
    configurations: [
      launch(say("launchOne"), "--only", "${input:test}"),
      launch(say("launchAll")),
      { name: say("launchAttach"), ...common, request: "attach", port: defaultInspectPort },
    ],
    inputs: [
      {
        id: "test",
        type: "pickString",
        description: say("pickTest"),
        options: choices(lab, locale),
      },
    ],
  };
  return `${JSON.stringify(configuration, null, 2)}\n`;
}
