import { command, groups, lazily } from "../../cli/command";

export default command("check", "checks the course's texts, labs and missions", (options) => ({
  course: options.published ? "published" : "optional",
}))
  .helpGroup(groups.authors)
  .argument(
    "[id...]",
    "lessons, labs and missions. The default is all of the course's own. Unless CI is set, a check that has passed here is repeated only if its files have changed",
  )
  .option("--labs", "takes all labs, without the texts")
  .option("--missions", "takes all missions, without the texts")
  .option("--no-texts", "leaves out the texts")
  .option("--published", "leaves out the drafts, as a build does")
  .option("--quick", "leaves out the costly proofs")
  .option("--deep <id,id>", "exempts these from --quick", (ids, earlier: string[] = []) => [
    ...earlier,
    ...ids.split(","),
  ])
  .action(lazily(() => import("./main")));
