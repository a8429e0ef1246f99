import * as sim from "@/lib/sim";
import type { Suite } from "./api";
import { namespaceOf } from "./namespace";
import { replaceBuiltins } from "./builtins";
import { installConsole } from "./console";
import { AssertionFailed } from "./failures";
import { freezeRealm } from "./freeze";
import { reduceGlobals } from "./globals";
import { globalTimers, Loader, type Factory } from "./loader";
import { pow } from "./math";
import type { RunObserver } from "./observed-run";
import type { GuestApi, Origin, StartOptions } from "./protocol";
import { Runner } from "./runner";
import { siteOf } from "./scratch";
import { Untraced } from "./simulations";
import { declare, type HostedSuite } from "./suite";

/**
 * Turns the current realm into a sandbox and returns the only handle to it. A lab's bundle calls
 * this once, after all trusted code and before any student code is evaluated. It cannot be undone:
 * the host's globals are removed.
 * @param values the exports of `@reconcile/api`
 */
export function boot<M>(
  visible: Suite<M> & Partial<Pick<HostedSuite, "prepareRealm" | "nodeModules">>,
  hidden?: Suite<M>,
  values: Readonly<Record<string, unknown>> = {},
): GuestApi {
  const declared = declare(visible, hidden);
  const { groups, openProblem } = declared;
  let { tests } = declared;
  const api = namespaceOf(values);
  let loader = new Loader(api, visible.nodeModules);
  let runner = new Runner(tests, loader, openProblem);

  reduceGlobals(globalThis);
  replaceBuiltins(globalThis);
  installConsole(globalThis, () => runner.console());

  const added = [
    globalTimers,
    ...(visible.prepareRealm?.(globalThis) ?? []),
    ...(visible.nodeModules?.values() ?? []),
  ];
  // Every module gets `pow` and `api`. Unless frozen, they could carry state between tests.
  freezeRealm(globalThis, [...Object.values(sim), AssertionFailed, Untraced, pow, api, ...added]);

  const guest: GuestApi = Object.freeze({
    define: (id: string, factory: unknown, imports: string, origin?: string) => {
      loader.define(
        id,
        factory as Factory | null,
        JSON.parse(imports) as Record<string, string>,
        origin === undefined ? undefined : (JSON.parse(origin) as Origin),
      );
    },
    start: (json: string, observer?: RunObserver) => {
      runner.start(JSON.parse(json) as StartOptions, observer);
    },
    pump: () => {
      const events = runner.pump();
      return events === undefined ? "" : JSON.stringify(events);
    },
    rejected: (reason: unknown) => {
      runner.rejected(reason);
    },
    reset: () => {
      loader = new Loader(api, visible.nodeModules);
      runner = new Runner(tests, loader, openProblem);
    },
    showHiddenTests: () => {
      tests = tests.map((test) => ({ ...test, hidden: false }));
      guest.reset();
      return guest;
    },
    describe: () =>
      JSON.stringify({
        groups,
        openProblem: openProblem && { id: openProblem.id, title: openProblem.title },
        api: [...Object.keys(api), ...(visible.nodeModules?.keys() ?? [])],
        sites: Object.fromEntries(tests.map(({ id, body }) => [id, siteOf(body)])),
        tests: tests.map(({ id, group, title, hidden: isHidden }) => ({
          id,
          group,
          title,
          hidden: isHidden,
        })),
      }),
  });
  return guest;
}
