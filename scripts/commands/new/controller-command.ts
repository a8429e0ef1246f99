import { command, lazily } from "../../cli/command";
import { help } from "../../cli/language";
import { langOption } from "../../cli/options";

/** The students' package has only this part of `reconcile new`. */
export const newController = command("controller", help.newController.summary)
  .argument("[folder]")
  .addOption(langOption())
  .action(lazily(() => import("./controller")));
