// The cluster bundle's npm packages get these in place of globals that a sandbox lacks or refuses.
import { base64Of } from "@/cluster/basics/serializer/base64";

/** For `Date.now`. The diff package reads it for a timeout that we don't set. */
export const stoppedClock = (): number => 0;

export const btoa = (bytes: string): string =>
  base64Of(Array.from(bytes, (one) => one.charCodeAt(0)));
