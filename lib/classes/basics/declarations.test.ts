import { expect, it } from "vitest";
import { listDeclarations } from "./declarations";
import { tokenize } from "./tokens";

function listNames(source: string): string[] {
  const declarations = listDeclarations(tokenize(source));
  return declarations.map(({ parent, name }) => (parent ? `${parent}.${name}` : name));
}

const source = `
const limit = { most: 3 };
export class Queue<T>
  extends Base<T> {
  readonly #items = new Map<T, number>();
  get length(): number { return 0; }
  async get(): Promise<T> { if (limit) { return \`\${"}"}\`; } }
}
export default async function drain() {}
`;

it.each([source, source.replaceAll(";", "")])("names functions, classes and members", (text) => {
  expect(listNames(text)).toEqual([
    ...["limit", "Queue", "Queue.#items", "Queue.length", "Queue.get"],
    "drain",
  ]);
});

it("reads code that does not parse", () => {
  expect(listNames(`}})) function add() {} function open( { "unclosed`)).toContain("open");
});
