/** Explains an object that is needed and does not exist. */
import type { Text } from "@/lib/contract/text";
import { latestOf } from "@/cluster/live/causes/ledger";
import type { ObjectRef } from "../explanation";
import type { Draft, Story } from "../story";
import { closestFirst, listed, say, sentences } from "../words";

type Wanted = ObjectRef & { readonly resource: string };

/** The other namespaces that have an object of this kind and name. */
export const namespacesWith = (story: Story, { resource, namespace, name }: Wanted): string[] =>
  story
    .list(resource, undefined, name)
    .map(({ of }) => of.namespace)
    .filter((one) => one !== (namespace ?? ""));

/**
 * @param reference the write of the field that names it
 * @param remark a further sentence, which depends on how the object was looked for
 */
export function missing(story: Story, wanted: Wanted, reference?: Draft, remark?: Text): Draft {
  const { kind, resource, name, namespace = "" } = wanted;
  const former = story.ledger.find({ ...wanted, namespace });
  const label = story.label(wanted);
  const elsewhere = listed(namespacesWith(story, wanted));
  const others = story.list(resource, namespace).map(({ of }) => of.name);
  const names = listed(closestFirst(name, others));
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
    former && latestOf(former).time <= story.moment.time && story.deletion(former),
  ];
  return story.finding(remark ? sentences(text, remark) : text, { because });
}
