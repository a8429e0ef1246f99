import { command, groups, lazily } from "../../cli/command";
import { allSettings } from "../../shared/settings/load";

export default command("dev", "previews the course, and follows your edits", {
  settings: allSettings,
  course: "site",
})
  .helpGroup(groups.authors)
  .option(
    "--content",
    "follows only texts, which then show several times sooner. A course without figures doesn't need it",
  )
  .action(lazily(() => import("./main")));
