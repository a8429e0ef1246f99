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
  lab.group("sequence", { en: "Stage 2: sequential znodes", zh: "阶段 2：顺序节点" }, () =>
    sequenceTests(lab),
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
  lab.group("persistent", { en: "Stage 5: persistent watches", zh: "阶段 5：持久 watch" }, () =>
    persistentTests(lab),
  );
  lab.group(
    "lock",
    { en: "Stage 6: a lock without the herd effect", zh: "阶段 6：避免惊群的锁" },
    () => {
      lockTests(lab);
      lockErrorTests(lab);
    },
  );
  lab.group(
    "election",
    { en: "Stage 7: elect a leader among clients", zh: "阶段 7：客户端选主" },
    () => electionTests(lab),
  );
  lab.group("fence", { en: "Stage 8: the fencing token", zh: "阶段 8：fencing token" }, () =>
    fenceTests(lab),
  );
  lab.group(
    "votes",
    { en: "Stage 9: elect a leader among servers", zh: "阶段 9：服务器选主" },
    () => votesTests(lab),
  );
});
