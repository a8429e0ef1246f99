import { constants, runInNewContext } from "node:vm";
import type { GuestApi, GuestDescription } from "../harness/protocol";

/** A bundle has no student code, so V8 may evaluate it. QuickJS would take many times as long. */
export function describeBundle(bundle: string): GuestDescription {
  const guest = runInNewContext(bundle, constants.DONT_CONTEXTIFY, {
    filename: "harness.js",
    // Node would print the failing line, which is most of the minified bundle.
    displayErrors: false,
  }) as GuestApi;
  return JSON.parse(guest.describe()) as GuestDescription;
}
