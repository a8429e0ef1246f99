import type { KubernetesObject } from "@reconcile/api";
import type { Commands, Invocation } from "./command";
import { ExplainedError } from "@/cluster/basics/explained-error";
import { errorText, forEach } from "./errors";
import { parseManifests } from "./manifests";
import { visiblePart } from "./output";
import { toYaml } from "@/cluster/basics/serializer/to-yaml";
import { targets, type Target } from "./targets";
import { patchTo, report } from "./writes";

const identityOf = ({ apiVersion, kind, metadata }: KubernetesObject = {}) =>
  `${apiVersion} ${kind} ${metadata?.namespace} ${metadata?.name}`;

function parseEdited(text: string, original: KubernetesObject): KubernetesObject {
  const [edited, another] = parseManifests(text, "edited-file");
  if (!edited || another || identityOf(edited) !== identityOf(original))
    throw new Error("At least one of apiVersion, kind, namespace and name was changed");
  return edited;
}

/** kubectl's number is random. This one is the first that is free. */
function chooseCopyPath({ files }: Invocation): string {
  for (let number = 1; ; number++) {
    const path = `/tmp/kubectl-edit-${number}.yaml`;
    if (files.get(path) === undefined) return path;
  }
}

/** Opens the editor until the server accepts the text, or the person gives up. A refused text stays in a file. */
async function edit(call: Invocation, found: Target): Promise<void> {
  const { openEditor, warn } = call;
  if (!openEditor) {
    throw new ExplainedError({
      en: 'this terminal has no editor. Use "kubectl patch", or run "kubectl edit" with real kubectl.',
      zh: "这个终端没有编辑器。请用 kubectl patch，或者用真正的 kubectl 运行 kubectl edit。",
    });
  }
  const target = { ...found, object: visiblePart(call, found.object) };
  const copyPath = chooseCopyPath(call);
  let text = toYaml(target.object);
  let problem: string | undefined;

  for (;;) {
    const saved = await openEditor({ name: target.label, text, problem });
    if (!saved?.trim()) break;
    text = saved;
    try {
      // The copy comes first, so that it also survives Ctrl+C during the request.
      call.setTemporaryFile?.(copyPath, text);
      const result = await patchTo(call, target, parseEdited(text, target.object));
      call.setTemporaryFile?.(copyPath, undefined);
      return result ? report(call, result, "edited") : warn("Edit cancelled, no changes made.");
    } catch (error) {
      problem = errorText(error, call.locale);
      if (call.files.get(copyPath) === text)
        problem += `\nA copy of your changes has been stored to "${copyPath}"`;
    }
  }

  if (!problem) return warn("Edit cancelled, no changes made.");

  const cancelled = "Edit cancelled, no valid changes were saved.";
  if (call.oldBehaviors.refusedEditSucceeds) return warn(`${problem}\nerror: ${cancelled}`);

  warn(problem);
  throw new Error(cancelled);
}

export const editCommands: Commands = {
  edit: {
    summary: { en: "Change an object in an editor", zh: "在编辑器中修改对象" },
    usage: "TYPE NAME",
    flags: "filename|f= subresource= validate field-manager=",
    defaults: { validate: "strict" },
    run: async (call) => forEach(await targets(call), (target) => edit(call, target)),
  },
};
