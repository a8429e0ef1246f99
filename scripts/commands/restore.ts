import { command, groups, importServerCode } from "../cli/command";
import { dataSettings } from "../shared/settings/load";
import type * as Data from "../shared/site/data.server";

export default command(
  "restore",
  "replaces the site's data with a backup; the site must be stopped",
  { settings: dataSettings },
)
  .helpGroup(groups.hosts)
  .argument("<file>", "a backup's path, its name in the backup folder, or - for standard input")
  .action(async (file: string) => {
    const { restoreFrom } = await importServerCode<typeof Data>(
      "scripts/shared/site/data.server.ts",
    );
    await restoreFrom(file);
  });
