/**
 * The order of the folders in cluster/, lib/classes/ and lib/content/, lowest first. A folder may import only those before it.
 * "." stands for the files beside the folders, and for each folder that is not listed.
 * The README in each of the three folders describes its layers.
 */
const orders = {
  cluster: `basics shell kubernetes live tools missions session
    tours finale stress-tests real-cluster local-port ui public tests`,
  "cluster/basics": ". serializer protocols client objects printers",
  "cluster/kubernetes": "etcd apiserver storage node dns network controllers scheduler processes .",
  "cluster/live": "linker causes mistakes .",
  "cluster/tools": "kubectl . ssh why terminal",
  "cluster/session": ". demonstration timeline worker",
  "cluster/ui": `common store figure small-cluster source why attempts timeline showcase console
    demonstration finale free-cluster mission-page try-it replay assigned exam .`,
  "lib/classes": `basics spreadsheets model scoring secrecy history members work reports course
    lti actions . testing`,
  "lib/content": `issues files schema model course formulas mermaid mdx markdown html bundle document
    scenes tours check compile questions read generators search assemble store . testing`,
};

/** Says why a file may not import a target. Both are paths from the project's root. */
export function layerViolation(file, target) {
  const from = file.split("/");
  const to = target.split("/");
  const depth = from.findIndex((name, i) => name !== to[i]);
  const parent = from.slice(0, depth).join("/");
  const order = orders[parent]?.split(/\s+/);
  if (!order) return undefined;
  const own = from[depth];
  const other = to[depth];
  const rankOf = (name) => order.indexOf(order.includes(name) ? name : ".");
  const areFolders = from.length > depth + 1 && to.length > depth + 1;
  const unlisted = [own, other].filter((name) => !order.includes(name));
  if (unlisted.length > 0 && (!order.includes(".") || (areFolders && unlisted.length > 1)))
    return `Give ${parent}/${unlisted[0]} a place in scripts/dev-tools/lint/layers.mjs.`;
  if (rankOf(other) <= rankOf(own)) return undefined;
  return `${parent}/${own} is below ${other}, so it may not import ${target}. Move the shared code down, or pass it in.`;
}
