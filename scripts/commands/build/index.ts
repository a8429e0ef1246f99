import { command, groups, lazily } from "../../cli/command";

export default command("build", "builds what has changed; a course goes into .reconcile/site", {
  course: "site",
})
  .helpGroup(groups.authors)
  .argument("[step...]", "without a course: only these steps, and those that they need")
  .option(
    "--assets",
    "without a course: all that tests and tools need, which leaves out Next's build",
  )
  .action(lazily(() => import("./main")));
