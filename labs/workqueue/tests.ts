import { suite } from "@/lib/grader/harness/api";
import { earliestTimeTests, timerTests } from "./behaviours/delaying";
import { backoffTests, bucketTests, combinedLimiterTests } from "./behaviours/limiters";
import { measuringTests, metricsTests, twoSetsTests, waitingTests } from "./behaviours/queue";
import { controllerTests, retryTests } from "./behaviours/rate-limited";
import { sequenceTests } from "./behaviours/sequences";
import { drainTests, shutdownTests } from "./behaviours/shutdown";
import type { Modules } from "./behaviours/student";

export default suite<Modules>((lab) => {
  lab.group("two-sets", { en: "Stage 1: two sets", zh: "阶段 1：两个集合" }, () => {
    twoSetsTests(lab);
  });
  lab.group("waiting", { en: "Stage 2: waiting for work", zh: "阶段 2：等待任务" }, () => {
    waitingTests(lab);
  });
  lab.group("queue", { en: "Stage 3: metrics", zh: "阶段 3：指标" }, () => {
    metricsTests(lab);
    sequenceTests.queue(lab);
  });
  lab.group("closing", { en: "Stage 4: shutting down", zh: "阶段 4：关闭" }, () => {
    shutdownTests(lab);
    measuringTests(lab);
  });
  lab.group("shutdown", { en: "Stage 5: draining", zh: "阶段 5：排空" }, () => {
    drainTests(lab);
    sequenceTests.shutdown(lab);
  });
  lab.group("timer", { en: "Stage 6: delays", zh: "阶段 6：延迟" }, () => {
    timerTests(lab);
  });
  lab.group(
    "delaying",
    { en: "Stage 7: the earlier time wins", zh: "阶段 7：取较早的时间" },
    () => {
      earliestTimeTests(lab);
      sequenceTests.delaying(lab);
    },
  );
  lab.group("backoff", { en: "Stage 8: backoff", zh: "阶段 8：退避" }, () => {
    backoffTests(lab);
  });
  lab.group("retry", { en: "Stage 9: retries", zh: "阶段 9：重试" }, () => {
    retryTests(lab);
    sequenceTests.retry(lab);
  });
  lab.group("bucket", { en: "Stage 10: the token bucket", zh: "阶段 10：令牌桶" }, () => {
    bucketTests(lab);
  });
  lab.group(
    "rate-limited",
    { en: "Stage 11: the default limiter", zh: "阶段 11：默认限速器" },
    () => {
      combinedLimiterTests(lab);
      controllerTests(lab);
      sequenceTests.limiters(lab);
    },
  );
});
