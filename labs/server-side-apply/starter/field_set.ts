// Sets of fields, as sigs.k8s.io/structured-merge-diff/fieldpath has them.

/**
 * A field's path: its elements in the notation of `fieldsV1`, each after a separator. An element is `f:name` for a field,
 * `k:{"name":"app"}` for an item of a map list, or `v:"value"` for an item of a set. Only error messages have `i:0`, for an item of an atomic list.
 */
export type Path = string;
export type FieldSet = ReadonlySet<Path>;

type FieldsV1 = { [element: string]: FieldsV1 };

const separator = "\0";

/** A map's key may contain the separator. Unescaped, it could add an element such as `__proto__` to the path. */
const escaped = (element: string) =>
  element.replaceAll("\x01", "\x01e").replaceAll(separator, "\x01s");
const unescaped = (text: string) => text.replaceAll("\x01s", separator).replaceAll("\x01e", "\x01");

export const childOf = (path: Path, element: string): Path => path + separator + escaped(element);

function elementsOf(path: Path): string[] {
  const elements = path.split(separator).slice(1);
  return path.includes("\x01") ? elements.map(unescaped) : elements;
}

function splitLast(path: Path): [parent: Path, element: string] {
  const at = path.lastIndexOf(separator);
  return [path.slice(0, at), unescaped(path.slice(at + 1))];
}

/** The path through these fields. */
export const pathTo = (...names: string[]): Path =>
  names.map((name) => `f:${name}`).reduce(childOf, "");

export const isWithin = (path: Path, ancestor: Path) =>
  path === ancestor || path.startsWith(ancestor + separator);

/** The members for which `keep` is true. */
export const filtered = (set: Iterable<Path>, keep: (path: Path) => boolean): FieldSet =>
  new Set([...set].filter(keep));

/** Adds the named fields that enclose each member: `.spec.limits.cpu` brings `.spec.limits` and `.spec`. It adds no items of lists. */
export function withParents(set: Iterable<Path>): FieldSet {
  const result = new Set(set);
  const seen = new Set<Path>([""]);
  const add = (path: Path): void => {
    if (seen.has(path)) return;
    seen.add(path);
    const [parent, element] = splitLast(path);
    add(parent);
    if (element.startsWith("f:")) result.add(path);
  };
  for (const path of [...result]) add(path);
  return result;
}

export function fromFieldsV1(fields: object): FieldSet {
  const set = new Set<Path>();
  const visit = (node: object, path: Path): void => {
    const children = Object.entries(node as FieldsV1);
    if (path !== "" && children.length === 0) set.add(path);
    for (const [element, child] of children)
      if (element === ".") set.add(path);
      else if (/^[fkv]:/.test(element)) visit(child ?? {}, childOf(path, element));
  };
  visit(fields, "");
  return set;
}

export function toFieldsV1(set: FieldSet): FieldsV1 {
  const root: FieldsV1 = {};
  const nodes = new Map<Path, FieldsV1>([["", root]]);
  const nodeAt = (path: Path): FieldsV1 => {
    if (!nodes.has(path)) {
      const [parent, element] = splitLast(path);
      const above = nodeAt(parent);
      if (set.has(parent)) above["."] = {};
      nodes.set(path, (above[element] = {}));
    }
    return nodes.get(path)!;
  };
  for (const path of [...set].sort()) nodeAt(path);
  return root;
}

/** A path for people to read, such as `.spec.containers[name="app"].image`. */
export function pathText(path: Path): string {
  const textOf = (element: string) => {
    const content = element.slice(2);
    if (element.startsWith("f:")) return `.${content}`;
    if (element.startsWith("v:")) return `[=${content}]`;
    if (element.startsWith("i:")) return `[${content}]`;
    const keys = Object.entries(JSON.parse(content) as object);
    return `[${keys.map(([name, value]) => `${name}=${JSON.stringify(value)}`).join(",")}]`;
  };
  return elementsOf(path).map(textOf).join("");
}

/** Upstream's order: a field's own members come before those of its children. */
export function inSetOrder(set: Iterable<Path>): Path[] {
  const keyOf = (path: Path) =>
    elementsOf(path)
      .map((element, i, all) => (i === all.length - 1 ? "0" : "1") + element)
      .join(separator);
  return [...set].sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
}
