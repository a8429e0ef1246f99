// The functions that Kubernetes adds to CEL (k8s.io/apiserver/pkg/cel/library), and those of CEL's own that the library lacks.
import type { Environment } from "@marcbachmann/cel-js";
import {
  canonicalIP,
  isIPv6,
  parseCIDR,
  parseQuantity,
  subnetContains,
  type Quantity,
} from "@reconcile/api";
import { LinearRegExp } from "../linear-regexp";
import { timeFunctions } from "./times";

/** Kubernetes has these functions and namespaces, and this cluster doesn't. */
export const notSimulated = new Set(
  `format semver isSemver math lists strings base64 optMap optFlatMap existsOne transformList transformMap transformMapEntry
  sortBy sort flatten reverse distinct slice first last unwrap unwrapOpt ofNonZeroValue isCanonical getQuery getEscapedPath masked containsCIDR
  isGlobalUnicast isLinkLocalMulticast isLinkLocalUnicast`.split(/\s+/),
);

/** Values of a type that only its own functions can look into. */
const opaque = <T>() =>
  class {
    readonly value: T;
    constructor(value: T) {
      this.value = value;
    }
  };

type Handlers = Readonly<Record<string, (...args: never[]) => unknown>>;

function register(environment: Environment, handlers: Handlers): void {
  for (const [signature, handler] of Object.entries(handlers))
    environment.registerFunction(signature, handler as (...args: unknown[]) => unknown);
}

const succeeds = (parse: (text: string) => unknown) => (text: string) => {
  try {
    parse(text);
    return true;
  } catch {
    return false;
  }
};

const findAll = (text: string, pattern: string) => new LinearRegExp(pattern).findAll(text);

function replace(text: string, from: string, to: string, limit = -1n): string {
  let count = 0n;
  return text.replaceAll(from, () => (limit < 0n || count++ < limit ? to : from));
}

const strings: Handlers = {
  "string.matchesRE2(string): bool": (text: string, pattern: string) =>
    new LinearRegExp(pattern).test(text),
  "matches(string, string): bool": (text: string, pattern: string) =>
    new LinearRegExp(pattern).test(text),
  "string.find(string): string": (text: string, pattern: string) => findAll(text, pattern)[0] ?? "",
  "string.findAll(string): list<string>": findAll,
  "string.findAll(string, int): list<string>": (text: string, pattern: string, limit: bigint) =>
    findAll(text, pattern).slice(0, limit < 0n ? undefined : Number(limit)),
  "string.charAt(int): string": (text: string, index: bigint) => [...text][Number(index)] ?? "",
  "string.replace(string, string): string": (text: string, from: string, to: string) =>
    replace(text, from, to),
  "string.replace(string, string, int): string": replace,
};

const times: Handlers = {
  ...timeFunctions,
  "duration(google.protobuf.Duration): google.protobuf.Duration": (duration: object) => duration,
  "int(google.protobuf.Timestamp): int": (time: Date) => BigInt(Math.floor(time.getTime() / 1000)),
  "string(google.protobuf.Timestamp): string": (time: Date) =>
    time.toISOString().replace(".000Z", "Z"),
};

function lists(equal: (a: unknown, b: unknown) => boolean): Handlers {
  type Ordered = bigint | number | string;
  const extreme =
    (name: string, wins: (a: Ordered, b: Ordered) => boolean) => (list: Ordered[]) => {
      if (list.length === 0) throw new Error(`${name} called on empty list`);
      return list.reduce((best, item) => (wins(item, best) ? item : best));
    };
  const contains = (all: unknown[], some: unknown[]) =>
    some.every((a) => all.some((b) => equal(a, b)));
  return {
    "list.isSorted(): bool": (list: Ordered[]) =>
      list.every((item, i) => i === 0 || list[i - 1]! <= item),
    "list.sum(): dyn": (list: number[]) => (list.length === 0 ? 0n : list.reduce((a, b) => a + b)),
    "list.min(): dyn": extreme("min", (a, b) => a < b),
    "list.max(): dyn": extreme("max", (a, b) => a > b),
    "list.indexOf(dyn): int": (list: unknown[], item: unknown) =>
      BigInt(list.findIndex((one) => equal(one, item))),
    "list.lastIndexOf(dyn): int": (list: unknown[], item: unknown) =>
      BigInt(list.map((one) => equal(one, item)).lastIndexOf(true)),
    "Sets.contains(list, list): bool": (_: object, a: unknown[], b: unknown[]) => contains(a, b),
    "Sets.equivalent(list, list): bool": (_: object, a: unknown[], b: unknown[]) =>
      contains(a, b) && contains(b, a),
    "Sets.intersects(list, list): bool": (_: object, a: unknown[], b: unknown[]) =>
      b.some((one) => contains(a, [one])),
  };
}

function registerQuantities(environment: Environment): void {
  const Amount = opaque<Quantity>();
  type Amount = InstanceType<typeof Amount>;
  const isInteger = ({ value }: Amount) => value.cmp(parseQuantity(String(value.value()))) === 0;
  environment.registerType("Quantity", Amount);
  environment.registerOperator(
    "Quantity == Quantity",
    (a: Amount, b: Amount) => a.value.cmp(b.value) === 0,
  );
  register(environment, {
    "quantity(string): Quantity": (text: string) => new Amount(parseQuantity(text)),
    "isQuantity(string): bool": succeeds(parseQuantity),
    "Quantity.compareTo(Quantity): int": (a: Amount, b: Amount) => BigInt(a.value.cmp(b.value)),
    "Quantity.isGreaterThan(Quantity): bool": (a: Amount, b: Amount) => a.value.cmp(b.value) > 0,
    "Quantity.isLessThan(Quantity): bool": (a: Amount, b: Amount) => a.value.cmp(b.value) < 0,
    "Quantity.add(Quantity): Quantity": (a: Amount, b: Amount) => new Amount(a.value.add(b.value)),
    "Quantity.sub(Quantity): Quantity": (a: Amount, b: Amount) => new Amount(a.value.sub(b.value)),
    "Quantity.add(int): Quantity": (a: Amount, b: bigint) =>
      new Amount(a.value.add(parseQuantity(String(b)))),
    "Quantity.sub(int): Quantity": (a: Amount, b: bigint) =>
      new Amount(a.value.sub(parseQuantity(String(b)))),
    "Quantity.sign(): int": ({ value }: Amount) => BigInt(value.cmp(parseQuantity("0"))),
    "Quantity.isInteger(): bool": isInteger,
    "Quantity.asInteger(): int": (amount: Amount) => {
      if (!isInteger(amount)) throw new Error("cannot convert value to integer");
      return BigInt(amount.value.value());
    },
    "Quantity.asApproximateFloat(): double": ({ value }: Amount) =>
      Number(value.milliValue()) / 1000,
  });
}

/** An absolute URL or an absolute path, as Go's ParseRequestURI wants. */
function parseURL(text: string): { scheme: string; host: string } {
  const found =
    /^(?:([a-z][a-z\d+.-]*):(?:\/\/(?:[^/?#]*@)?([^/?#\s]*)(?=[/?#]|$)|(?!\/\/))|\/)\P{Cc}*$/iu.exec(
      text,
    );
  if (!found) {
    throw new Error(
      `URL parse error during conversion from string: parse "${text}": invalid URI for request`,
    );
  }
  return { scheme: found[1]?.toLowerCase() ?? "", host: found[2] ?? "" };
}

function registerAddresses(environment: Environment): void {
  const Url = opaque<ReturnType<typeof parseURL>>();
  const Address = opaque<string>();
  const Subnet = opaque<string>();
  type Url = InstanceType<typeof Url>;
  type Text = InstanceType<typeof Address>;
  environment.registerType("URL", Url).registerType("IP", Address).registerType("CIDR", Subnet);
  environment.registerOperator("IP == IP", (a: Text, b: Text) => a.value === b.value);
  register(environment, {
    "url(string): URL": (text: string) => new Url(parseURL(text)),
    "isURL(string): bool": succeeds(parseURL),
    "URL.getScheme(): string": ({ value }: Url) => value.scheme,
    "URL.getHost(): string": ({ value }: Url) => value.host,
    "URL.getHostname(): string": ({ value }: Url) =>
      value.host.replace(/:\d*$/, "").replace(/^\[|\]$/g, ""),
    "URL.getPort(): string": ({ value }: Url) => /:(\d*)$/.exec(value.host)?.[1] ?? "",
    "ip(string): IP": (text: string) => new Address(canonicalIP(text)),
    "isIP(string): bool": succeeds(canonicalIP),
    "string(IP): string": ({ value }: Text) => value,
    "IP.family(): int": ({ value }: Text) => (isIPv6(value) ? 6n : 4n),
    "IP.isLoopback(): bool": ({ value }: Text) => value === "::1" || value.startsWith("127."),
    "IP.isUnspecified(): bool": ({ value }: Text) => value === "::" || value === "0.0.0.0",
    "cidr(string): CIDR": (text: string) => (parseCIDR(text), new Subnet(text)),
    "isCIDR(string): bool": succeeds(parseCIDR),
    "CIDR.ip(): IP": ({ value }: Text) => new Address(parseCIDR(value).ip),
    "CIDR.prefixLength(): int": ({ value }: Text) => BigInt(parseCIDR(value).prefixLength),
    "CIDR.containsIP(IP): bool": (subnet: Text, ip: Text) => subnetContains(subnet.value, ip.value),
    "CIDR.containsIP(string): bool": (subnet: Text, ip: string) => subnetContains(subnet.value, ip),
  });
}

/** @param equal CEL's `==` */
export function registerKubernetesFunctions(
  environment: Environment,
  equal: (a: unknown, b: unknown) => boolean,
): void {
  const Sets = opaque<undefined>();
  environment.registerType("Sets", Sets).registerConstant("sets", "Sets", new Sets(undefined));
  register(environment, { ...strings, ...times, ...lists(equal) });
  registerQuantities(environment);
  registerAddresses(environment);
}
