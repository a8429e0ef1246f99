import { newForbidden } from "@reconcile/api";
import type { AdmissionAttributes, AdmissionPlugin } from "@reconcile/api";
import { labelsOf, request } from "./requests";
import { Scene, outcome } from "./scene";
import type { Builder, Context } from "./student";

/** A plugin that adds its name to the labels, a while after it is asked, and notes what it saw. */
function mutator(scene: Scene, name: string, more: Partial<AdmissionPlugin> = {}): AdmissionPlugin {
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

function validator(scene: Scene, name: string, refuses = false): AdmissionPlugin {
  return {
    name,
    handles: () => true,
    async validate({ object, resource, name: what }) {
      scene.note(`${name} judges ${labelsOf(object)}`);
      if (refuses) throw newForbidden(resource, what, name);
    },
  };
}

async function through(
  t: Context,
  scene: Scene,
  plugins: readonly AdmissionPlugin[],
  attributes: AdmissionAttributes = request(),
): Promise<string> {
  const chain = new t.student.admission_chain.AdmissionChain(plugins);
  return outcome(
    await scene.call("admit, then validate", attributes, async () => {
      await chain.admit(attributes);
      await chain.validate(attributes);
    }),
  );
}

export function chainTests(lab: Builder): void {
  lab.test(
    "chain.mutate",
    {
      en: "Plugins change the object one after another, and each sees the changes before it",
      zh: "插件依次修改对象：后面的能看到前面的修改",
    },
    async (t) => {
      const scene = new Scene(t);
      const attributes = request();
      const chain = new t.student.admission_chain.AdmissionChain([
        mutator(scene, "a"),
        mutator(scene, "b"),
        mutator(scene, "c"),
      ]);
      const ending = await scene.call("admit", attributes, () => chain.admit(attributes));
      t.expect([outcome(ending), scene.steps, labelsOf(attributes.object)], {
        en: "The plugins a, b and c each add a label after 10 ms. The result of admit, the labels that each plugin saw, and the labels at the end",
        zh: "admit：插件 a、b、c 各在 10 ms 后加上自己的标签。结果、各插件看到的标签，以及最终的标签",
      }).toEqual(["allowed", ["a sees none", "b sees a", "c sees a b"], "a b c"]);
    },
  );

  lab.test(
    "chain.refuse",
    {
      en: "The first plugin that refuses the request ends the chain",
      zh: "遇到第一个拒绝的插件就到此为止",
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
      t.expect([ended, scene.steps], {
        en: "a, b and c are mutating plugins, and b refuses. The result of admit, and which plugins were called",
        zh: "a、b、c 依次变更，b 拒绝：admit 的结果，以及调用过哪些插件",
      }).toEqual([`403: pods "web" is forbidden: not on a Friday`, ["a sees none", "b refuses"]]);
    },
  );

  lab.test(
    "chain.validate",
    {
      en: "Validation comes after all mutation, and sees the object that will be stored",
      zh: "全部变更结束后才验证，判断的是即将存储的对象",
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
      t.expect([ended, scene.steps], {
        en: "The chain v, a, w, x, b, where a and b mutate, the others validate, and w refuses. The result of admit and validate, and which plugins were called",
        zh: "链为 v、a、w、x、b，其中 a、b 变更，w 拒绝：admit 和 validate 的结果，以及调用过哪些插件",
      }).toEqual([
        `403: pods "web" is forbidden: w`,
        ["a sees none", "b sees a", "v judges a b", "w judges a b"],
      ]);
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
      const chain = new t.student.admission_chain.AdmissionChain(plugins);
      t.expect([scene.steps, chain.handles("UPDATE"), chain.handles("DELETE")], {
        en: "An UPDATE. a only handles CREATE, b handles everything but DELETE, v handles nothing. Which plugins were called, and what handles() of the chain returns for UPDATE and DELETE",
        zh: "UPDATE 请求；a 只处理 CREATE，b 处理除 DELETE 以外的操作，v 什么都不处理：调用了哪些插件，以及链的 handles() 对 UPDATE 和 DELETE 的返回值",
      }).toEqual([["b sees none"], true, false]);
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
        en: "An UPDATE. v handles nothing. b comes after it, handles only UPDATE, and has both admit and validate. Which plugins were called",
        zh: "一个 UPDATE 请求。v 不处理任何操作；排在它后面的 b 只处理 UPDATE，同时有 admit 和 validate。哪些插件被调用了",
      }).toEqual(["b sees none", "b judges b"]);
    },
  );

  lab.test(
    "chain.second-round",
    {
      en: "If a plugin asks for it, there is a second round, but never a third",
      zh: "只要有插件提出要求，所有插件就再变更一轮，但没有第三轮",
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
          if (reinvocation !== undefined) reinvocation.shouldReinvoke = true;
        },
      };
      await through(t, scene, [mutator(scene, "a"), asking]);
      const first = scene.steps.splice(0);
      await through(t, scene, [mutator(scene, "a")]);
      t.expect([first, scene.steps], {
        en: "The plugin a, and after it a plugin that always sets shouldReinvoke: which plugins were called. Then the same without the second plugin",
        zh: "a 后面有一个总是设置 shouldReinvoke 的插件：调用了哪些插件。去掉它，再来一次",
      }).toEqual([["a sees none", "round 1", "a sees a", "round 2"], ["a sees none"]]);
    },
  );

  lab.test(
    "chain.context",
    {
      en: "Each admit starts with a new ReinvocationContext, which lasts for both rounds",
      zh: "每次 admit 都使用新的 ReinvocationContext，两轮共用这一个",
    },
    async (t) => {
      const seen: string[] = [];
      const chain = new t.student.admission_chain.AdmissionChain([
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
            context.shouldReinvoke = true;
          },
        },
      ]);
      const attributes = request();
      await chain.admit(attributes);
      await chain.admit(attributes);
      const rounds = ["round 1: 0 values, shouldReinvoke false", "round 2: 1 values"];
      t.expect(seen, {
        en: "A plugin stores one value in the context and asks for a second round. admit is called twice with the same attributes. The context that the plugin saw",
        zh: "插件在上下文里存入一个值，并要求第二轮。用同一份 attributes 调用两次 admit，插件看到的上下文",
      }).toEqual([...rounds, ...rounds]);
    },
  );

  lab.test(
    "chain.refuse-later",
    {
      en: "In the second round, plugins are chosen as in the first, and may still refuse",
      zh: "第二轮选择插件的方式与第一轮相同，插件仍然可以拒绝请求",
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
      t.expect([ended, scene.steps], {
        en: "a handles nothing. b asks for a second round, and refuses the request in it. The result of admit, and the calls to a and c",
        zh: "a 不处理任何操作。b 要求第二轮，并在第二轮拒绝请求。admit 的结果，以及对 a 和 c 的调用",
      }).toEqual([`403: pods "web" is forbidden: second round`, ["c sees none"]]);
    },
  );
}
