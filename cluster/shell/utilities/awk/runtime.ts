/** awk's values, variables and records. */
import { format } from "../../printf";
import { CommandError, limited, type Call } from "../../process";
import { escapePattern, Pattern } from "../../regexp";
import { fewEnough } from "../../state";

/** Text from the input. It compares as a number if it looks like one. An unset variable is an empty one. */
export interface Input {
  readonly text: string;
}
export type Value = number | string | Input;
export type Table = Map<string, Value>;

export const unset: Input = { text: "" };
const numberStart = /^\s*[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?/i;

export function numberOf(value: Value): number {
  if (typeof value === "number") return value;
  return Number(numberStart.exec(typeof value === "string" ? value : value.text)?.[0] ?? 0);
}

export function textOf(value: Value): string {
  if (typeof value !== "number") return typeof value === "string" ? value : value.text;
  return format(Number.isInteger(value) ? "%d" : "%.6g", { number: () => value, text: String });
}

export function isNumeric(value: Value): boolean {
  if (typeof value !== "object") return typeof value === "number";
  return (
    value === unset || numberStart.exec(value.text)?.[0].length === value.text.trimEnd().length
  );
}

export const isTrue = (value: Value): boolean =>
  isNumeric(value) ? numberOf(value) !== 0 : textOf(value) !== "";

export class Runtime {
  readonly call: Call;
  readonly #globals = new Map<string, Value | Table>(
    Object.entries({
      FS: " ",
      OFS: " ",
      ORS: "\n",
      RS: "\n",
      SUBSEP: "\x1c",
      NR: 0,
      FNR: 0,
      RSTART: 0,
      RLENGTH: -1,
    }),
  );
  /** The parameters of the function that is running. */
  locals = new Map<string, Value | Table>();
  /** The value of the last `return` or `exit`. */
  result: Value = unset;
  depth = 0;
  readonly #patterns = new Map<string, Pattern>();
  #record = "";
  /** The value that `FS` had when the record was read. */
  #separator = " ";
  #fields: Value[] | undefined;

  constructor(call: Call) {
    this.call = call;
    this.#globals.set("ENVIRON", new Map([...call.env].map(([name, text]) => [name, { text }])));
  }

  /** A variable, which may be an array. */
  find(name: string): Value | Table {
    return name === "NF"
      ? this.#split().length
      : (this.locals.get(name) ?? this.#globals.get(name) ?? unset);
  }

  get(name: string): Value {
    const value = this.find(name);
    if (value instanceof Map)
      throw new CommandError(`attempt to use array '${name}' in a scalar context`, 2);
    return value;
  }

  set(name: string, value: Value | Table): void {
    if (name === "NF") this.#resize(numberOf(value as Value));
    else (this.locals.has(name) ? this.locals : this.#globals).set(name, value);
  }

  table(name: string): Table {
    if (this.find(name) === unset) this.set(name, new Map());
    const table = this.find(name);
    if (!(table instanceof Map))
      throw new CommandError(`attempt to use scalar '${name}' as an array`, 2);
    return table;
  }

  field(index: number): Value {
    if (index < 0) throw new CommandError(`attempt to access field ${index}`, 2);
    return index < 1
      ? { text: this.#record }
      : (this.#split()[Math.trunc(index) - 1] ?? { text: "" });
  }

  setField(index: number, value: Value): void {
    if (index < 1) {
      [this.#record, this.#fields, this.#separator] = [
        textOf(value),
        undefined,
        textOf(this.get("FS")),
      ];
    } else {
      this.#resize(Math.max(index, this.#split().length), index, value);
    }
  }

  pattern(source: string): Pattern {
    const flags = isTrue(this.get("IGNORECASE")) ? "i" : "";
    const key = `${flags}/${source}`;
    if (!this.#patterns.has(key))
      this.#patterns.set(key, new Pattern(source, "awk", this.call.spend, flags));
    return this.#patterns.get(key)!;
  }

  /** @param isPattern the separator was written between slashes */
  split(text: string, separator: string, isPattern = false): Input[] {
    this.call.spend(text.length / 10);
    if (text === "") return [];
    const isPlain = !isPattern && (separator.length < 2 || escapePattern(separator) === separator);
    const pieces = !isPlain
      ? this.pattern(separator).split(text)
      : separator === " "
        ? (text.match(/[^ \t\n]+/g) ?? [])
        : text.split(separator);
    return pieces.map((piece) => ({ text: piece }));
  }

  #split(): Value[] {
    return (this.#fields ??= this.split(this.#record, this.#separator));
  }

  #resize(length: number, index = 0, value: Value = ""): void {
    const old = this.#split();
    this.call.spend(length);
    this.#fields = Array.from(fewEnough({ length }), (_, i) =>
      i + 1 === index ? value : (old[i] ?? ""),
    );
    this.#record = limited(this.#fields.map(textOf).join(textOf(this.get("OFS"))));
  }
}
