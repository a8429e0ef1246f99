import { localKeys } from "../unload-buffer";

/** Removes each key with the prefix once `store` has resolved to true for it. */
export async function moveKeys(
  prefix: string,
  store: (name: string, value: unknown) => Promise<boolean>,
): Promise<void> {
  for (const key of localKeys(prefix)) {
    try {
      const text = localStorage.getItem(key) ?? "";
      const isStored = await store(key.slice(prefix.length), JSON.parse(text));
      if (isStored && localStorage.getItem(key) === text) localStorage.removeItem(key);
    } catch {
      // The value is damaged, or the database is full. It stays where it is.
    }
  }
}
