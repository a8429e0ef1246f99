import type { AdmissionAttributes, AdmissionPlugin, MutatingWebhook } from "@reconcile/api";
import { addLabel } from "./requests";
import { Scene, cut, outcome, type Answer, type Server } from "./scene";
import type { Context } from "./student";

/** A server that adds its label, and again each time it is asked. */
export const labels =
  (name: string): Answer =>
  () =>
    addLabel(name);

/** The webhooks, each a configuration of its own that is named after it, between the plugins before and after. */
export function mutating(
  t: Context,
  servers: Readonly<Record<string, Answer | Server>>,
  hooks: readonly MutatingWebhook[],
  {
    before = [],
    after = [],
  }: {
    before?: readonly ((scene: Scene) => AdmissionPlugin)[];
    after?: readonly ((scene: Scene) => AdmissionPlugin)[];
  } = {},
) {
  const scene = new Scene(t, servers);
  const plugin = new t.student.mutating_webhook.MutatingAdmissionWebhook(
    scene.config(
      ...hooks.map((one, i) => ({ metadata: { name: `${one.name}-${i}` }, webhooks: [one] })),
    ),
  );
  const chain = new t.student.admission_chain.AdmissionChain([
    ...before.map((make) => make(scene)),
    plugin,
    ...after.map((make) => make(scene)),
  ]);
  return {
    scene,
    admit: async (attributes: AdmissionAttributes) =>
      cut(outcome(await scene.call("admit", attributes, () => chain.admit(attributes)))),
  };
}

/** A plugin that gives the object a label, the same each time. */
export const plugin =
  (name: string, when: (attributes: AdmissionAttributes) => boolean = () => true) =>
  (scene: Scene): AdmissionPlugin => ({
    name,
    handles: () => true,
    async admit(attributes) {
      scene.note(name);
      if (when(attributes)) {
        attributes.object = {
          ...attributes.object,
          metadata: {
            ...attributes.object?.metadata,
            labels: { ...attributes.object?.metadata?.labels, [name]: "yes" },
          },
        };
      }
    },
  });
export const asked = (scene: Scene) =>
  scene.steps.filter((step) => !step.endsWith("→")).map((step) => step.replace(" ←", ""));
