import { command, groups } from "../cli/command";
import { typedPath } from "../shared/typed-path";
import { copyGuides, guidesFolder } from "../shared/guides";

export default command("docs", `updates the course's copy of the guides, in ${guidesFolder}/`)
  .helpGroup(groups.authors)
  .action(() => {
    copyGuides(typedPath());
    console.log(`The guides are in ${guidesFolder}/docs. Its README.md lists them.`);
  });
