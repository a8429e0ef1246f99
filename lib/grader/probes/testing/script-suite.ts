import { ManualClock } from "../../../sim/manual-clock";
import { suite } from "../../harness/api";

interface Modules {
  readonly a: { main(context: unknown, Clock: typeof ManualClock): unknown };
}

/** The one test calls `main` with its context, so that a script is both the code and its test. */
export default suite<Modules>((lab) =>
  lab.group("script", "Script", () =>
    lab.test("main", "Main", async (t) => t.setResult(await t.student.a.main(t, ManualClock))),
  ),
);
