import { createHash } from "node:crypto";
import { is, parse, unexpected, type List } from "./tree";

/** The module has no names, so all numbers and offsets in this folder belong to the one build whose SHA-256 begins like this. */
const knownBuild = "d4c9375f2b1ca4dc";

export function checkBuild(code: Uint8Array): void {
  if (!createHash("sha256").update(code).digest("hex").startsWith(knownBuild))
    unexpected("it is not the build that known-build.ts describes");
}

/** Functions by their names in quickjs.c. */
export const functions = {
  JS_CallInternal: "$80",
  JS_DefinePropertyValue: "$136",
  JS_FreeValue: "$27",
  JS_FreeValueRT: "$28",
  JS_RunGC: "$198",
  add_property: "$146",
  find_own_property: "$87",
  js_free_rt: "$10",
  js_free_shape: "$41",
  js_malloc_rt: "$9",
  js_mallocz_rt: "$16",
  js_poll_interrupts: "$81",
  js_realloc_rt: "$14",
  js_string_eq: "$349",
  set_value: "$97",
  /** The allocator's helpers for a block's size and for giving it back. */
  blockSize: "$7",
  freeBlock: "$11",
} as const;

/** Addresses of our own tables. They lie at the far end of the engine's 1 MB of stack, of which a guest may use a quarter. */
export const tables = { freeLists: 1024, transitions: 4096 } as const;

export function find(module: List, name: string): List {
  return module.find((item) => is(item, "func", name)) ?? unexpected(`it has no function ${name}`);
}

/**
 * Puts a function of ours in the place of one of the engine's.
 * @param body its parameters, result, locals and code; `$original` in it is the function that it replaces
 */
export function intercept(module: List, name: string, body: string): void {
  const original = `$original.${name.slice(1)}`;
  find(module, name)[1] = original;
  module.push(parse(`(func ${name} ${body.replaceAll("$original", () => original)})`));
}
