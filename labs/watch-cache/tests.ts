import { suite } from "@/lib/grader/harness/api";
import { breakTests } from "./behaviours/breaks";
import { cacheTests } from "./behaviours/cache";
import { faultTests } from "./behaviours/faults";
import { listTests } from "./behaviours/lists";
import { routingTests } from "./behaviours/routing";
import { storageErrorTests } from "./behaviours/storage-errors";
import type { Modules } from "./behaviours/student";
import { watchOptionTests } from "./behaviours/watch-options";
import { watcherTests } from "./behaviours/watcher";
import { momentTests, retryTests } from "./behaviours/moment";
import { watchTests } from "./behaviours/watches";
import { windowTests } from "./behaviours/window";

export default suite<Modules>((lab) => {
  lab.group("window", { en: "Stage 1: the window", zh: "阶段 1：窗口" }, () => windowTests(lab));
  lab.group("cache", { en: "Stage 2: the cache", zh: "阶段 2：缓存" }, () => cacheTests(lab));
  lab.group("watcher", { en: "Stage 3: one watcher", zh: "阶段 3：单个 watcher" }, () =>
    watcherTests(lab),
  );
  lab.group("lists", { en: "Stage 4: lists and writes", zh: "阶段 4：list 与写入" }, () => {
    listTests(lab);
    routingTests(lab);
  });
  lab.group("watches", { en: "Stage 5: watches", zh: "阶段 5：watch" }, () => {
    watchTests(lab);
    momentTests(lab);
    watchOptionTests(lab);
  });
  lab.group(
    "breaks",
    { en: "Stage 6: when etcd is unavailable", zh: "阶段 6：连不上 etcd 时" },
    () => {
      breakTests(lab);
      retryTests(lab);
      storageErrorTests(lab);
      faultTests(lab);
    },
  );
});
