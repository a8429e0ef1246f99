import { InvalidArgumentError } from "commander";
import { command, groups, lazily } from "../../cli/command";
import { exportSettings } from "./settings";

export default command("export", "writes the course as static files, for any file host", {
  settings: exportSettings,
})
  .helpGroup(groups.hosts)
  .argument("[folder]", "a new or empty folder, or an earlier export", readFolder, "out")
  .option("--url <URL>", "where you will publish it, for canonical links and the sitemap", readUrl)
  .action(lazily(() => import("./main")));

function readFolder(name: string): string {
  // Without "--", npm keeps --url for itself and passes on only its value.
  if (!/^https?:/.test(name)) return name;
  throw new InvalidArgumentError("Give the URL with --url. With npm, put -- before it.");
}

function readUrl(url: string): string {
  if (!/^https?:\/\/[^/?#@\s]+(\/[^?#]*)?$/i.test(url) || !URL.canParse(url))
    throw new InvalidArgumentError("It must be like https://example.org/course/.");
  return new URL(url).href.replace(/\/*$/, "/");
}
