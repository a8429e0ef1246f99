import { notAvailable } from "../../../contract/language/unavailable";
import { refuse } from "../redefine";

/** Returns a function that refuses a part of Vitest or Node, so that no student is blamed for it. */
export function unsupported(name: string): () => never {
  const why = notAvailable(name, {
    en: "It works under Vitest, but the lab's sandbox does not support it.",
    zh: "它在 Vitest 下可以运行，但实验的沙箱不支持。",
  });
  return () => refuse(why);
}

/** The object that Vitest passes to a test and its hooks. */
export function createContext(name: string): object {
  const context = { task: { name }, signal: new AbortController().signal };
  for (const key of ["skip", "annotate", "onTestFailed", "onTestFinished"])
    Reflect.set(context, key, unsupported(`context.${key}`));
  return context;
}
