import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { metaNamespaceKeyFunc, type ListerWatcher, type Pod } from "@reconcile/api";
import { finiteWatch } from "@/labs/world/testing/fakes";

const pod = (name: string, resourceVersion: string): Pod => ({
  metadata: { name, resourceVersion },
});

it.each(["en", "zh"])(
  "the watch loop in %s.mdx works with the lab's ListerWatcher",
  async (language) => {
    const lesson = new URL(`../../content/client-go/informer/${language}.mdx`, import.meta.url);
    const [loop] = /^const list = await server\.list[^`]*/m.exec(readFileSync(lesson, "utf8"))!;
    const server: ListerWatcher<Pod> = {
      list: async () => ({ metadata: { resourceVersion: "1" }, items: [pod("db", "1")] }),
      async watch({ resourceVersion }) {
        // The loop never ends by itself.
        if (resourceVersion !== "1") throw new Error(`resumed from ${resourceVersion}`);
        return finiteWatch([
          { type: "ADDED", object: pod("web", "2") },
          { type: "DELETED", object: pod("db", "3") },
        ]);
      },
    };
    const store = new Map<string, Pod>();
    const run = new Function("server", "store", "keyOf", `return (async () => { ${loop} })()`);
    await expect(run(server, store, metaNamespaceKeyFunc)).rejects.toThrow("resumed from 3");
    expect([...store.keys()]).toEqual(["web"]);
  },
);
