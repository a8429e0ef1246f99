import { suite } from "@/lib/grader/harness/api";
import { addressTests } from "./behaviours/address";
import { clientTests } from "./behaviours/clients";
import { discoveryTests } from "./behaviours/discovery";
import { limiterTests } from "./behaviours/limiter";
import { retryTests } from "./behaviours/retry";
import { sendTests } from "./behaviours/send";
import type { Modules } from "./behaviours/student";
import { watchTests } from "./behaviours/watch";

export default suite<Modules>((lab) => {
  lab.group("address", { en: "Stage 1: the path", zh: "阶段 1：请求路径" }, () =>
    addressTests(lab),
  );
  lab.group("send", { en: "Stage 2: sending and retrying", zh: "阶段 2：发送与重试" }, () => {
    sendTests(lab);
    retryTests(lab);
  });
  lab.group("limiter", { en: "Stage 3: rate limiting", zh: "阶段 3：限速" }, () => {
    limiterTests(lab);
  });
  lab.group("watch", { en: "Stage 4: the watch stream", zh: "阶段 4：事件流" }, () =>
    watchTests(lab),
  );
  lab.group("clients", { en: "Stage 5: the clients", zh: "阶段 5：客户端" }, () => {
    clientTests(lab);
  });
  lab.group("discovery", { en: "Stage 6: discovery", zh: "阶段 6：发现 API" }, () => {
    discoveryTests(lab);
  });
});
