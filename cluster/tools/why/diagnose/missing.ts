/** Explains an object that is needed and does not exist. */
import type { Text } from "@/lib/contract/text";
import { latestOf } from "@/cluster/live/causes/ledger";
import type { ObjectRef } from "../explanation";
import type { PendingStep, ExplanationBuilder } from "../explanation-builder";
import { closestFirst, formatNames, say, joinSentences } from "../words";

type Wanted = ObjectRef & { readonly resource: string };

/** The other namespaces that have an object of this kind and name. */
export const namespacesWith = (
  builder: ExplanationBuilder,
  { resource, namespace, name }: Wanted,
): string[] =>
  builder
    .list(resource, undefined, name)
    .map(({ tracked }) => tracked.namespace)
    .filter((one) => one !== (namespace ?? ""));

/**
 * @param reference the write of the field that names it
 * @param remark a further sentence, which depends on how the object was looked for
 */
export function explainMissingObject(
  builder: ExplanationBuilder,
  wanted: Wanted,
  reference?: PendingStep,
  remark?: Text,
): PendingStep {
  const { kind, resource, name, namespace = "" } = wanted;
  const former = builder.ledger.find({ ...wanted, namespace });
  const label = builder.label(wanted);
  const elsewhere = formatNames(namespacesWith(builder, wanted));
  const others = builder.list(resource, namespace).map(({ tracked }) => tracked.name);
  const names = formatNames(closestFirst(name, others));
  const text = elsewhere
    ? say(
        `${kind.toLowerCase()}/${name} does not exist in the namespace ${namespace}, but in another one: ${elsewhere}.`,
        `命名空间 ${namespace} 里没有 ${kind.toLowerCase()}/${name}，它在别的命名空间里：${elsewhere}。`,
      )
    : say(
        `${label} does not exist.${names && ` The existing ones are: ${names}.`}`,
        `${label} 不存在。${names && `现有的是：${names}。`}`,
      );
  const because = [
    reference,
    former && latestOf(former).time <= builder.moment.time && builder.deletion(former),
  ];
  return builder.finding(remark ? joinSentences(text, remark) : text, { because });
}
