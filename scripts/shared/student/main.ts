/** The students' commands, on a terminal. Exit code: 0 done or passed, 1 failed, 2 anything else. */
import { language } from "../../cli/language";
import { typedPath } from "../typed-path";
import * as commands from "./commands";
import { labFolderFrom } from "./lab-folder";
import { message } from "./messages";
import * as portfolio from "./portfolio";
import { forgetLogin } from "./site";
import { Terminal } from "./terminal";

const terminal = new Terminal(language, false);

export const login = (url: string): Promise<void> => terminal.run((to) => commands.login(to, url));
export const status = (): Promise<void> => terminal.run(commands.status);
export const get = (lab: string, folder?: string): Promise<void> =>
  terminal.run((to) => commands.get(to, lab, typedPath(folder ?? labFolderFrom(typedPath(), lab))));
export const getAll = (folder?: string): Promise<void> =>
  terminal.run((to) =>
    portfolio.getAll(to, typedPath(folder ?? portfolio.portfolioFolderFrom(typedPath()))),
  );
export const submit = (folder: string | undefined, json: boolean): Promise<void> =>
  new Terminal(language, json).run((to) => commands.submit(to, typedPath(folder)));
export const logout = (): Promise<void> =>
  terminal.run((to) => {
    forgetLogin();
    to.say(message("signedOut"));
  });
