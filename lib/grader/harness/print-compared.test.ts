import { expect, it } from "vitest";
import { print } from "./print";
import { printCompared } from "./print-compared";

const pods = Array.from({ length: 5_000 }, (_, index) => ({ name: `web-${index}`, ready: true }));
const names = pods.map(({ name }) => name);
const nest = (leaf: unknown, depth: number): unknown => (depth ? [nest(leaf, depth - 1)] : leaf);
const ports = (last: number) => new Map([...names.map((name) => [name, 80] as const), ["z", last]]);

it.each<[string, unknown, unknown, string, string]>([
  [
    "a field of the last item",
    { pods },
    { pods: pods.with(-1, { name: "web-4999", ready: false }) },
    "….pods[4999].ready: true",
    "….pods[4999].ready: false",
  ],
  ["a missing item", names, names.slice(0, -1), '…[4999]: "web-4999"', "…[4999]: [missing]"],
  ["an entry of a map", ports(80), ports(81), '….get("z"): 80', '….get("z"): 81'],
  [
    "a member of a set",
    new Set(names),
    new Set([...names, "z"]),
    '….has("z"): [missing]',
    '….has("z"): true',
  ],
  ["a deep item", nest(1, 10), nest(2, 10), `…${"[0]".repeat(10)}: 1`, `…${"[0]".repeat(10)}: 2`],
])("shows %s, which the printed values leave out", (_, left, right, expected, actual) => {
  expect(printCompared(left, right)).toEqual({ expected, actual });
});

it.each([500, 1_000_000])("shows where two strings differ after %i characters", (length) => {
  const text = (middle: string) => "a".repeat(length) + middle + "z".repeat(length);
  const { expected, actual } = printCompared(text("1"), text("2"));
  expect(expected).toMatch(/^"…a{30}1z{29}…"$/);
  expect(actual).toMatch(/^"…a{30}2z{29}…"$/);
});

it("passes over an undefined field, which Vitest's toEqual ignores, unless nothing else differs", () => {
  const withField = pods.with(400, { ...pods[400]!, node: undefined } as (typeof pods)[number]);
  const changed = withField.with(500, { name: "db", ready: true });
  expect(printCompared(pods, changed).actual).toBe('…[500].name: "db"');
  expect(printCompared(pods, withField).actual).toBe("…[400].node: undefined");
});

it("prints values whole if that shows a difference, or if they have none", () => {
  const early = names.with(1, "db");
  expect(printCompared(names, early)).toEqual({ expected: print(names), actual: print(early) });

  const ring = (): unknown[] => {
    const list: unknown[] = [];
    list.push(list);
    return list;
  };
  expect(printCompared(ring(), ring()).actual).toBe(print(ring()));
});
