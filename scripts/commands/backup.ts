import { command, groups, importServerCode } from "../cli/command";
import { dataSettings } from "../shared/settings/load";
import type * as Data from "../shared/site/data.server";

export default command(
  "backup",
  "writes all of the site's data to one file; the site may be running",
  { settings: dataSettings },
)
  .helpGroup(groups.hosts)
  .argument(
    "[file]",
    "a file, or - for standard output. The default is a new file in the backup folder",
  )
  .action(async (file?: string) => {
    const { backUp } = await importServerCode<typeof Data>("scripts/shared/site/data.server.ts");
    await backUp(file);
  });
