import { command, groups, lazily } from "../../cli/command";

export default command("generate", "regenerates derived files", { course: "edit-built" })
  .helpGroup(groups.authors)
  .argument(
    "[lab...]",
    "also formats and measures these labs, and generates missing starters from their solutions",
  )
  .option("--fuel", "measures every lab, as after an upgrade of the engine, and lowers no limit")
  .action(lazily(() => import("./main")));
