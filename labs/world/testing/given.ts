/** Guards for the objects that a test hands to the student's code. */
import type { TestContext } from "@/lib/grader/harness/api";

/**
 * Freezes a value and everything in it, and returns it. Code that changes it then throws on that
 * very line, and the failure explains why. The entries of a Map or a Set can still be replaced.
 */
export function frozen<T>(value: T): T {
  if (typeof value !== "object" || value === null || Object.isFrozen(value)) return value;
  Object.freeze(value);
  const isCollection = value instanceof Map || value instanceof Set;
  for (const part of isCollection ? value.values() : Object.values(value)) frozen(part);
  return value;
}

/**
 * Returns a copy of an object literal whose methods fail the test unless they are called on it. Use
 * it for a stand-in of something that may be a class in a cluster, such as a plugin. Do not use it
 * for options or callbacks, which students may destructure.
 */
export function requireThis<T extends object>(t: Pick<TestContext<unknown>, "fail">, object: T): T {
  const copy = { ...object } as Record<string, unknown>;
  for (const [name, method] of Object.entries(object)) {
    if (typeof method !== "function") continue;

    copy[name] = function (this: unknown, ...args: unknown[]): unknown {
      if (this !== copy) {
        t.fail({
          en: `\`${name}\` was called without its object, so it has lost its \`this\`. Unlike Go and Python, JavaScript does not bind a method when you store it in a variable. Call it on the object, as in \`object.${name}(…)\`.`,
          zh: `调用 \`${name}\` 时脱离了它所属的对象，\`this\` 丢失了。与 Go 和 Python 不同，JavaScript 把方法存进变量时不会绑定对象。请通过对象来调用，例如 \`object.${name}(…)\`。`,
        });
      }
      return Reflect.apply(method, this, args);
    };
  }
  return copy as T;
}
