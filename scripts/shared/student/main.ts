/** The students' commands, on a terminal. Exit code: 0 done or passed, 1 failed, 2 anything else. */
import type { AccountSource } from "@/lib/student-folder/own-code";
import { language } from "../../cli/language";
import { onClosedOutput } from "../closed-output";
import { typedPath } from "../typed-path";
import * as commands from "./commands";
import { get as getLab } from "./get";
import { labFolderFrom, requireLab } from "./lab-folder";
import { login as connect } from "./login";
import { message } from "./messages";
import * as portfolio from "./portfolio";
import { forgetLogin } from "./site";
import { Terminal } from "./terminal";

const terminal = new Terminal(language, false);

export const login = (url: string): Promise<void> => terminal.run((output) => connect(output, url));
export const status = (): Promise<void> => terminal.run(commands.status);
/** @param lab undefined for the lab in the current folder */
export const get = (lab?: string, folder?: string, from?: AccountSource): Promise<void> =>
  terminal.run((output) => {
    if (!lab) return getLab(output, requireLab(typedPath()).id, typedPath(), from);
    return getLab(output, lab, typedPath(folder ?? labFolderFrom(typedPath(), lab)), from);
  });
export const getAll = (folder?: string): Promise<void> =>
  terminal.run((output) =>
    portfolio.getAll(output, typedPath(folder ?? portfolio.portfolioFolderFrom(typedPath()))),
  );
export const submit = (folder: string | undefined, json: boolean): Promise<void> => {
  // A submission finishes even if its output is piped into `head`.
  onClosedOutput(() => {});
  return new Terminal(language, json).run((output) => commands.submit(output, typedPath(folder)));
};
export const logout = (): Promise<void> =>
  terminal.run((output) => {
    forgetLogin();
    output.say(message("signedOut"));
  });
