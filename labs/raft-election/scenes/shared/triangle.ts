import type { SceneDefinition } from "@/lib/contract/scene";

/** Three servers in a triangle. The cluster's demonstrations draw etcd's members with it too. */
export function triangleOf(
  ...[a, b, c]: readonly [string, string, string]
): Pick<SceneDefinition, "layout" | "phone" | "places" | "links"> {
  return {
    layout: [`${a} . ${b}`, `. ${c} .`],
    phone: [`${a} ${b}`, `${c} ${c}`],
    places: Object.fromEntries([a, b, c].map((label) => [label, { kind: "process", label }])),
    links: [`${a} - ${b}`, `${a} - ${c}`, `${b} - ${c}`],
  };
}
