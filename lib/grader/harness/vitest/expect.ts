/** Vitest's `expect` and `assert`. Values go in as views, and no object of the library comes out. */
import {
  chai,
  ChaiStyleAssertions,
  customMatchers,
  JestAsymmetricMatchers,
  JestChaiExpect,
  JestExtend,
  type ExpectStatic,
  type MatchersObject,
  type MatcherState,
} from "@vitest/expect";
import { toText, type Text, type WrittenText } from "../../../contract/text";
import { Assertions } from "./assertions";
import { fromView, toView, trust } from "./views";

type Callable = (...args: unknown[]) => unknown;

// `guard` reports misspelled matchers, so Chai's own proxies would only cost time.
chai.config.useProxy = false;
for (const plugin of [JestExtend, JestChaiExpect, ChaiStyleAssertions, JestAsymmetricMatchers])
  chai.use(plugin);

const library = chai.expect as unknown as Record<"extend", Callable> & { not: object };
const internals = /^(_.*|constructor|assert|withTest|withContext)$/;

/** How a test has started an assertion. */
interface Start {
  readonly isSoft: boolean;
  /** The second argument of `expect`. */
  readonly message: Text | undefined;
}

/**
 * Wraps a link of an assertion's chain, and exposes only its matchers. A callback such as
 * `(x) => expect(x).to.equal(1)` returns this to student code.
 * @param path the names in the chain so far
 */
function guard(link: unknown, owner: unknown, path: string[], start: Start): unknown {
  const follow = (names: string[], step: () => unknown): unknown => {
    const assertions = Assertions.current;
    const fail = (thrown: unknown): void => {
      if (assertions.observer?.muteFailure) return assertions.observer.muteFailure();

      const error = assertions.record(thrown, names.join("."), start.message);
      if (!start.isSoft || assertions.explain(error) === error) throw error;
    };
    try {
      const next = step();
      if (!(next instanceof Promise)) return next && guard(next, link, names, start);
      const settled = next.then(() => {}, fail);
      assertions.pending.push(settled.catch(() => {}));
      return settled;
    } catch (thrown) {
      return fail(thrown);
    }
  };
  return new Proxy(() => {}, {
    get(_, key) {
      if (typeof key === "symbol" || key === "then") return undefined;
      if (!Object.hasOwn(chai.Assertion.prototype, key) || internals.test(key))
        throw new Error(`expect(…).${key} is not a matcher.`);
      return follow([...path, key], () => Reflect.get(link as object, key));
    },
    apply(_, _self, args: unknown[]) {
      const next = follow(path, () => Reflect.apply(link as Callable, owner, args.map(toView)));
      // Only Chai's style continues a chain. A chain gives access to the value that it is about.
      const endsChain = /^to[A-Z]/.test(path.at(-1) ?? "") && !(next instanceof Promise);
      if (endsChain) Assertions.current.observer?.noteMatcher?.(path);
      return endsChain ? undefined : next;
    },
  });
}

function startAssertion(
  value: unknown,
  written: WrittenText | undefined,
  isSoft: boolean,
): unknown {
  Assertions.current.count++;
  Assertions.current.begin(value);
  const message = written ? readMessage(written) : undefined;
  return guard(chai.expect(toView(value), message?.en), undefined, [], { isSoft, message });
}

/** A test in JavaScript may also pass another value, such as a number. */
function readMessage(written: WrittenText): Text {
  const isText = typeof written === "object" && ("en" in written || "zh" in written);
  return toText(isText ? written : String(written));
}

function guardAssert(name: string, check: Callable): Callable {
  return (...args) => {
    Assertions.current.begin();
    try {
      check(...args.map(toView));
    } catch (thrown) {
      throw Assertions.current.record(thrown, name);
    }
  };
}

export const assert = guardAssert("assert", chai.assert as Callable) as unknown as Chai.Assert;
for (const [name, check] of Object.entries(chai.assert))
  Reflect.set(assert, name, guardAssert(`assert.${name}`, check as Callable));

export const expect = Object.assign(
  (value: unknown, message?: WrittenText) => startAssertion(value, message, false),
  {
    not: {},
    soft: (value: unknown, message?: WrittenText) => startAssertion(value, message, true),
    assertions: (count: number): void => void (Assertions.current.wanted = count),
    hasAssertions: (): void => void (Assertions.current.wanted = "some"),
    assert,
    fail: assert.fail,
    unreachable: (message = "expected not to be reached"): never => assert.fail(message),
    extend: addMatchers,
  },
) as unknown as ExpectStatic & {
  soft: ExpectStatic;
  assert: Chai.Assert;
  assertions(count: number): void;
  hasAssertions(): void;
  unreachable(message?: string): never;
};

/** A test's own matcher gets the real values, as all of the test's code does. */
function addMatchers(matchers: MatchersObject): void {
  for (const [name, match] of Object.entries(matchers)) {
    library.extend(library, {
      [name](this: MatcherState, ...args: unknown[]): unknown {
        const equals: MatcherState["equals"] = (a, b, ...rest) =>
          this.equals(toView(a), toView(b), ...rest);
        return Reflect.apply(match as Callable, { ...this, equals }, args.map(fromView));
      },
    });
  }
  copyAsymmetricMatchers(library, expect);
  copyAsymmetricMatchers(library.not, expect.not);
}

function copyAsymmetricMatchers(from: object, to: object): void {
  for (const name of Object.keys(from)) {
    if (name in to) continue;
    Reflect.set(to, name, (...args: unknown[]) => {
      const create = Reflect.get(from, name) as (...args: unknown[]) => object;
      // `any` recognizes String and the like by identity.
      return trust(create.apply(from, name === "any" ? args : args.map(toView)));
    });
  }
}

library.extend(library, customMatchers);
addMatchers({});
