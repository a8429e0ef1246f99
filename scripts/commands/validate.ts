import { Option } from "commander";
import { command, groups, lazily } from "../cli/command";
import { importSource } from "../launcher/load.mjs";
import { wholeNumber } from "../cli/options";

// Tests must not see the settings of a site that runs from this checkout.
export default command("validate", "runs the tests (see CONTRIBUTING.md)", {
  settings: false,
  checkout: true,
})
  .helpGroup(groups.contributors)
  .argument("[name...]", "slices and parts. The default is the quick tests")
  .option("--basic", "as npm test: by default, only the quick unit tests, the content and the labs")
  .option("--quick", "adds the quick tests")
  .addOption(
    new Option(
      "--changed [commit]",
      "runs the quick tests, and the slices for the files that differ from the commit. The default is the last one shared with main",
    ).conflicts(["ci", "all", "only"]),
  )
  .option("--ci", "runs the quick tests, the core, and one slice")
  .option("--all", "runs every slice")
  .option("--only", "runs only the named slices")
  .option("--time-limit <seconds>", "stops and fails after this time", wholeNumber(1, 999_999))
  .action(lazily(() => importSource("scripts/dev-tools/validate/main.ts")));
