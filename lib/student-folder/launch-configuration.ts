import type { LabManifest } from "@/lib/contract/lab";
import type { Locale } from "@/lib/i18n/locales";
import * as terminal from "@/lib/i18n/messages/terminal";
import { listTestChoices } from "./test-choices";

/** Node's usual port for debuggers. */
export const defaultInspectPort = 9229;

/**
 * The text of .vscode/launch.json for a lab's folder.
 * @param program the path of `reconcile.mjs`, which may begin with `${workspaceFolder}`
 */
export function launchConfiguration(program: string, lab: LabManifest, locale: Locale): string {
  const words = terminal[locale];
  const common = { type: "node", skipFiles: ["<node_internals>/**", "**/lab-tests.js"] };
  const launch = (name: string, ...args: string[]) => ({
    name,
    ...common,
    request: "launch",
    program,
    args: ["test", "--inspect", "--lang", locale, ...args],
    cwd: "${workspaceFolder}",
    console: "integratedTerminal",
  });
  const configuration = {
    version: "0.2.0",
    configurations: [
      launch(words.launchOne, "--only", "${input:test}"),
      launch(words.launchAll),
      { name: words.launchAttach, ...common, request: "attach", port: defaultInspectPort },
    ],
    inputs: [
      {
        id: "test",
        type: "pickString",
        description: words.pickTest,
        options: listTestChoices(lab, locale),
      },
    ],
  };
  return `${JSON.stringify(configuration, null, 2)}\n`;
}
