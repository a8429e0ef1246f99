import { Listeners } from "@/lib/browser/store";
import type { SourceFiles } from "@/lib/contract/report";
import type { Drafts } from "@/lib/contract/work";
import { type ItemsState, noItems, type WorkItems } from "@/lib/contract/work-items";
import type { WorkspaceServices } from "@/lib/ui/workspace/types";

type StoringServices = Pick<WorkspaceServices, "drafts" | "items" | "runs" | "submissions">;

/** Replaces all services that store or send something, so that a copy leaves no trace. */
export function createCopyServices(files: SourceFiles): StoringServices {
  return {
    drafts: createDrafts(files),
    items: createItems(),
    runs: { load: async () => ({ evidence: [] }), keep: async () => {} },
    submissions: {
      latest: async () => [],
      submit: async () => ({ state: "refused", problem: "refused" }),
      watch: () => () => {},
    },
  };
}

function createDrafts(files: SourceFiles): Drafts {
  return {
    load: async () => files,
    save() {},
    starter: () => undefined,
    flush: async () => {},
    resolve: async () => {},
    history: async () => ({ copies: [], whole: true }),
    status: () => ({ state: "unsaved" }),
    subscribe: () => () => {},
  };
}

/** These hold the scratch test for as long as the page is open. */
function createItems(): WorkItems {
  const listeners = new Listeners();
  let state: ItemsState = { ...noItems, isLoaded: true };
  return {
    state: () => state,
    subscribe: (listener) => listeners.subscribe(listener),
    set(changes) {
      const entries = Object.entries({ ...state.texts, ...changes });
      const kept = entries.filter((entry): entry is [string, string] => entry[1] !== null);
      state = { ...state, texts: Object.fromEntries(kept) };
      listeners.notify();
    },
    claim() {},
  };
}
