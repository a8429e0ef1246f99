import { timestamp } from "@/labs/world/apiserver/timestamp";
import { Probing, type ProbeType, type Seen } from "./probing";
import type { Builder } from "./student";

export function probeTests(lab: Builder): void {
  lab.test(
    "probes.first",
    {
      en: "Before its first probe a container counts as alive, but not as ready",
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
          en: "The container has just started, and its probes wait 5 s (initialDelaySeconds). The result of each type",
          zh: "容器刚启动，探针要等 5 秒（initialDelaySeconds）。各类探针的结果",
        },
      ).toEqual({ startup: "unknown", liveness: "success", readiness: "failure" });
    },
  );

  lab.test(
    "probes.thresholds",
    {
      en: "A result changes only after enough equal answers in a row",
      zh: "连续得到足够多次相同的回答，结果才会改变",
    },
    async (t) => {
      const probing = new Probing(t, "readiness", { failureThreshold: 3, successThreshold: 2 });
      t.expect(await probing.see().answers("++--+---++"), {
        en: "failureThreshold 3, successThreshold 2. The result after each of the answers ++--+---++ (+ success, - failure)",
        zh: "failureThreshold 为 3，successThreshold 为 2。依次回答 ++--+---++（+ 成功，- 失败）时，每次之后的结果",
      }).toEqual("failure success success success success success success failure failure success");
    },
  );

  lab.test(
    "probes.startup",
    {
      en: "Until the container has started, only its startup probe runs; then only the others",
      zh: "容器启动完成之前只执行启动探针，之后只执行其他探针",
    },
    async (t) => {
      const asked: string[] = [];
      for (const started of [false, true])
        for (const type of ["startup", "liveness", "readiness"] as const) {
          const probing = new Probing(t, type).see({ started });
          await probing.answers("+");
          if (probing.asked > 0) asked.push(`${started ? "started" : "starting"}: ${type}`);
        }
      t.expect(asked, {
        en: "Which probes really ask the container",
        zh: "真正去问容器的探针",
      }).toEqual(["starting: startup", "started: liveness", "started: readiness"]);
    },
  );

  lab.test(
    "probes.hold",
    {
      en: "After a liveness failure the container is left alone until another one has taken its place",
      zh: "存活探针失败之后不再探测，直到换成新的容器",
    },
    async (t) => {
      const probing = new Probing(t, "liveness", { failureThreshold: 2 }).see();
      const old = await probing.answers("+--++");
      const replaced = await probing.see({ id: "c2" }).answers("+--");
      t.expect(
        { old, replaced },
        {
          en: "failureThreshold 2. Results after the answers +--++ of the first container, and after +-- of the one that replaces it",
          zh: "failureThreshold 为 2。第一个容器依次回答 +--++，替换它的容器依次回答 +--，每次之后的结果",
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
      en: "Failures of the container before do not count against the new one",
      zh: "旧容器的失败次数，不算在新容器头上",
    },
    async (t) => {
      const probing = new Probing(t, "liveness", { failureThreshold: 3 }).see();
      await probing.answers("---");
      t.expect(await probing.see({ id: "c2" }).answers("---"), {
        en: "failureThreshold 3. The first container has failed three times and was replaced. The results after --- of the new one",
        zh: "failureThreshold 为 3。第一个容器失败三次后被替换。新容器依次回答 ---，每次之后的结果",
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
          en: "Results after the answers +---, and how often the container was asked. The status does not say yet that it has started",
          zh: "依次回答 +--- 时的结果，以及问了容器几次。此时状态里还没有标明启动完成",
        },
      ).toEqual({ results: "success success success success", asked: 1 });
    },
  );

  lab.test(
    "probes.ends",
    {
      en: "A container that does not run has failed, and probing stops when no other will follow",
      zh: "不在运行就算失败；最后一个容器结束后，探测也结束",
    },
    async (t) => {
      const after = (restartPolicy: "Always" | "Never", seen: Seen) =>
        new Probing(t, "readiness", {}, { spec: { containers: [], restartPolicy } })
          .see(seen)
          .answers("+");
      t.expect(
        {
          "waiting to be started": await after("Never", { state: "waiting" }),
          "ended, Always": await after("Always", { state: "terminated" }),
          "ended, Never": await after("Never", { state: "terminated" }),
          "the pod has succeeded": await after("Always", { phase: "Succeeded" }),
        },
        {
          en: "The readiness result, and whether the worker stops (doProbe returns false), by the container's state and the pod's restartPolicy",
          zh: "按容器状态和 Pod 的 restartPolicy，就绪探针的结果，以及探测是否结束（doProbe 返回 false）",
        },
      ).toEqual({
        "waiting to be started": "failure",
        "ended, Always": "failure",
        "ended, Never": "failure, and ends",
        "the pod has succeeded": "none, and ends",
      });
    },
  );

  lab.test(
    "probes.deleted",
    {
      en: "While a pod is being deleted, liveness no longer counts, but readiness still does",
      zh: "正在删除的 Pod 不再做存活检查，但就绪检查继续",
    },
    async (t) => {
      const deleted = { metadata: { deletionTimestamp: timestamp(0) } };
      const liveness = new Probing(t, "liveness", {}, deleted).see();
      const readiness = new Probing(t, "readiness", {}, deleted).see();
      t.expect(
        { liveness: await liveness.answers("-"), readiness: await readiness.answers("+-") },
        {
          en: "The pod has a deletionTimestamp. Liveness after the answer -, readiness after +-",
          zh: "Pod 带有 deletionTimestamp。存活探针回答 - 之后、就绪探针依次回答 +- 之后的结果",
        },
      ).toEqual({ liveness: "success, and ends", readiness: "success failure" });
    },
  );

  lab.test(
    "probes.not-yet",
    {
      en: "Without a container there is no result, and the worker keeps waiting",
      zh: "还没有容器时没有结果，继续等待",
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
      ] as const)
        t.expect(await probing.answers("+"), {
          en: `${en} yet. doProbe should set no result and return true`,
          zh: `${zh}。doProbe 不应当设置结果，并且应当返回 true`,
        }).toBe("none");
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
        en: "The startup result of a sidecar after one successful probe. Its status is in initContainerStatuses, and has no field started yet",
        zh: "sidecar 探测成功一次之后，启动探针的结果。它的状态在 initContainerStatuses 里，还没有 started 字段",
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
        en: "A readiness probe has no thresholds, and an initial delay of one period. The result after each of the answers ++----+",
        zh: "就绪探针没有设置阈值，初始延迟为一个周期。依次回答 ++----+ 时，每次之后的结果",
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
        en: "A startup probe has failureThreshold 2. The result after each of the answers --+. After a failure, the worker is on hold",
        zh: "启动探针的 failureThreshold 为 2。依次回答 --+ 时，每次之后的结果。失败之后应当进入 onHold",
      }).toBe("unknown failure failure");
      t.expect(await probing.see({ id: "c2", started: false }).answers("-+"), {
        en: "The container that failed its startup probe was replaced. The result after each of the new one's answers -+",
        zh: "启动探针失败的容器已被替换。新容器依次回答 -+ 时，每次之后的结果",
      }).toBe("unknown success");
      t.expect(probing.resultOf("c1"), {
        en: "The old container's result should be removed. Call stop() before you remember the new id",
        zh: "旧容器的结果应当被清除。先调用 stop()，再记下新的 id",
      }).toBe("none");
    },
  );

  lab.test(
    "probes.order",
    {
      en: "The checks in doProbe come in the given order",
      zh: "doProbe 的各项判断要按给定的顺序进行",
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
      ] as const)
        t.expect(await probing.answers("+"), {
          en: `${en}. The result after doProbe, with "and ends" if it returned false`,
          zh: `${zh}。doProbe 之后的结果；“and ends”表示它返回了 false`,
        }).toBe(expected);
    },
  );
}
