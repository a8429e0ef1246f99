import type { FileNode, FileTree, TarEntry } from "@/labs/api";
import { changesBetween } from "@/labs/cri/solution/changes";
import { applyLayer, unpack } from "@/labs/cri/solution/layers";
import { locate } from "@/labs/world/runtime/files";
import { Fields } from "../fields";
import type { Adapter } from "../types";

/** Layers stacked into a file system, and the layer between two file systems. */
export const ociLayers: Adapter = async (testCase) => {
  const fields = new Fields(testCase, "case");
  if (fields.has("from")) fields.string("from");
  const op = fields.string("op");
  if (op === "apply") {
    const layers = (fields.value("layers") as unknown[][]).map((layer, i) =>
      layer.map((each, k) => entry(new Fields(each as never, `layers[${i}][${k}]`))),
    );
    const expected = fields.object("expected");
    if (expected.has("error")) {
      fields.equal(true, expected.boolean("error"), "whether it is an error");
      fields.failure(() => unpack(layers), "unpacking");
      expected.finish();
    } else checkTree(fields, unpack(layers), layers);
  } else if (op === "diff") {
    const lower = tree(fields, "lower");
    const upper = tree(fields, "upper");
    const layer = changesBetween(lower, upper);
    const paths = layer.map(({ path }) => path);
    fields.equal(paths, fields.strings("expected"), "the paths of the layer");
    fields.equal(applyLayer(lower, layer), upper, "what applying the layer gives");
  } else fields.unknown("op");
  fields.finish();
};

/** The tree must be the expected one. Directories that no entry names may be there, and attributes count where the case is about them. */
function checkTree(fields: Fields, actual: FileTree, layers: readonly TarEntry[][]): void {
  const expected = fields.json<Record<string, FileNode>>("expected");
  const named = new Set(layers.flat().map(({ path }) => locate(new Map(), path)));
  const shown = [...actual]
    .filter(([path, { type }]) => path in expected || type !== "dir" || named.has(path))
    .map(([path, node]) => {
      const about = ["type", "content", "linkname", ...Object.keys(expected[path] ?? {})];
      return [
        path,
        Object.fromEntries(Object.entries(node).filter(([name]) => about.includes(name))),
      ];
    });
  fields.equal(Object.fromEntries(shown), expected, "the file system");
}

function tree(fields: Fields, name: string): FileTree {
  const nodes = Object.entries(fields.value(name) as Readonly<Record<string, never>>);
  return new Map(nodes.map(([path, value]) => [path, node(new Fields(value, `${name} ${path}`))]));
}

function entry(fields: Fields): TarEntry {
  const path = fields.string("path");
  return { path, ...node(fields) } as TarEntry;
}

function node(fields: Fields): FileNode {
  const read: Record<string, unknown> = { type: fields.string("type") };
  for (const name of ["content", "linkname"])
    if (fields.has(name)) read[name] = fields.string(name);
  for (const name of ["mode", "uid"]) if (fields.has(name)) read[name] = fields.number(name);
  fields.finish();
  return read as unknown as FileNode;
}
