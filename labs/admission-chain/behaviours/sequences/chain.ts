import type { AdmissionOperation, AdmissionPlugin, Pod, Toleration } from "@reconcile/api";
import { sequences, type SequencePlan } from "@/labs/world/testing/sequences";
import { pod, request } from "../requests";
import type { Context } from "../student";
import { askForSecondRound } from "../second-round";

const rules = {
  rounds: {
    en: "Every plugin that has the method and handles the operation is called, one at a time and in order, until one rejects. shouldReinvoke leads to a second round of admit, and never a third.",
    zh: "有相应方法且处理该操作的插件都要按顺序逐个调用，直到有插件拒绝。shouldReinvoke 会触发第二轮 admit，但绝没有第三轮。",
  },
  rejects: {
    en: "The chain rejects with the error of the first plugin that rejects.",
    zh: "准入链应抛出第一个拒绝的插件的错误。",
  },
  handles: {
    en: "The chain handles an operation if any of its plugins does.",
    zh: "只要有一个插件处理某个操作，准入链就处理它。",
  },
  tolerations: {
    en: "A pod gets each default toleration that it lacks, after its own. An empty key matches every taint, and an empty effect every effect.",
    zh: "Pod 缺少哪个默认容忍度，就把哪个追加到它自己的容忍度之后。key 为空匹配所有污点，effect 为空匹配所有效果。",
  },
  subresources: { en: "The plugin does not apply to subresources.", zh: "这个插件不处理子资源。" },
};

const operations: readonly AdmissionOperation[] = ["CREATE", "UPDATE", "DELETE", "CONNECT"];

/** Stage 4: each step adds a plugin. Then two requests go through the same chain. */
export function chainSequences(t: Context, plan: SequencePlan): Promise<void> {
  return sequences(t, plan, async (run) => {
    let calls: string[] = [];
    const specs: {
      id: number;
      skips: AdmissionOperation;
      methods: readonly string[];
      reinvokes: boolean;
      rejectsIn?: string;
    }[] = [];
    const plugins: AdmissionPlugin[] = [];

    while (run.next()) {
      const methods: readonly string[] = run.pick(
        ["admit"],
        ["validate"],
        ["admit", "validate"],
        ["admit", "validate"],
      );
      const spec = {
        id: specs.length + 1,
        skips: run.random.pick(operations),
        methods,
        reinvokes: run.chance(0.25),
        rejectsIn: run.chance(0.2) ? run.pick("admit", "admit again", "validate") : undefined,
      };
      run.noteValue(`plugin${spec.id}`, {
        methods,
        handlesAllExcept: spec.skips,
        setsShouldReinvoke: spec.reinvokes,
        throwsIn: spec.rejectsIn,
      });
      specs.push(spec);

      const work = async (phase: string) => {
        calls.push(`${phase} ${spec.id}`);
        const position = calls.length;
        await Promise.resolve();
        if (calls.length !== position) calls.push(`${spec.id} was not awaited`);
        if (spec.rejectsIn === phase) throw new Error(`error of ${spec.id}`);
      };
      const admit: AdmissionPlugin["admit"] = ({ reinvocation }) => {
        // All plugins of a sequence may ask, in both rounds.
        if (spec.reinvokes) askForSecondRound(reinvocation, 40);
        return work(reinvocation?.isReinvoke ? "admit again" : "admit");
      };

      plugins.push({
        name: "same",
        handles: (operation) => operation !== spec.skips,
        ...(methods.includes("admit") && { admit }),
        ...(methods.includes("validate") && { validate: () => work("validate") }),
      });
    }

    const chain = new t.student.admission_chain.AdmissionChain(plugins);
    for (let i = 0; i < 2; i++) {
      const operation = run.random.pick(operations);
      const dryRun = run.chance(0.3);
      run.noteValue("request", { operation, dryRun });

      const handling = specs.filter(({ skips }) => skips !== operation);
      run.check(
        rules.handles,
        ["handles", operation],
        chain.handles(operation),
        handling.length > 0,
      );

      const [mutators, validators] = ["admit", "validate"].map((method) =>
        handling.filter(({ methods }) => methods.includes(method)),
      ) as [typeof specs, typeof specs];
      const all = [
        ...mutators.map((spec) => ({ spec, phase: "admit" })),
        ...(mutators.some(({ reinvokes }) => reinvokes) ? mutators : []).map((spec) => ({
          spec,
          phase: "admit again",
        })),
        ...validators.map((spec) => ({ spec, phase: "validate" })),
      ];
      const last = all.findIndex(({ spec, phase }) => spec.rejectsIn === phase);

      const attributes = request({ operation, dryRun });
      calls = [];
      let result = "allowed";
      try {
        run.note("admit(request)");
        await chain.admit(attributes);
        run.note("validate(request)");
        await chain.validate(attributes);
      } catch (error) {
        result = (error as Error | undefined)?.message ?? "";
        if (!result.startsWith("error of")) throw error;
      }

      run.check(
        rules.rounds,
        { en: "the calls to the plugins", zh: "对各插件的调用" },
        calls,
        all
          .slice(0, last < 0 ? undefined : last + 1)
          .map(({ spec, phase }) => `${phase} ${spec.id}`),
      );
      run.check(
        rules.rejects,
        "admit(), validate()",
        result,
        last < 0 ? "allowed" : `error of ${all[last]!.spec.id}`,
      );
    }
  });
}

const taints = ["node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"];
const fields = ["key", "operator", "value", "effect", "tolerationSeconds"];

/** Stage 3: each step is one pod for the same plugin. */
export function tolerationSequences(t: Context, plan: SequencePlan): Promise<void> {
  return sequences(t, plan, async (run) => {
    const plugin = new t.student.default_toleration_seconds.DefaultTolerationSeconds();
    while (run.next()) {
      const own = run.list(
        0,
        2,
        () =>
          ({
            key: run.pick(undefined, "", ...taints, ...taints, "not-ready"),
            operator: "Exists",
            effect: run.pick(undefined, "", "NoExecute", "NoSchedule", "PreferNoSchedule"),
            tolerationSeconds: run.pick(undefined, 0, 6_000),
          }) as Toleration,
      );

      const subresource = run.chance(0.2)
        ? run.pick("binding", "ephemeralcontainers", "resize")
        : "";
      const operation = run.pick("CREATE", "UPDATE");
      const dryRun = run.chance(0.3);
      run.note(["admit", { operation, dryRun, subresource, tolerations: own }]);
      const attributes = request({
        operation,
        dryRun,
        subresource,
        object: pod({}, { containers: [], tolerations: own.map((one) => ({ ...one })) }),
      });
      await plugin.admit(attributes);

      const missing = subresource
        ? []
        : taints.filter(
            (taint) =>
              !own.some(
                ({ key, effect }) =>
                  (key || taint) === taint && (effect || "NoExecute") === "NoExecute",
              ),
          );
      const expected = [
        ...own,
        ...missing.map((key) => ({
          key,
          operator: "Exists",
          effect: "NoExecute",
          tolerationSeconds: 300,
        })),
      ];
      const actual = (attributes.object as Pod).spec?.tolerations;
      if (JSON.stringify(actual, fields) !== JSON.stringify(expected, fields)) {
        run.fail(subresource ? rules.subresources : rules.tolerations, "spec.tolerations", {
          expected,
          actual,
        });
      }
    }
  });
}
