import { ConnectionError } from "@/labs/wire/client";
import { suite } from "@/lib/grader/harness/api";
import { theCount, type Modules } from "./behaviours/student";

export default suite<Modules>((lab) => {
  lab.group("count", { en: "Stage 1: counting", zh: "阶段 1：计数" }, () => {
    lab.test("count.adds", { en: "A request adds one", zh: "每个请求加一" }, (t) => {
      t.expect(t.student.counter.next(0), theCount).toBe(1);
    });
  });
  lab.group("failures", { en: "Stage 2: failures", zh: "阶段 2：失败的请求" }, () => {
    lab.test("failures.count", { en: "Failures count too", zh: "失败的请求也计数" }, (t) => {
      const failures = [new ConnectionError("reset"), new ConnectionError("refused")];
      t.expect(failures.reduce(t.student.counter.next, 0), theCount).toBe(2);
    });
  });
});
