import {
  Document,
  isMap,
  isScalar,
  isSeq,
  Pair,
  Scalar,
  visit,
  YAMLMap,
  YAMLSeq,
  type Node,
} from "yaml";
import { NotSimulated } from "../../process";
import { recordSpelling, spellingAt, type Spelling } from "./spellings";
import { increaseDepth, isObject, type Json } from "./values";

/** Written without quotes, such a string would be read as another type. */
const looksTyped =
  /^(|~|null|true|false|[-+]?(\d[\d_]*\.?\d*|\.\d+)(e[-+]?\d+)?|0x[\da-f]+|0o[0-7]+|[-+]?\.(inf|nan)|\d{4}-\d\d?-\d\d?([t ].*)?)$/i;

/** A scalar with an unusual spelling. It carries that spelling through aliases and merge keys. */
class Spelled {
  readonly value: Json;
  readonly spelling: string;

  constructor(value: Json, spelling: string) {
    this.value = value;
    this.spelling = spelling;
  }
}

const spellingIn = (read: unknown): Spelling =>
  read instanceof Spelled ? read.spelling : undefined;

const nameOf = (key: unknown): string => spellingIn(key) ?? String(key);

/** One document of yq's input. A result is written as its parts were written there, with their digits, quotes and comments. */
export class YamlSource {
  readonly value: Json;
  readonly spelling: Spelling;
  /** Whether it has aliases, which a result has expanded. */
  hasAliases = false;
  readonly #document: Document;
  readonly #keepsStyle: boolean;
  /** A filter passes on the maps and arrays that it doesn't change, so they are found by identity. */
  readonly #nodes = new Map<Json, Node>();

  constructor(document: Document, keepsStyle: boolean) {
    this.#document = document;
    this.#keepsStyle = keepsStyle;
    const marked = document.clone();
    visit(marked, {
      Alias: () => void (this.hasAliases = true),
      Scalar: (key, node) => {
        const { value, source, tag } = node;
        if (tag && !tag.endsWith(":str")) throw new NotSimulated(`the tag ${tag}`);
        if (key !== "key" && typeof value !== "string" && source && source !== String(value))
          node.value = new Spelled(value as Json, source);
      },
    });
    const read: unknown = marked.toJS({ mapAsMap: true });
    this.value = this.#jsonOf(read, document.contents, 0);
    this.spelling = spellingIn(read);
  }

  /** A result as YAML, with a line break at its end. */
  write(value: Json, spelling: Spelling, indent: number): string {
    const { contents, commentBefore, comment, directives } = this.#document;
    if (value === null && this.value === null && isScalar(contents)) return `${contents.source}\n`;
    if (typeof value !== "object" || value === null) return `${spelling ?? String(value)}\n`;
    const sharesKeys =
      isObject(value) && isMap(contents) && [...value.keys()].some((key) => contents.has(key));
    const originalNode =
      this.#nodes.get(value) ?? (sharesKeys || isSeq(contents) ? contents : null);
    // In this schema every scalar is a string, so each is written exactly as it is given.
    const result = new Document(null, { schema: "failsafe" });
    result.contents = this.#nodeOf(value, originalNode);
    if (originalNode === contents) Object.assign(result, { commentBefore, comment });
    const text = result.toString({
      indent,
      lineWidth: 0,
      singleQuote: null,
      flowCollectionPadding: false,
    });
    return originalNode === contents && directives?.docStart ? `---\n${text}` : text;
  }

  #jsonOf(value: unknown, node: unknown, depth: number): Json {
    if (value instanceof Spelled) return value.value;
    if (typeof value !== "object" || value === null) return value as Json;
    const inner = (item: unknown, key: unknown) =>
      this.#jsonOf(
        item,
        isMap(node) || isSeq(node) ? node.get(key, true) : null,
        increaseDepth(depth),
      );
    const json = Array.isArray(value)
      ? value.map(inner)
      : new Map(
          [...(value as Map<unknown, unknown>)].map(([key, item]) => [
            nameOf(key),
            inner(item, key),
          ]),
        );
    for (const [key, item] of (value as unknown[] | Map<unknown, unknown>).entries())
      recordSpelling(json, Array.isArray(value) ? (key as number) : nameOf(key), spellingIn(item));
    if (isMap(node) || isSeq(node)) this.#nodes.set(json, node);
    return json;
  }

  /** @param inPlace the input's node at the same place */
  #nodeOf(value: Json, inPlace: unknown, spelling?: Spelling): Node {
    const originalNode = this.#nodes.get(value) ?? inPlace;
    let node: Node;
    if (isObject(value)) {
      const pairs = new Map(
        (isMap(originalNode) ? originalNode.items : []).map((pair) => [String(pair.key), pair]),
      );
      node = new YAMLMap();
      node.items = [...value].map(([name, item]) => {
        const { key, value: old } = pairs.get(name) ?? {};
        return new Pair(
          isScalar(key)
            ? this.#nodeOf(key.value as Json, key, key.source)
            : this.#nodeOf(name, key),
          this.#nodeOf(item, old, spellingAt(value, name)),
        );
      });
    } else if (Array.isArray(value)) {
      node = new YAMLSeq();
      node.items = value.map((item, i) =>
        this.#nodeOf(
          item,
          isSeq(originalNode) ? originalNode.items[i] : null,
          spellingAt(value, i),
        ),
      );
    } else node = this.#scalarOf(value, originalNode, spelling);
    if (isScalar(originalNode) || isMap(originalNode) || isSeq(originalNode)) {
      Object.assign(node, {
        comment: originalNode.comment,
        commentBefore: originalNode.commentBefore,
      });
    }
    if (
      (isMap(originalNode) || isSeq(originalNode)) &&
      originalNode.items.length > 0 &&
      this.#keepsStyle
    )
      Object.assign(node, { flow: originalNode.flow });
    return node;
  }

  #scalarOf(
    value: string | number | boolean | null,
    originalNode: unknown,
    spelling: Spelling,
  ): Scalar {
    const isSame = isScalar(originalNode) && originalNode.value === value;
    if (typeof value !== "string")
      return new Scalar(spelling ?? (isSame && originalNode.source === "" ? "" : String(value)));
    const node = new Scalar(value);
    if (isScalar(originalNode) && this.#keepsStyle && (isSame || originalNode.type !== "PLAIN"))
      return Object.assign(node, { type: originalNode.type, tag: originalNode.tag });
    if (looksTyped.test(value)) node.type = "QUOTE_DOUBLE";
    // Without quotes, YAML would read these characters as syntax.
    else if (/^[\s,[\]{}#&*!|>'"%@`]|^[-?:]( |$)|: | #|[ :]$/.test(value) && !value.includes("\n"))
      node.type = "QUOTE_SINGLE";
    return node;
  }
}
