import { newForbidden } from "@reconcile/api";
import type { AdmissionAttributes, AdmissionPlugin } from "@reconcile/api";
import { requireThis } from "@/labs/world/testing/given";
import { labelsOf, request } from "./requests";
import { Scene, outcome } from "./scene";
import type { Builder, Context } from "./student";
import { askForSecondRound } from "./second-round";

/** A plugin that adds its name to the labels, a while after it is asked, and notes what it saw. */
export function mutator(
  scene: Scene,
  name: string,
  more: Partial<AdmissionPlugin> = {},
): AdmissionPlugin {
  return {
    name,
    handles: () => true,
    async admit(attributes) {
      scene.note(`${name} sees ${labelsOf(attributes.object)}`);
      await scene.clock.sleep(10);
      attributes.object = {
        ...attributes.object,
        metadata: {
          ...attributes.object?.metadata,
          labels: { ...attributes.object?.metadata?.labels, [name]: "yes" },
        },
      };
    },
    ...more,
  };
}

export function validator(scene: Scene, name: string, refuses = false): AdmissionPlugin {
  return {
    name,
    handles: () => true,
    async validate({ object, resource, name: what }) {
      scene.note(`${name} judges ${labelsOf(object)}`);
      if (refuses) throw newForbidden(resource, what, name);
    },
  };
}

/** The student's chain, which must not change the list, and must call each method on its plugin. */
function newChain(t: Context, plugins: readonly AdmissionPlugin[]) {
  const guarded = plugins.map((plugin) => requireThis(t, plugin));
  return new t.student.admission_chain.AdmissionChain(Object.freeze(guarded));
}

export async function through(
  t: Context,
  scene: Scene,
  plugins: readonly AdmissionPlugin[],
  attributes: AdmissionAttributes = request(),
): Promise<string> {
  const chain = newChain(t, plugins);
  return outcome(
    await scene.call("admit, then validate", attributes, async () => {
      await chain.admit(attributes);
      await chain.validate(attributes);
    }),
  );
}

export function mutateTests(lab: Builder): void {
  lab.test(
    "chain.mutate",
    {
      en: "Plugins mutate the object in order, and each sees the earlier changes",
      zh: "插件依次修改对象：后面的能看到前面的修改",
    },
    async (t) => {
      const scene = new Scene(t);
      const attributes = request();
      const chain = newChain(t, [mutator(scene, "a"), mutator(scene, "b"), mutator(scene, "c")]);
      const ending = await scene.call("admit", attributes, () => chain.admit(attributes));
      t.expect(
        { result: outcome(ending), steps: scene.steps, labels: labelsOf(attributes.object) },
        {
          en: "The plugins a, b and c each take 10 ms to add a label. Each should see the labels added by the plugins before it",
          zh: "插件 a、b、c 各用 10 ms 加上自己的标签。每个插件都应看到前面的插件加的标签",
        },
      ).toEqual({
        result: "allowed",
        steps: ["a sees none", "b sees a", "c sees a b"],
        labels: "a b c",
      });
    },
  );

  lab.test(
    "chain.refuse",
    {
      en: "The chain stops at the first plugin that rejects the request",
      zh: "有插件拒绝请求，链就停止",
    },
    async (t) => {
      const scene = new Scene(t);
      const refusing = mutator(scene, "b", {
        admit: async ({ resource, name }) => {
          scene.note("b refuses");
          throw newForbidden(resource, name, "not on a Friday");
        },
      });
      const ended = await through(t, scene, [
        mutator(scene, "a"),
        refusing,
        mutator(scene, "c"),
        validator(scene, "v"),
      ]);
      t.expect(
        { result: ended, steps: scene.steps },
        {
          en: "Of the mutating plugins a, b and c, b rejects the request. admit should fail with b's error, without calling c",
          zh: "变更插件 a、b、c 中，b 拒绝了请求。admit 应抛出 b 的错误，不再调用 c",
        },
      ).toEqual({
        result: `403: pods "web" is forbidden: not on a Friday`,
        steps: ["a sees none", "b refuses"],
      });
    },
  );

  lab.test(
    "chain.skip",
    {
      en: "admit skips plugins that have no admit method or do not handle the operation",
      zh: "admit 跳过没有 admit 方法或不处理该操作的插件",
    },
    async (t) => {
      const scene = new Scene(t);
      const attributes = request({ operation: "UPDATE" });
      const chain = newChain(t, [
        mutator(scene, "a", { handles: (operation) => operation === "CREATE" }),
        validator(scene, "v"),
        mutator(scene, "b", { handles: (operation) => operation === "UPDATE" }),
      ]);
      const ending = await scene.call("admit", attributes, () => chain.admit(attributes));
      t.expect(
        { result: outcome(ending), steps: scene.steps },
        {
          en: "Plugin a handles only CREATE, v has no admit method, and b handles UPDATE. For an UPDATE, admit should call only b",
          zh: "插件 a 只处理 CREATE，v 没有 admit 方法，b 处理 UPDATE。对于 UPDATE 请求，admit 只应调用 b",
        },
      ).toEqual({ result: "allowed", steps: ["b sees none"] });
    },
  );
}

export function validateTests(lab: Builder): void {
  lab.test(
    "chain.validate",
    {
      en: "Validation runs after all mutation, and sees the final object",
      zh: "全部变更结束后才验证，验证的是最终的对象",
    },
    async (t) => {
      const scene = new Scene(t);
      const ended = await through(t, scene, [
        validator(scene, "v"),
        mutator(scene, "a"),
        validator(scene, "w", true),
        validator(scene, "x"),
        mutator(scene, "b"),
      ]);
      t.expect(
        { result: ended, steps: scene.steps },
        {
          en: "The chain has the plugins v, a, w, x and b, in that order. The mutating plugins a and b should run first. The validating plugins v, w and x should follow, stopping when w rejects the request",
          zh: "链上依次是插件 v、a、w、x、b。应先执行变更插件 a 和 b，再执行验证插件，并在 w 拒绝请求时停止",
        },
      ).toEqual({
        result: `403: pods "web" is forbidden: w`,
        steps: ["a sees none", "b sees a", "v judges a b", "w judges a b"],
      });
    },
  );

  lab.test(
    "chain.handles",
    {
      en: "A plugin is not called for operations that it does not handle",
      zh: "插件不处理的操作，就不调用它",
    },
    async (t) => {
      const scene = new Scene(t);
      const plugins = [
        mutator(scene, "a", { handles: (operation) => operation === "CREATE" }),
        mutator(scene, "b", { handles: (operation) => operation !== "DELETE" }),
        { ...validator(scene, "v"), handles: () => false },
      ];
      await through(t, scene, plugins, request({ operation: "UPDATE" }));
      const chain = newChain(t, plugins);
      t.expect(scene.steps, {
        en: "Plugin a handles only CREATE, b handles everything but DELETE, and v handles nothing. An UPDATE should call only b",
        zh: "插件 a 只处理 CREATE，b 处理 DELETE 以外的操作，v 什么都不处理。UPDATE 只应调用 b",
      }).toEqual(["b sees none"]);
      t.expect(
        { UPDATE: chain.handles("UPDATE"), DELETE: chain.handles("DELETE") },
        {
          en: "One of three plugins handles UPDATE, and none handles DELETE. The chain's handles() should be true if any plugin's is",
          zh: "三个插件里有一个处理 UPDATE，没有处理 DELETE 的。只要有一个插件处理，准入链的 handles() 就应为 true",
        },
      ).toEqual({ UPDATE: true, DELETE: false });
      t.expect(newChain(t, [validator(scene, "v")]).handles("CONNECT"), {
        en: "The chain's only plugin handles every operation, but has no admit method. The chain should still handle CONNECT",
        zh: "准入链里唯一的插件处理所有操作，但没有 admit 方法。准入链仍应处理 CONNECT",
      }).toBe(true);

      const both = new Scene(t);
      await through(
        t,
        both,
        [
          { ...validator(both, "v"), handles: () => false },
          {
            ...mutator(both, "b"),
            ...validator(both, "b"),
            handles: (operation) => operation === "UPDATE",
          },
        ],
        request({ operation: "UPDATE" }),
      );
      t.expect(both.steps, {
        en: "Plugin v handles no operations. The next plugin, b, handles UPDATE and has both admit and validate. An UPDATE should call both of b's methods",
        zh: "v 不处理任何操作；排在它后面的 b 处理 UPDATE，且同时有 admit 和 validate。UPDATE 请求应调用 b 的这两个方法",
      }).toEqual(["b sees none", "b judges b"]);
    },
  );
}

export function secondRoundTests(lab: Builder): void {
  lab.test(
    "chain.second-round",
    {
      en: "A plugin can request a second round, but there is never a third",
      zh: "插件可以要求第二轮，但不会有第三轮",
    },
    async (t) => {
      const scene = new Scene(t);
      const asking: AdmissionPlugin = {
        name: "asking",
        handles: () => true,
        async admit({ reinvocation }) {
          scene.note(
            reinvocation === undefined
              ? "no context"
              : reinvocation.isReinvoke
                ? "round 2"
                : "round 1",
          );
          askForSecondRound(reinvocation);
        },
      };
      await through(t, scene, [mutator(scene, "a"), asking]);
      const first = scene.steps.splice(0);
      await through(t, scene, [mutator(scene, "a")]);
      t.expect(
        { withReinvoke: first, withoutReinvoke: scene.steps },
        {
          en: "If plugin a is followed by a plugin that always sets shouldReinvoke, there should be exactly two rounds. Without that plugin there should be one",
          zh: "a 后面有一个总是设置 shouldReinvoke 的插件时，应恰好执行两轮；去掉它，则只执行一轮",
        },
      ).toEqual({
        withReinvoke: ["a sees none", "round 1", "a sees a", "round 2"],
        withoutReinvoke: ["a sees none"],
      });
    },
  );

  lab.test(
    "chain.context",
    {
      en: "Each call to admit creates a ReinvocationContext that both rounds share",
      zh: "每次 admit 都使用新的 ReinvocationContext，两轮共用这一个",
    },
    async (t) => {
      const seen: string[] = [];
      const chain = newChain(t, [
        {
          name: "remembering",
          handles: () => true,
          async admit({ reinvocation: context }) {
            if (context === undefined) return;
            const { isReinvoke, shouldReinvoke, values } = context;
            seen.push(
              isReinvoke
                ? `round 2: ${values.size} values`
                : `round 1: ${values.size} values, shouldReinvoke ${shouldReinvoke}`,
            );
            values.set("remembering", true);
            askForSecondRound(context);
          },
        },
      ]);
      const attributes = request();
      await chain.admit(attributes);
      await chain.admit(attributes);
      const rounds = ["round 1: 0 values, shouldReinvoke false", "round 2: 1 values"];
      t.expect(seen, {
        en: "A plugin stores a value in the context and requests a second round. admit is called twice with the same attributes, and should start with a fresh context each time. Contexts the plugin saw",
        zh: "插件在上下文里存入一个值，并要求第二轮。用同一份 attributes 调用两次 admit，每次都应使用新的上下文。插件看到的上下文",
      }).toEqual([...rounds, ...rounds]);
    },
  );

  lab.test(
    "chain.refuse-later",
    {
      en: "The second round still checks handles(), and a plugin can still reject the request",
      zh: "第二轮仍要检查 handles()，插件也仍可拒绝请求",
    },
    async (t) => {
      const scene = new Scene(t);
      const ended = await through(t, scene, [
        mutator(scene, "a", { handles: () => false }),
        mutator(scene, "b", {
          async admit({ reinvocation, resource, name }) {
            await scene.clock.sleep(10);
            if (reinvocation?.isReinvoke) throw newForbidden(resource, name, "second round");
            if (reinvocation) reinvocation.shouldReinvoke = true;
          },
        }),
        mutator(scene, "c"),
      ]);
      t.expect(
        { result: ended, steps: scene.steps },
        {
          en: "Plugin a handles no operations, so it should never be called. Plugin b requests a second round and then rejects the request, so c should run only in the first round",
          zh: "a 不处理任何操作，不应被调用。b 要求第二轮，并在第二轮拒绝请求，所以 c 只应在第一轮执行",
        },
      ).toEqual({ result: `403: pods "web" is forbidden: second round`, steps: ["c sees none"] });
    },
  );
}
