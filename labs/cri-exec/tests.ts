import { suite } from "@/lib/grader/harness/api";
import { commandTests } from "./behaviours/commands";
import { scriptedTests } from "./behaviours/scripted";
import type { Modules } from "./behaviours/student";

export default suite<Modules>((lab) => {
  lab.group(
    "exec",
    { en: "Stage 1: commands in a container", zh: "阶段 1：在容器里执行命令" },
    () => {
      commandTests(lab);
      scriptedTests(lab);
    },
  );
});
