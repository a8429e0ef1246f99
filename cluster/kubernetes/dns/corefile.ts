/** The syntax of CoreDNS's configuration file. */
import { fullyQualified } from "@/labs/dns/starter/names";

/** One line, and the block that follows it. */
export interface Directive {
  readonly name: string;
  readonly args: readonly string[];
  readonly line: number;
  readonly block: readonly Directive[];
}

/** The plugins for one zone on one port. */
export interface ServerBlock {
  readonly zone: string;
  readonly port: number;
  readonly directives: readonly Directive[];
}

export class CorefileError extends Error {
  readonly line: number;

  constructor({ line }: Pick<Directive, "line">, message: string) {
    super(message);
    this.line = line;
  }
}

export const zoneOf = (text: string): string => fullyQualified(text.toLowerCase());

function directivesOf(text: string): Directive[] {
  const top: Directive[] = [];
  const open = [top];
  const lines = text.split("\n");
  for (const [i, source] of lines.entries()) {
    const line = i + 1;
    let current: (Directive & { args: string[]; block: Directive[] }) | undefined;
    for (const word of source.replace(/#.*/, "").split(/\s+/).filter(Boolean)) {
      if (word === "{" && current) open.push(current.block);
      else if (word === "}" && open.length > 1) open.pop();
      else if (word === "{" || word === "}")
        throw new CorefileError({ line }, `Unexpected '${word}'`);
      else if (current) current.args.push(word);
      else open.at(-1)!.push((current = { name: word, args: [], line, block: [] }));
      if (word === "{" || word === "}") current = undefined;
    }
  }
  if (open.length > 1)
    throw new CorefileError({ line: lines.length }, "Unexpected end of file, expecting '}'");
  return top;
}

/** @throws CorefileError */
export function parseCorefile(text: string): ServerBlock[] {
  const seen = new Set<string>();
  return directivesOf(text).flatMap((server) =>
    [server.name, ...server.args].map((key) => {
      const [, name, port = "53"] = /^(?:dns:\/\/)?([\w.-]+)(?::(\d+))?,?$/.exec(key) ?? [];
      if (!name) throw new CorefileError(server, `the address '${key}' is not simulated`);
      const address = `dns://${zoneOf(name)}:${port}`;
      if (seen.has(address))
        throw new CorefileError(server, `cannot serve ${address} - it is already defined`);
      seen.add(address);
      return { zone: zoneOf(name), port: Number(port), directives: server.block };
    }),
  );
}

/** @throws CorefileError if the block has an option that is not listed */
export function checkOptions({ name, block }: Directive, known: readonly string[]): void {
  const other = block.find((one) => !known.includes(one.name));
  if (other) {
    throw new CorefileError(
      other,
      `plugin/${name}: the property '${other.name}' is unknown or not simulated`,
    );
  }
}

export const optionOf = ({ block }: Directive, name: string): Directive | undefined =>
  block.find((one) => one.name === name);

/** An argument as a whole number, or `fallback` if it is absent. */
export function numberAt(directive: Directive | undefined, at: number, fallback: number): number {
  const text = directive?.args[at];
  if (text === undefined) return fallback;
  if (/^\d+$/.test(text)) return Number(text);
  throw new CorefileError(directive!, `${directive!.name}: '${text}' is not a number`);
}

/** The first argument as a duration such as `1m30s`, in seconds. */
export function secondsOf(directive: Directive, fallback: number): number {
  const [text] = directive.args;
  if (text === undefined) return fallback;
  const [whole, hours = 0, minutes = 0, seconds = 0] =
    /^(?:(\d+)h)?(?:(\d+)m)?(?:(\d+)s)?$/.exec(text) ?? [];
  if (!whole) throw new CorefileError(directive, `${directive.name}: invalid duration '${text}'`);
  return (Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds);
}
