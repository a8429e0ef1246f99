import { expect, it } from "vitest";
import { findUncalledMethods, readMembers } from "./uncalled-methods";

const api = readMembers("interface Queue { len(): number; done(): boolean }");
const starter = readMembers(`export class Counts {
    readonly done = false;
    get isEmpty(): boolean { return true; }
    matchesAllAffinityTerms(pod: Pod): boolean { return true; }
    async exists(): Promise<boolean> { return true; }
    reset(): void {}
  }`);
const find = (text: string) => findUncalledMethods(text, [starter, api]);

it.each(["`counts.matchesAllAffinityTerms`", "`state.counts?.exists`", "`queue.len`"])(
  "finds %s, which reads like a value but must be called",
  (code) => expect(find(`If ${code} is set, stop.`)).toEqual([code]),
);

it.each([
  "`counts.matchesAllAffinityTerms(pod)`",
  "`counts.isEmpty`",
  "`counts.done`",
  "`counts.reset`",
  "`Counts.exists`",
  "`counts.ts`",
])("accepts %s", (code) => expect(find(code)).toEqual([]));
