/** WebAssembly's text format as nested lists: `(i32.add a b)` is `["i32.add", a, b]`. */
export type Node = string | List;
export type List = Node[];

export function parse(text: string): List {
  const parents: List[] = [];
  let list: List = [];
  // A token is a string, a `;;` comment, a parenthesis or a word.
  for (const token of text.match(/"(?:[^"\\]|\\.)*"|;;.*|[()]|[^\s()]+/g) ?? []) {
    if (token === "(") {
      parents.push(list);
      list.push((list = []));
    } else if (token === ")") list = parents.pop() ?? unexpected("its parentheses do not match");
    else if (!token.startsWith(";;")) list.push(token);
  }
  return list[0] as List;
}

export function print(node: Node): string {
  return typeof node === "string" ? node : `(${node.map(print).join(" ")})`;
}

/** Whether `node` is a list that begins with these tokens. */
export function is(node: Node | undefined, ...words: string[]): node is [string, ...List] {
  return Array.isArray(node) && words.every((word, i) => node[i] === word);
}

/** Visits every nested list, innermost first, and replaces it if `change` returns a node. */
export function rewrite(list: List, change: (list: List) => Node | undefined): void {
  for (let i = 0; i < list.length; i++) {
    const node = list[i];
    if (!Array.isArray(node)) continue;
    rewrite(node, change);
    list[i] = change(node) ?? node;
  }
}

/** Returns the lists from `list` down to the first match, or none if nothing matches. */
export function pathTo(list: List, matches: (list: List) => boolean): List[] {
  if (matches(list)) return [list];
  for (const node of list) {
    const path = Array.isArray(node) ? pathTo(node, matches) : [];
    if (path.length > 0) return [list, ...path];
  }
  return [];
}

export function unexpected(what: string): never {
  throw new Error(
    `QuickJS's code does not look as expected: ${what}. If quickjs-wasi or binaryen was updated, see lib/grader/README.md.`,
  );
}
