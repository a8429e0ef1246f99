import type { Variant } from "@/lib/contract/mission-variant";
import type { ContainerFilter } from "@/cluster/kubernetes/node/endless-containers";

/** Ignores the punctuation of YAML, JSON and flags, so that a value has the same words in each. */
const splitWords = (text: string): string[] => text.match(/[^\s"',=[\]{}\\]+/g) ?? [];

/**
 * Recognizes the containers that a mission's files, manifests and commands provide. It goes by their
 * image and command, because a student may delete such a workload and create it again.
 */
export function matchProvidedContainers({
  files,
  stages,
  trigger,
  events,
}: Variant): ContainerFilter {
  const texts = [
    ...Object.values(files),
    ...stages.flatMap(({ manifests = "", setup }) => [manifests, ...setup]),
    ...trigger,
    ...events.flatMap(({ run }) => run),
  ];
  const provided = new Set(texts.flatMap(splitWords));
  return ({ image = "", command = [], args = [] }) =>
    [image, ...command, ...args].flatMap(splitWords).every((word) => provided.has(word));
}
