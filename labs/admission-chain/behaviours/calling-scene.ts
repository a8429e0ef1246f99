import type { AdmissionAttributes, MutatingWebhook } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { request, webhook } from "./requests";
import { Scene, cut, outcome, type Answer, type Ending, type Server } from "./scene";
import type { Context } from "./student";

/** Asks one webhook whose server is called "hook". */
export function ask(
  t: Context,
  answer: Answer | Server,
  {
    hook = {},
    attributes = request(),
    mutating = false,
    crashed = false,
  }: {
    hook?: Partial<MutatingWebhook>;
    attributes?: AdmissionAttributes;
    mutating?: boolean;
    crashed?: boolean;
  } = {},
) {
  const scene = new Scene(t, { hook: answer });
  if (crashed) scene.crash("hook");
  frozen([attributes.object, attributes.oldObject]);
  const invocation = frozen({ kind: attributes.kind, resource: attributes.resource });
  const call = (): Promise<Ending> =>
    scene.call("callWebhook", attributes, () =>
      t.student.webhook_client.callWebhook(
        webhook("hook", hook),
        mutating,
        attributes,
        invocation,
        scene.config(),
      ),
    );
  return { scene, call, outcome: async () => cut(outcome(await call())) };
}
