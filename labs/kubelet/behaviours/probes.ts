import { timestamp } from "@/labs/world/apiserver/timestamp";
import { Probing, type ProbeType, type Seen } from "./probing";
import type { Builder } from "./student";

export function probeTests(lab: Builder): void {
  lab.test(
    "probes.first",
    {
      en: "Before its first probe, a container counts as alive but not ready",
      zh: "第一次探测之前，容器算存活，但不算就绪",
    },
    async (t) => {
      const first = (type: ProbeType) =>
        new Probing(t, type, { initialDelaySeconds: 5 })
          .see({ started: type !== "startup" })
          .answers("+");
      t.expect(
        {
          startup: await first("startup"),
          liveness: await first("liveness"),
          readiness: await first("readiness"),
        },
        {
          en: "The container has just started, and initialDelaySeconds is 5. Each type of probe should have its initial result",
          zh: "容器刚启动，initialDelaySeconds 为 5。各类探针都应是初始结果",
        },
      ).toEqual({ startup: "unknown", liveness: "success", readiness: "failure" });
    },
  );

  lab.test(
    "probes.thresholds",
    {
      en: "A result changes only after enough consecutive successes or failures",
      zh: "连续成功或失败达到阈值后，结果才改变",
    },
    async (t) => {
      const probing = new Probing(t, "readiness", { failureThreshold: 3, successThreshold: 2 });
      t.expect(await probing.see().answers("++--+---++"), {
        en: "failureThreshold is 3 and successThreshold is 2. The probe outcomes are ++--+---++ (+ is a success, - a failure). The stored result should change only when a threshold is reached. Result after each probe",
        zh: "failureThreshold 为 3，successThreshold 为 2，探测依次返回 ++--+---++（+ 成功，- 失败）。保存的结果应只在达到阈值时改变。每次探测后的结果",
      }).toEqual("failure success success success success success success failure failure success");
    },
  );

  lab.test(
    "probes.startup",
    {
      en: "The startup probe runs while a container is starting, and the other probes run only afterward",
      zh: "容器启动完成之前只执行启动探针，之后只执行其他探针",
    },
    async (t) => {
      const asked: string[] = [];
      for (const started of [false, true]) {
        for (const type of ["startup", "liveness", "readiness"] as const) {
          const probing = new Probing(t, type).see({ started });
          await probing.answers("+");
          if (probing.asked > 0) asked.push(`${started ? "started" : "starting"}: ${type}`);
        }
      }
      t.expect(asked, {
        en: "While the container is starting, only the startup probe should run. After that, only the liveness and readiness probes should run. Probes that ran",
        zh: "容器启动期间应只执行启动探针，之后应只执行存活探针和就绪探针。实际执行的探针",
      }).toEqual(["starting: startup", "started: liveness", "started: readiness"]);
    },
  );

  lab.test(
    "probes.hold",
    {
      en: "After a liveness failure, probing pauses until the container is replaced",
      zh: "存活探针失败之后不再探测，直到换成新的容器",
    },
    async (t) => {
      const probing = new Probing(t, "liveness", { failureThreshold: 2 }).see();
      const old = await probing.answers("+--++");
      const replaced = await probing.see({ id: "c2" }).answers("+--");
      t.expect(
        { old, replaced },
        {
          en: "failureThreshold is 2. The probe outcomes are +--++ for the old container and +-- for its replacement (+ is a success, - a failure). The result should stay at failure until the container is replaced. Result after each probe",
          zh: "failureThreshold 为 2。旧容器的探测依次返回 +--++，新容器依次返回 +--（+ 成功，- 失败）。failure 应保持到容器被替换为止。每次探测后的结果",
        },
      ).toEqual({
        old: "success success failure failure failure",
        replaced: "success success failure",
      });
    },
  );

  lab.test(
    "probes.run",
    {
      en: "The previous container's failures do not count against the new one",
      zh: "旧容器的失败次数不计入新容器",
    },
    async (t) => {
      const probing = new Probing(t, "liveness", { failureThreshold: 3 }).see();
      await probing.answers("---");
      t.expect(await probing.see({ id: "c2" }).answers("---"), {
        en: "failureThreshold is 3. The first container failed three probes and was replaced. The new container should also have to fail three probes before its result changes. Result after each probe",
        zh: "failureThreshold 为 3。第一个容器探测失败三次后被替换。新容器同样应失败三次，结果才改变。每次探测后的结果",
      }).toEqual("success success failure");
    },
  );

  lab.test(
    "probes.once",
    {
      en: "A startup probe does not run again once it has a result",
      zh: "启动探针有了结果就不再执行",
    },
    async (t) => {
      const probing = new Probing(t, "startup").see({ started: false });
      const results = await probing.answers("+---");
      t.expect(
        { results, asked: probing.asked },
        {
          en: 'The startup probe succeeds. doProbe is then called three more times before the "started" field in the container\'s status becomes true. The container should be probed only once (shown as "asked"), and the result should stay success',
          zh: "启动探针成功后，状态中的 started 尚未更新，doProbe 又被调用了三次。容器应只被探测一次（asked），结果应保持 success",
        },
      ).toEqual({ results: "success success success success", asked: 1 });
    },
  );

  lab.test(
    "probes.ends",
    {
      en: "A container that is not running fails its probe, and probing stops if it will not restart",
      zh: "容器未运行时探测结果为失败；不会再重启时停止探测",
    },
    async (t) => {
      const after = (restartPolicy: "Always" | "Never", seen: Seen) =>
        new Probing(t, "readiness", {}, { spec: { containers: [], restartPolicy } })
          .see(seen)
          .answers("+");
      t.expect(
        {
          "waiting to be started": await after("Never", { state: "waiting" }),
          "exited, Always": await after("Always", { state: "terminated" }),
          "exited, Never": await after("Never", { state: "terminated" }),
          "the pod has succeeded": await after("Always", { phase: "Succeeded" }),
        },
        {
          en: 'A container that is not running should fail its readiness probe. doProbe should return false (shown as "and ends") only if the container will never run again',
          zh: "容器未运行时，就绪探针的结果应为 failure。只有容器不会再运行时，doProbe 才应返回 false（显示为“and ends”）",
        },
      ).toEqual({
        "waiting to be started": "failure",
        "exited, Always": "failure",
        "exited, Never": "failure, and ends",
        "the pod has succeeded": "none, and ends",
      });
    },
  );

  lab.test(
    "probes.deleted",
    {
      en: "While a pod is being deleted, liveness probes stop but readiness probes continue",
      zh: "Pod 删除期间，存活探针停止，就绪探针继续执行",
    },
    async (t) => {
      const deleted = { metadata: { deletionTimestamp: timestamp(0) } };
      const liveness = new Probing(t, "liveness", {}, deleted).see();
      const readiness = new Probing(t, "readiness", {}, deleted).see();
      t.expect(
        { liveness: await liveness.answers("-"), readiness: await readiness.answers("+-") },
        {
          en: 'The pod has a deletionTimestamp. The liveness worker should store success and return false (shown as "and ends"). The readiness worker should keep probing, and record a success and then a failure',
          zh: "Pod 带有 deletionTimestamp。存活探针应保存 success 并返回 false（显示为“and ends”）。就绪探针应继续探测，先后记录一次成功和一次失败",
        },
      ).toEqual({ liveness: "success, and ends", readiness: "success failure" });
    },
  );

  lab.test(
    "probes.not-yet",
    {
      en: "Without a container there is no result, and the worker keeps waiting",
      zh: "容器尚未创建时不产生探针结果，worker 继续等待",
    },
    async (t) => {
      for (const [en, zh, probing] of [
        ["The pod has no status", "Pod 还没有状态", new Probing(t, "readiness")],
        [
          "The container has no status",
          "容器还没有状态",
          new Probing(t, "readiness").seeNoContainer(),
        ],
        [
          "The container's status has no containerID",
          "容器的状态里还没有 containerID",
          new Probing(t, "readiness").see({ id: "", state: "waiting" }),
        ],
      ] as const) {
        t.expect(await probing.answers("+"), {
          en: `${en} yet. doProbe should set no result and return true`,
          zh: `${zh}。doProbe 不应当设置结果，并且应当返回 true`,
        }).toBe("none");
      }
    },
  );

  lab.test(
    "probes.sidecar",
    {
      en: "A sidecar is probed too, even while the pod is Pending",
      zh: "sidecar 同样要探测，Pod 处于 Pending 时也一样",
    },
    async (t) => {
      const probing = new Probing(t, "startup").see({
        sidecar: true,
        phase: "Pending",
        started: undefined,
      });
      t.expect(await probing.answers("+"), {
        en: "The sidecar's startup probe succeeded, so the result should be success. Note that its status is in initContainerStatuses, and has no started field yet",
        zh: "sidecar 的启动探针探测成功，结果应为 success。注意它的状态在 initContainerStatuses 中，且还没有 started 字段",
      }).toBe("success");
    },
  );

  lab.test(
    "probes.defaults",
    {
      en: "By default, three failures or one success change the result",
      zh: "默认连续失败三次或成功一次，结果就改变",
    },
    async (t) => {
      const absent = {
        failureThreshold: undefined,
        successThreshold: undefined,
        initialDelaySeconds: 1,
      };
      t.expect(await new Probing(t, "readiness", absent).see().answers("++----+"), {
        en: "The readiness probe sets no thresholds, so the defaults of 3 failures and 1 success should apply. The outcomes are ++----+ (+ is a success, - a failure), and the first period falls within the initial delay. Result after each period",
        zh: "就绪探针没有设置阈值，应使用默认值（失败 3 次、成功 1 次）。探测依次返回 ++----+（+ 成功，- 失败），其中第一次还在初始延迟内。每个周期后的结果",
      }).toBe("failure success success success failure failure success");
    },
  );

  lab.test(
    "probes.replaced",
    {
      en: "A new container starts with the initial result, and the old result is removed",
      zh: "新容器从初始结果开始，旧结果被清除",
    },
    async (t) => {
      const probing = new Probing(t, "startup", { failureThreshold: 2 }).see({ started: false });
      t.expect(await probing.answers("--+"), {
        en: "A startup probe with failureThreshold 2 fails twice, and would then succeed. After the second failure the worker should be on hold, so the result stays failure. Result after each period",
        zh: "启动探针的 failureThreshold 为 2，前两次探测失败，第三次本可成功。第二次失败后 worker 应进入 onHold，结果保持 failure。每个周期后的结果",
      }).toBe("unknown failure failure");
      t.expect(await probing.see({ id: "c2", started: false }).answers("-+"), {
        en: "The container that failed its startup probe was replaced. The new one fails one probe and passes the next, so its result should go from unknown to success",
        zh: "启动探针失败的容器已被替换。新容器第一次探测失败、第二次成功，结果应从 unknown 变为 success",
      }).toBe("unknown success");
      t.expect(probing.resultOf("c1"), {
        en: "The old container's result should be removed. Call stop() before you store the new container's id",
        zh: "旧容器的结果应当被清除。先调用 stop()，再记下新容器的 ID",
      }).toBe("none");
    },
  );

  lab.test(
    "probes.order",
    {
      en: "doProbe applies its rules in the right order of precedence",
      zh: "doProbe 按正确的优先级应用各条规则",
    },
    async (t) => {
      const late = { initialDelaySeconds: 60 };
      const deleted = { metadata: { deletionTimestamp: timestamp(0) } };
      const onFailure = { spec: { containers: [], restartPolicy: "OnFailure" as const } };
      const held = new Probing(t, "startup", {}, onFailure).see({ started: false });
      await held.answers("+");

      for (const [en, zh, probing, expected] of [
        [
          "The pod has failed",
          "Pod 已失败",
          new Probing(t, "liveness").see({ phase: "Failed" }),
          "none, and ends",
        ],
        [
          "A startup probe has succeeded and is on hold, and then the container exits",
          "启动探针已成功并进入 onHold，随后容器退出",
          held.see({ state: "terminated", exitCode: 0 }),
          "success",
        ],
        [
          "With OnFailure, the container has exited with 0",
          "策略为 OnFailure，容器以 0 退出",
          new Probing(t, "liveness", late, onFailure).see({
            state: "terminated",
            exitCode: 0,
            started: false,
          }),
          "failure, and ends",
        ],
        [
          "With OnFailure, the container has exited with 1",
          "策略为 OnFailure，容器以 1 退出",
          new Probing(t, "liveness", late, onFailure).see({ state: "terminated", started: false }),
          "failure",
        ],
        [
          "The pod is being deleted, and the container is waiting",
          "Pod 正在删除，容器处于 waiting",
          new Probing(t, "liveness", {}, deleted).see({ state: "waiting" }),
          "failure",
        ],
        [
          "The pod is being deleted during the initial delay of a startup probe",
          "启动探针还在初始延迟内，Pod 就被删除",
          new Probing(t, "startup", late, deleted).see({ started: false }),
          "success, and ends",
        ],
        [
          "The pod is being deleted before the container has started, and this is a liveness probe",
          "容器还没启动完成，Pod 就被删除；这是存活探针",
          new Probing(t, "liveness", {}, deleted).see({ started: false }),
          "success, and ends",
        ],
      ] as const) {
        t.expect(await probing.answers("+"), {
          en: `${en}. doProbe stored the wrong result or returned the wrong value ("and ends" means that it returned false)`,
          zh: `${zh}。doProbe 保存的结果或返回值不正确（“and ends”表示返回了 false）`,
        }).toBe(expected);
      }
    },
  );

  lab.test(
    "probes.consecutive",
    {
      en: "One failure restarts the count of successes",
      zh: "一次失败就会让成功次数重新计数",
    },
    async (t) => {
      const probing = new Probing(t, "readiness", { failureThreshold: 3, successThreshold: 2 });
      t.expect(await probing.see().answers("+-++"), {
        en: "successThreshold is 2. The probe outcomes are +-++ (+ is a success, - a failure). The first two successes are not consecutive, so only the last probe should make the container ready. Result after each probe",
        zh: "successThreshold 为 2，探测依次返回 +-++（+ 成功，- 失败）。前两次成功并不连续，所以容器应到最后一次探测才就绪。每次探测后的结果",
      }).toBe("failure failure failure success");
    },
  );
}
