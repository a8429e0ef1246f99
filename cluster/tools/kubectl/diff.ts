import type { KubernetesObject } from "@reconcile/api";
import { select } from "@/cluster/basics/printers/jsonpath";
import { apply, applying, checkFlags, lastApplied } from "./apply";
import { withFlags, type Commands, type Invocation } from "./command";
import { errorText, ExitError } from "./errors";
import { visiblePart } from "./output";
import { toYaml } from "@/cluster/basics/serializer/to-yaml";
import { forEachManifest, type Target } from "./targets";
import { getCurrentObject } from "./waiting";

/** The text that is compared. A Secret only shows whether each value differs from `other`'s. */
function comparedText(
  call: Invocation,
  object: KubernetesObject | undefined,
  other: unknown,
  side: string,
): string {
  if (!object) return "";
  if (object.kind !== "Secret") return toYaml(visiblePart(call, object));
  const [ownData, otherData] = [object, other].map(
    (one) => (select(one, ".data")[0] ?? {}) as Record<string, string>,
  );
  const data = Object.entries(ownData!).map(([key, value]) => [
    key,
    (otherData![key] ?? value) === value ? "***" : `*** (${side})`,
  ]);
  // The annotation of the last apply has the values too.
  const { [lastApplied]: _, ...rest } = object.metadata?.annotations ?? {};
  const annotations = Object.keys(rest).length > 0 ? rest : undefined;
  const shown = visiblePart(call, { ...object, metadata: { ...object.metadata, annotations } });
  return toYaml({ ...shown, data: Object.fromEntries(data) });
}

/** Unlike an apply, a diff leaves the annotation of the last apply as it is. */
const withoutNewAnnotation = (object: KubernetesObject): KubernetesObject => ({
  ...object,
  metadata: { annotations: {}, ...object.metadata },
});

const maxAttempts = 4;

/** Starts again if the object changes between the two requests, because that change is not the file's. */
async function liveAndMerged(
  call: Invocation,
  target: Target,
): Promise<[KubernetesObject | undefined, KubernetesObject]> {
  for (let attempt = 1; ; attempt++) {
    const live = await getCurrentObject(call, target);
    const [{ object }] = await apply(call, target, withoutNewAnnotation);
    const isSame = !live || live.metadata?.resourceVersion === object.metadata?.resourceVersion;
    if (isSame || attempt === maxAttempts) return [live, object];
  }
}

/** Prints what an apply would change, and returns whether that is anything. */
async function printDifferences(call: Invocation): Promise<boolean> {
  checkFlags(call);
  const patches: string[] = [];
  await forEachManifest(call, async (target) => {
    const [live, object] = await liveAndMerged(call, target);
    const hunks = call.unifiedDiff(
      comparedText(call, live, object, "before"),
      comparedText(call, object, live, "after"),
    );
    if (hunks === "") return;
    const { resource, namespace, name } = target;
    const file = `${resource.group && `${resource.group}.`}${resource.version}.${resource.kind}.${namespace}.${name}`;
    const before = `/tmp/LIVE/${file}`;
    const after = `/tmp/MERGED/${file}`;
    patches.push(`diff -u -N ${before} ${after}\n--- ${before}\n+++ ${after}\n${hunks}`);
  }).finally(() => call.write(patches.sort().join("")));
  return patches.length > 0;
}

export const diffCommands: Commands = {
  diff: {
    summary: {
      en: "Show what applying a file would change",
      zh: "预览 apply 某个文件会带来的改动",
    },
    usage: "-f FILE",
    flags: `${applying} field-manager= show-managed-fields`,
    defaults: { "field-manager": undefined },
    // Exit code 1 means that there are differences, so an error has 2.
    async run(call) {
      const differs = await printDifferences(withFlags(call, { "dry-run": "server" })).catch(
        (error: unknown) => {
          throw new ExitError(errorText(error, call.locale), 2);
        },
      );
      if (differs) throw new ExitError("");
    },
  },
};
