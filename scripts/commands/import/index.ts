import { Option } from "commander";
import { locales } from "@/lib/i18n/locales";
import { command, groups, lazily } from "../../cli/command";
import { help } from "../../cli/language";
import { toolNames } from "./tools/names";

export default command("import", help.import.summary)
  .helpGroup(groups.authors)
  .argument("<notes>", help.import.notes)
  .argument("[folder]", help.import.folder)
  .addOption(new Option("--language <lang>", help.import.language).choices(locales))
  .addOption(new Option("--from <tool>", help.import.from).choices([...toolNames, "vuepress"]))
  .option("--include <note>", help.import.include, (note, notes: string[] = []) => [...notes, note])
  .option("--publish-unsure", help.import.publishUnsure)
  .option("--allow-code", help.import.allowCode)
  .option("--download-images", help.import.downloadImages)
  .option("--dry-run", help.import.dryRun)
  .action(lazily(() => import("./main")));
