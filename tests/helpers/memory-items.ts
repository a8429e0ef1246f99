import { Listeners } from "@/lib/browser/store";
import { type ItemsState, noItems, type WorkItems } from "@/lib/contract/work-items";

/** Items that all their users see at once. @param given the state to start with */
export function memoryItems(given: Partial<ItemsState> = {}): WorkItems {
  const listeners = new Listeners();
  let state = { ...noItems, isLoaded: true, ...given };
  return {
    state: () => state,
    subscribe: listeners.subscribe,
    set(changes) {
      const texts = { ...state.texts };
      for (const [key, text] of Object.entries(changes)) {
        if (text === null) delete texts[key];
        else texts[key] = text;
      }
      state = { ...state, texts };
      listeners.notify();
    },
    claim() {},
  };
}
