import { InvalidArgumentError } from "commander";
import { command, groups, lazily } from "../cli/command";
import { wholeNumber } from "../cli/options";
import type { Shard } from "../dev-tools/validate/parts";
import { importSource } from "../launcher/load.mjs";

function parseShard(text: string): Shard {
  const [, index = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(text)?.map(Number) ?? [];
  if (index >= 1 && index <= count) return { index, count };
  throw new InvalidArgumentError("Write the shard's number and the number of shards, such as 1/2.");
}

// Tests must not see the settings of a site that runs from this checkout.
export default command("validate", "runs the tests (see CONTRIBUTING.md)", {
  settings: false,
  checkout: true,
})
  .helpGroup(groups.contributors)
  .option("--basic", "as npm test: only the quick unit tests, the content and the labs")
  .option("--all", "runs every test")
  .option("--shard <index/count>", "adds this share of the slow tests", parseShard)
  .option("--time-limit <seconds>", "stops and fails after this time", wholeNumber(1, 999_999))
  .action(lazily(() => importSource("scripts/dev-tools/validate/main.ts")));
