import { command, groups, lazily } from "../../cli/command";

export default command("check", "proves that each lab and mission does what it says", {
  course: "optional",
})
  .helpGroup(groups.authors)
  .argument(
    "[id...]",
    "labs and missions. The default is all of the course's own, except those that have passed here and not changed since",
  )
  .option("--labs", "takes all labs")
  .option("--missions", "takes all missions")
  .option("--quick", "leaves out the costly proofs")
  .option("--deep <id,id>", "exempts these from --quick", (ids, earlier: string[] = []) => [
    ...earlier,
    ...ids.split(","),
  ])
  .action(lazily(() => import("./main")));
