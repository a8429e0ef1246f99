import type { Command } from "commander";
import { command, groups, lazily } from "../../cli/command";

// A sentence may start with a hyphen, so Commander passes unknown options on, and this refuses them.
function noOption(arg: string): string {
  if (/^--?[a-z][\w-]*(=|$)/i.test(arg)) mutant.error(`error: unknown option '${arg}'`);
  return arg;
}

const mutant: Command = command(
  "mutant",
  "saves the changes to a lab's solution as a mutant, and restores the solution",
  { course: "edit-own" },
)
  .helpGroup(groups.authors)
  .argument("<lab>", "its id", noOption)
  .argument("<name>", "with nothing after it, updates an existing mutant", noOption)
  .argument("[killed-by]", "the id of the test that catches it", noOption)
  .argument("[mistake]", "what is wrong, in a sentence", noOption)
  .argument("[mistake-zh]", "the same in Chinese", noOption)
  .option("--from <folder>", "takes the changes from an edited copy of solution/ instead of git")
  .allowUnknownOption()
  .action(lazily(() => import("./main")));

export default mutant.hook("preAction", ({ args }) => {
  if (args.length === 3) mutant.error("error: missing required argument 'mistake'");
});
