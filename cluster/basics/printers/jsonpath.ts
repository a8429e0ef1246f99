/**
 * A lenient JSONPath that never fails on a value, for our own paths and for the columns of custom
 * resources. A path that a user gives to kubectl goes to tools/kubectl/jsonpath.
 */
import { noOldBehaviors, type OldBehaviors } from "../old-behaviors";

export type Dialect = Pick<OldBehaviors, "jsonPathKeysAreLiteral">;

/** One step of a path: `.name`, `..name`, a filter `[?(…)]`, or indexes and keys in `[…]`. */
const stepPattern = /^(?:(\.\.?)((?:\\.|[^.[\s])*)|\[\?\((.*?)\)\]|\[([^\]]*)\])/;

const childrenOf = (value: unknown): unknown[] =>
  typeof value === "object" && value !== null ? Object.values(value) : [];
const withDescendants = (value: unknown): unknown[] => [
  value,
  ...childrenOf(value).flatMap(withDescendants),
];

function selectField(value: unknown, name: string): unknown[] {
  if (name === "") return [value];
  if (name === "*") return childrenOf(value);
  const key = name.replace(/\\(.)/g, "$1");
  return typeof value === "object" && value !== null && Object.hasOwn(value, key)
    ? [Reflect.get(value, key)]
    : [];
}

function selectSubscript(value: unknown, text: string, dialect: Dialect): unknown[] {
  if (/^(['"]).*\1$/.test(text)) {
    // As in kubectl, the quotes hold a path, so a dot in a key must be escaped there too.
    const quoted = text.slice(1, -1);
    const names = dialect.jsonPathKeysAreLiteral ? [quoted] : quoted.split(/(?<!\\)\./);
    return names.reduce((found, name) => found.flatMap((one) => selectField(one, name)), [value]);
  }
  if (text === "*") return childrenOf(value);
  if (!/^(-?\d+)?(:(-?\d+)?)?$/.test(text)) throw new Error(`invalid array index ${text}`);
  if (!Array.isArray(value)) return [];
  const [from, to] = text.split(":");
  if (to !== undefined) return value.slice(Number(from), to === "" ? undefined : Number(to));
  return value.slice(Number(from)).slice(0, 1);
}

function matchesFilter(item: unknown, filter: string, dialect: Dialect): boolean {
  const [, path = filter, operator, literal = ""] =
    /^(.*?)\s*([=!]=|[<>]=?)\s*(.*)$/.exec(filter) ?? [];
  const [found] = select(item, path, dialect);
  if (found === undefined || operator === undefined) return found !== undefined;
  const isEqual = String(found) === literal.replace(/^['"]|['"]$/g, "");
  if (operator === "!=") return !isEqual;
  if (isEqual || operator === "==") return isEqual && operator.endsWith("=");
  return operator.startsWith("<")
    ? Number(found) < Number(literal)
    : Number(found) > Number(literal);
}

/** kubectl goes through all values for a union's first member, and then for the next one. */
function selectUnion(values: readonly unknown[], text: string, dialect: Dialect): unknown[] {
  const members = text.split(",").map((member) => member.trim());

  return dialect.jsonPathKeysAreLiteral
    ? values.flatMap((value) => members.flatMap((one) => selectSubscript(value, one, dialect)))
    : members.flatMap((one) => values.flatMap((value) => selectSubscript(value, one, dialect)));
}

/** The values at a path such as `.items[*].metadata.name`. */
export function select(root: unknown, path: string, dialect: Dialect = noOldBehaviors): unknown[] {
  let values = [root];
  for (let rest = path.trim().replace(/^[$@]/, "").replace(/^\w/, ".$&"); rest !== "";) {
    const [whole, dots, name, filter, indices = ""] = stepPattern.exec(rest) ?? [];
    if (!whole) throw new Error(`error parsing jsonpath ${path}, unexpected "${rest}"`);

    if (dots === "..") values = values.flatMap(withDescendants);
    if (name !== undefined) values = values.flatMap((value) => selectField(value, name));
    else if (filter === undefined) values = selectUnion(values, indices, dialect);
    else values = values.flatMap(childrenOf).filter((item) => matchesFilter(item, filter, dialect));

    rest = rest.slice(whole.length);
  }
  return values;
}

/** Go's JSON encoder escapes these characters. */
export const escapeHtml = (json: string) =>
  json.replace(/[<>&]/g, (sign) => `\\u00${sign.charCodeAt(0).toString(16)}`);

export const printValue = (value: unknown) =>
  typeof value === "string" ? value : escapeHtml(JSON.stringify(value));

/** Fills in a template, for a recorded run with the behavior `jsonPathIsLenient`. */
export function render(root: unknown, template: string, dialect: Dialect = noOldBehaviors): string {
  // Plain text is at the even indexes, and the actions in braces at the odd ones.
  const tokens = template.split(/(\{(?:"[^"]*"|[^}"])*\})/);
  if (tokens.some((token, i) => i % 2 === 0 && token.includes("{")))
    throw new Error(`error parsing jsonpath ${template}, unclosed action`);
  const renderBlock = (value: unknown, from: number): { text: string; end: number } => {
    let text = "";
    for (let i = from; i < tokens.length; i++) {
      const action = tokens[i]!.slice(1, -1).trim();
      if (i % 2 === 0) {
        text += tokens[i];
      } else if (action === "end") {
        return { text, end: i };
      } else if (/^['"]/.test(action)) {
        text += JSON.parse(`"${action.slice(1, -1)}"`);
      } else if (action.startsWith("range ")) {
        for (const item of select(value, action.slice("range ".length), dialect))
          text += renderBlock(item, i + 1).text;
        i = renderBlock(undefined, i + 1).end;
      } else {
        text += select(action.startsWith("$") ? root : value, action, dialect)
          .map(printValue)
          .join(" ");
      }
    }
    return { text, end: tokens.length };
  };
  return renderBlock(root, 0).text;
}
