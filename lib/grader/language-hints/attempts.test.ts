import path from "node:path";
import { expect, it } from "vitest";
import { readManifest, root } from "@/scripts/shared/built-labs";
import { compile } from "../compile";
import { readText } from "../../files";
import { attempts } from "./testing/attempts";

/** The lab's own test answers the first. The second is valid, and usually meant as it is written. */
const unrecognized = [/const name in plan\.delete/, /, typeLabel: sandboxType/];

it("has advice for the first attempts at the first labs", () => {
  const silent = attempts.filter(({ lab, file, replaces, code }) => {
    const reference = readText(path.join(root, "labs", lab, "solution", file)) ?? "";
    expect(reference).toMatch(replaces);
    const alone = { ...readManifest(lab)!, files: [{ path: file }] };
    return compile({ [file]: reference.replace(replaces, () => code) }, alone).habits.length === 0;
  });
  expect(silent.map(({ code }) => code)).toEqual(
    unrecognized.map((one) => expect.stringMatching(one)),
  );
});
