import { expect, it } from "vitest";
import { fingerprint } from "@/lib/contract/fingerprint";
import { chooseOwnCode, describeOthers, loadAccountVersions, type CodeVersion } from "./own-code";

const lab = {
  files: [{ path: "a.ts" }, { path: "b.ts" }, { path: "given.ts", readonly: true }],
  starterHashes: ["starter", "起始", "released\nstarter"].map(fingerprint),
};
const version = (
  source: CodeVersion["source"],
  at?: number,
  text: string = source,
): CodeVersion => ({
  source,
  at,
  files: { "a.ts": text, "b.ts": "起始", "given.ts": "given" },
});

it.each<[string, CodeVersion[], string[]]>([
  ["a pass over an older draft", [version("draft", 1), version("pass", 2)], ["pass", "draft"]],
  [
    "a pass over newer code",
    [version("draft", 3), version("submission", 2), version("pass", 1)],
    ["pass", "draft", "submission"],
  ],
  [
    "the newer submission",
    [version("draft", 1), version("submission", 2)],
    ["submission", "draft"],
  ],
  ["the newer draft", [version("submission", 1), version("draft", 2)], ["draft", "submission"]],
  ["a guest's passing run", [version("draft"), version("run")], ["run", "draft"]],
  [
    "a submission over a draft that was reset",
    [version("draft", 2, "starter"), version("submission", 1)],
    ["submission"],
  ],
  [
    "one of two equal versions",
    [version("draft", 2, "x\n"), version("pass", 1, "x\r\n")],
    ["pass"],
  ],
])("takes %s, and lists the versions that differ", (_, versions, expected) => {
  const code = chooseOwnCode(versions, lab)!;
  expect([code, ...code.others].map(({ source }) => source)).toEqual(expected);
  expect(Object.keys(code.files)).toEqual(["a.ts"]);
});

it("takes the version that the student asks for, or none", () => {
  const versions = [version("pass", 1), version("draft", 2)];
  expect(chooseOwnCode(versions, lab, "draft")?.files).toEqual({ "a.ts": "draft" });
  expect(chooseOwnCode(versions, lab, "submission")?.source).toBe("pass");
  expect(chooseOwnCode([version("draft", 1)], lab, "pass")).toBeUndefined();
});

it.each([
  ["of an earlier release", "released\r\nstarter"],
  ["that the instructor has changed since", "as in the draft"],
])("does not take a submitted starter %s for the student's code", async (_, text) => {
  const files = { "a.ts": "mine", "b.ts": text };
  const response = {
    draft: { files, starter: { "b.ts": "as in the draft" } },
    submissions: [{ id: "1", verdict: "passed" }],
    submission: { files },
  };
  const versions = await loadAccountVersions(async () => response as never, "sum");
  const code = chooseOwnCode(versions, lab)!;
  expect([code.source, code.files, code.others]).toEqual(["pass", { "a.ts": "mine" }, []]);
});

it("says whether another version is newer, and how to get it", () => {
  const versions = [version("draft", 3), version("pass", 2), version("submission", 1)];
  expect(describeOthers("sum", chooseOwnCode(versions, lab)!, "en")).toEqual([
    expect.stringMatching(/newer code in the draft .*get -- sum sum-draft --from draft/),
    expect.stringMatching(/different code in the latest submission .*--from submission/),
  ]);
});

it.each([
  ["failed", ["draft", 2]],
  ["passed", ["pass", undefined]],
])(
  "does not take the date of a re-grade that %s for that of new code",
  async (verdict, expected) => {
    const responses: Record<string, object> = {
      "/api/drafts/sum": { draft: { files: { "a.ts": "newer" }, savedAt: 2 } },
      "/api/submissions?lab=sum": {
        submissions: [
          { id: "copy", at: 3, verdict, isCopy: true },
          { id: "own", at: 1, verdict: "failed" },
        ],
      },
    };
    const older = { submission: { files: { "a.ts": "older" } } };
    const versions = await loadAccountVersions(
      async (route) => (responses[route] ?? older) as never,
      "sum",
    );

    const { source, at } = chooseOwnCode(versions, lab)!;
    expect([source, at]).toEqual(expected);
  },
);
