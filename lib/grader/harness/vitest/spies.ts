/**
 * Tests hand their spies to student code, so a spy here is a bare function that calls a hidden
 * Vitest mock. The build turns `spy.mock…` in a test file into `openSpy(spy).mock…`.
 */
import { createMockInstance, fn, type Mock } from "@vitest/spy";
import { openModule } from "../loader";
import { findReplaceable } from "./realm";

type Callable = (...args: unknown[]) => unknown;

const mocks = new WeakMap<object, Mock>();

export const findMock = (value: unknown): Mock | undefined => mocks.get(value as object);

let testNumber = 0;
/** For each mock, the test that made the first call of its record. */
const firstCallers = new WeakMap<Mock, number>();
let hasReadEarlierCalls = false;

export function startTest(): void {
  testNumber++;
  hasReadEarlierCalls = false;
}

/** Whether the running test has read a record that has calls from an earlier test. */
export const sawEarlierCalls = (): boolean => hasReadEarlierCalls;

function noteRead(mock: Mock): void {
  hasReadEarlierCalls ||= mock.mock.calls.length > 0 && firstCallers.get(mock) !== testNumber;
}

/** Returns a function that calls `target`, and has none of its properties. */
function forwardTo(target: Callable, onCall?: () => void): Callable {
  function spy(this: unknown, ...args: unknown[]): unknown {
    onCall?.();
    if (new.target) return Reflect.construct(target, args, new.target);
    return Reflect.apply(target, this, args);
  }
  return Object.defineProperty(spy, "length", { value: Number(target.length) });
}

function hideMock(mock: Mock): Callable {
  const spy = forwardTo(mock, () => {
    if (mock.mock.calls.length === 0) firstCallers.set(mock, testNumber);
  });
  mocks.set(spy, mock);
  return spy;
}

export function createSpy(implementation?: Callable): Callable {
  if (implementation && findMock(implementation)) return implementation;
  // The library would copy the implementation's setters to the mock, and then call them.
  return hideMock(fn(implementation && forwardTo(implementation)));
}

/** The library's `spyOn` would put the mock itself on the object. */
export function spyOn(object: object, key: string, accessor?: "get" | "set"): Callable {
  const holder = findReplaceable(object, key) ?? openModule(object);
  const ownDescriptor = Reflect.getOwnPropertyDescriptor(holder, key);
  const inherited = findDescriptor(holder, key);
  const members = accessor && inherited && toAccessors(inherited);
  const original = (accessor ? members?.[accessor] : Reflect.get(object, key)) as Callable;
  if (typeof original !== "function") throw new Error(`spyOn: "${key}" is not a function.`);
  if (findMock(original)) return original;

  const restore = (): void => {
    if (ownDescriptor) Reflect.defineProperty(holder, key, ownDescriptor);
    else Reflect.deleteProperty(holder, key);
  };
  const mock = createMockInstance({ originalImplementation: forwardTo(original), restore });
  const spy = hideMock(mock.mockName(String(key)) as Mock);
  const replacement = accessor ? { ...members, [accessor]: spy } : { value: spy, writable: true };
  if (!Reflect.defineProperty(holder, key, { ...replacement, configurable: true }))
    throw new Error(`spyOn: "${key}" cannot be replaced. In a lab, most built-ins are frozen.`);
  return spy;
}

/** A test may spy on the getter or the setter of a plain property too. */
function toAccessors(descriptor: PropertyDescriptor): PropertyDescriptor {
  if (!("value" in descriptor)) return descriptor;
  let value: unknown = descriptor.value;
  const { enumerable = false } = descriptor;
  return { enumerable, get: () => value, set: (next: unknown) => void (value = next) };
}

function findDescriptor(object: object | null, key: string): PropertyDescriptor | undefined {
  if (!object) return undefined;
  const ownDescriptor = Reflect.getOwnPropertyDescriptor(object, key);
  return ownDescriptor ?? findDescriptor(Reflect.getPrototypeOf(object), key);
}

/** The matchers get a copy, because they may pass it on to a function of student code. */
export function copyRecord(spied: Mock): object {
  noteRead(spied);
  const { mock } = spied;
  return {
    calls: mock.calls.map((call: unknown[]) => [...call]),
    results: mock.results.map((result) => ({ ...result })),
    settledResults: mock.settledResults.map((result) => ({ ...result })),
    invocationCallOrder: [...mock.invocationCallOrder],
  };
}

/** Gives a test a spy's record and methods. Any other value is returned as it is. */
export function openSpy(spy: unknown): unknown {
  const mock = findMock(spy);
  if (!mock) return spy;
  const hide = (result: unknown): unknown => (result === mock ? spy : result);
  return new Proxy(mock, {
    get(_, key): unknown {
      if (key === "mock") noteRead(mock);
      const member: unknown = Reflect.get(mock, key);
      if (typeof member !== "function") return member;
      return (...args: unknown[]) => {
        const result: unknown = Reflect.apply(member, mock, args);
        return result instanceof Promise ? result.then(hide) : hide(result);
      };
    },
  });
}

/** For `using spy = vi.spyOn(…)`. In an engine without that symbol, the bundler uses this one. */
export function makeDisposable(spy: unknown): unknown {
  const mock = findMock(spy);
  const dispose = (Reflect.get(Symbol, "dispose") ?? Symbol.for("Symbol.dispose")) as symbol;
  if (mock) Reflect.set(spy as object, dispose, () => void mock.mockRestore());
  return spy;
}
