import { isIP } from "node:net";
import { InvalidArgumentError, Option } from "commander";
import { command, groups, lazily } from "../../cli/command";
import { allSettings } from "../../shared/settings/load";

export default command("dev", "previews the course, and follows your edits", {
  settings: allSettings,
  course: "site",
})
  .helpGroup(groups.authors)
  .option(
    "--content",
    "follows only texts and labs. Texts then show several times sooner. A course without figures doesn't need it",
  )
  .option("--port <number>", "its port, for a preview beside the running site", readPort)
  .addOption(
    new Option(
      "--host <address>",
      "the IP address to listen on. With 0.0.0.0, everybody who can reach this machine sees your drafts and solutions",
    )
      .env("RECONCILE_PREVIEW_HOST")
      .default("127.0.0.1")
      .argParser(readHost),
  )
  .action(lazily(() => import("./main")));

function readPort(text: string): string {
  if (/^[1-9]\d*$/.test(text) && Number(text) <= 65535) return text;
  throw new InvalidArgumentError("It must be a whole number from 1 to 65535.");
}

function readHost(text: string): string {
  if (isIP(text)) return text;
  throw new InvalidArgumentError("It must be an IP address, such as 0.0.0.0.");
}
