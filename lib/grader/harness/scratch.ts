/** Runs a student's scratch test in place of the test that it was copied from. */
import { toModuleId } from "../../contract/module-ids";
import { scratchFile } from "../../contract/scratch-test";
import { AssertionFailed } from "./failures";

interface Original {
  /** Names the function's place in the lab's test files. */
  readonly site: string;
  /** Returns the variables around the function that it uses. */
  readonly readScope: () => object;
}

const originals = new WeakMap<object, Original>();
const scratchModule = toModuleId(scratchFile);

/** The build wraps each visible test's function in a call of this. See publish/test-bodies.ts. */
export function copyable<Body extends object>(
  body: Body,
  site: string,
  readScope: () => object,
): Body {
  originals.set(body, { site, readScope });
  return body;
}

export const siteOf = (body: object): string | undefined => originals.get(body)?.site;

/** Returns the scratch test's function if the student's modules have one, and otherwise `body`. */
export function chooseBody<Body extends object>(body: Body, student: unknown): Body {
  const modules = student as Record<string, { readonly default: unknown }>;
  if (!(scratchModule in modules)) return body;

  const create = modules[scratchModule]?.default;
  const scope = originals.get(body)?.readScope() ?? {};
  const scratch: unknown = typeof create === "function" && create(scope);
  if (typeof scratch === "function") return scratch as unknown as Body;
  throw new AssertionFailed({
    code: "threw",
    message: {
      en: `The default export of ${scratchFile} must be a function that returns the test's function.`,
      zh: `${scratchFile} 的默认导出必须是一个函数，并且返回测试函数。`,
    },
  });
}
