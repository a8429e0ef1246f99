import type { KubernetesObject } from "@reconcile/api";
import { isMap } from "@/labs/world/patch/strategic";
import { messageOf } from "@/lib/contract/message-of";
import { parseYamlDocuments } from "@/cluster/basics/serializer/yaml";
import type { Text } from "@/lib/contract/text";
import type { Environment, Invocation } from "./command";
import { ExplainedError } from "@/cluster/basics/explained-error";

export interface Manifest {
  readonly object: KubernetesObject;
  /** The name of its file. */
  readonly source: string;
}

/** `-` is the output of the previous command in a pipeline. */
export function readFile({ files, stdin }: Environment, name: string): string {
  const text = name === "-" ? stdin : files.get(name.replace(/^\.\//, ""));
  if (text !== undefined) return text;
  if (name === "-") {
    throw new ExplainedError({
      en: 'there is no input to read. Use a pipe, as in "cat FILE | kubectl apply -f -".',
      zh: "没有可读取的输入。请使用管道，例如 cat 文件名 | kubectl apply -f -。",
    });
  }
  if (/^https?:\/\//.test(name)) {
    throw new ExplainedError({
      en: "this terminal can't download files. Paste the manifest into a file under Files.",
      zh: "这个终端无法下载文件。请把清单内容粘贴到“文件”中的某个文件里。",
    });
  }
  throw new ExplainedError({
    en: `the path "${name}" does not exist. Run "ls" to list the files.`,
    zh: `文件“${name}”不存在。运行 ls 可以列出所有文件。`,
  });
}

/** The name of a value's type in the errors of Go's JSON decoder. */
const jsonType = (value: unknown) =>
  Array.isArray(value) ? "array" : (typeof value).replace("boolean", "bool");

/** kubectl decodes this much of an object itself, before the server sees it. */
function checkMetadata(metadata: unknown, source: string): void {
  const expect = (value: unknown, type: string, field: string, goType = type) => {
    if (value !== undefined && value !== null && jsonType(value) !== type) {
      throw new Error(
        `unable to decode "${source}": json: cannot unmarshal ${jsonType(value)} into Go struct field ${field} of type ${goType}`,
      );
    }
  };
  expect(metadata, "object", "metadataOnlyObject.metadata", "v1.ObjectMeta");
  if (!isMap(metadata)) return;
  for (const name of ["name", "generateName", "namespace"])
    expect(metadata[name], "string", `ObjectMeta.metadata.${name}`);
  for (const name of ["annotations", "labels"]) {
    expect(metadata[name], "object", `ObjectMeta.metadata.${name}`, "map[string]string");
    for (const value of Object.values(metadata[name] ?? {}))
      expect(value, "string", `ObjectMeta.metadata.${name}`);
  }
}

function objectsIn(document: unknown, source: string): KubernetesObject[] {
  if (document === null) return [];
  const invalid = (problem: string) =>
    new Error(
      `error validating "${source}": error validating data: ${problem}; if you choose to ignore these errors, turn validation off with --validate=false`,
    );
  if (!isMap(document)) throw invalid("invalid object to validate");
  const missing = ["apiVersion", "kind"]
    .filter((name) => !document[name])
    .map((name) => `${name} not set`);
  if (missing.length > 0) throw invalid(missing[1] ? `[${missing.join(", ")}]` : missing[0]!);
  if (String(document.kind).endsWith("List") && Array.isArray(document.items))
    return document.items.flatMap((item) => objectsIn(item, source));
  checkMetadata(document.metadata, source);
  return [document];
}

/** The stray characters that a web page or an input method leaves in a manifest, each with advice. */
const commonTypos: readonly (readonly [RegExp, Text])[] = [
  [
    /^```/,
    { en: "is a Markdown code fence. Remove it.", zh: "是 Markdown 的代码块标记，请删除。" },
  ],
  [
    /(^[ -]*|:)[\u00a0\u3000]/,
    {
      en: "has a no-break or full-width space. Type an ordinary space instead.",
      zh: "含有不换行空格或全角空格，请改用普通空格。",
    },
  ],
  [
    /^[ -]*[\w./-]+：/,
    {
      en: 'has a full-width colon. Type ": " instead.',
      zh: "含有全角冒号，请改用半角冒号加空格。",
    },
  ],
];

function parseError(message: string, text: string): Error {
  for (const [i, line] of text.split("\n").entries()) {
    for (const [pattern, { en, zh }] of commonTypos) {
      if (pattern.test(line)) {
        return new ExplainedError({
          en: `${message}\nLine ${i + 1} ${en}`,
          zh: `${message}\n第 ${i + 1} 行${zh}`,
        });
      }
    }
  }
  return new Error(message);
}

export function parseManifests(text: string, source: string): KubernetesObject[] {
  let documents: unknown[];
  try {
    documents = parseYamlDocuments(text);
  } catch (cause) {
    const problem = `error converting YAML to JSON: ${messageOf(cause)}`;
    throw parseError(`error parsing ${source}: ${problem}`, text);
  }
  return documents.flatMap((document) => objectsIn(document, source));
}

/** A directory stands for the manifests directly in it. */
function expandDirectory({ listDirectory }: Environment, path: string): string[] {
  const names = listDirectory?.(path);
  if (!names) return [path];
  const manifests = names.filter((name) => /\.(json|ya?ml)$/.test(name));
  if (manifests.length === 0)
    throw new Error(`error reading [${path}]: recognized file extensions are [.json .yaml .yml]`);
  return manifests.map((name) => `${path.replace(/\/$/, "")}/${name}`);
}

/** The objects in the files of `-f`. All are parsed before any is sent. */
export function readManifests(call: Invocation): Manifest[] {
  const names = call.list("filename").flatMap((path) => expandDirectory(call, path));
  const found = names.flatMap((name) => {
    const source = name === "-" ? "STDIN" : name;
    return parseManifests(readFile(call, name), source).map((object) => ({ object, source }));
  });
  if (found.length === 0) throw new Error("no objects passed: use -f with a file that has some");
  return found;
}
