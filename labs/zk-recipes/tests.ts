import { suite } from "@/lib/grader/harness/api";
import { electionTests } from "./behaviours/election";
import { fenceTests } from "./behaviours/fence";
import { lockTests } from "./behaviours/lock";
import { lockErrorTests } from "./behaviours/lock-errors";
import { nodesTests } from "./behaviours/nodes";
import { persistentTests } from "./behaviours/persistent";
import { sequenceTests } from "./behaviours/sequence";
import { sessionTests } from "./behaviours/session";
import type { Modules } from "./behaviours/student";
import { votesTests } from "./behaviours/votes";
import { watchTests } from "./behaviours/watch";

export default suite<Modules>((lab) => {
  lab.group("nodes", { en: "Stage 1: a tree of znodes", zh: "阶段 1：znode 树" }, () =>
    nodesTests(lab),
  );
  lab.group(
    "sequence",
    { en: "Stage 2: numbers that never repeat", zh: "阶段 2：不会重复的编号" },
    () => sequenceTests(lab),
  );
  lab.group(
    "session",
    { en: "Stage 3: sessions and ephemeral znodes", zh: "阶段 3：会话与临时节点" },
    () => sessionTests(lab),
  );
  lab.group(
    "watch",
    { en: "Stage 4: watches that fire once", zh: "阶段 4：只触发一次的 watch" },
    () => watchTests(lab),
  );
  lab.group("persistent", { en: "Stage 5: watches that stay", zh: "阶段 5：持久 watch" }, () =>
    persistentTests(lab),
  );
  lab.group(
    "lock",
    { en: "Stage 6: a lock without a herd", zh: "阶段 6：没有羊群效应的锁" },
    () => {
      lockTests(lab);
      lockErrorTests(lab);
    },
  );
  lab.group("election", { en: "Stage 7: one leader", zh: "阶段 7：选出一个 Leader" }, () =>
    electionTests(lab),
  );
  lab.group("fence", { en: "Stage 8: the fencing token", zh: "阶段 8：fencing token" }, () =>
    fenceTests(lab),
  );
  lab.group(
    "votes",
    { en: "Stage 9: the servers' own leader", zh: "阶段 9：服务器自己的 Leader" },
    () => votesTests(lab),
  );
});
