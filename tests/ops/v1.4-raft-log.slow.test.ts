/** Release 1.4 left etcd's flow control to the student, and today's starter gives it. */
import { spawnSync } from "node:child_process";
import path from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { splitHints } from "@/lib/content/read/lab-texts";
import type { SourceFiles } from "@/lib/contract/report";
import { listPassingStages } from "@/lib/contract/report-stages";
import { listOutdatedFiles } from "@/lib/contract/stage-code";
import { editedFiles, starterChanges } from "@/lib/contract/starter-changes";
import { readText } from "@/lib/files";
import { TrustedGrader } from "@/lib/grader/trusted/grader";
import { locales, type Locale } from "@/lib/i18n/locales";
import { currentHashes, starterHashes } from "@/lib/site/starter-hashes";
import { lacksHistory } from "@/scripts/dev-tools/validate/counts";
import { root } from "@/scripts/shared/built-labs";
import { centralLabs } from "@/tests/first-track/track";

const { manifest, sources, written, passed } = centralLabs.find(({ id }) => id === "raft-log")!;
const hashes = { starterHashes: starterHashes(manifest), currentHashes: currentHashes(manifest) };
const editable = manifest.files.flatMap((file) => (file.readonly ? [] : file.path));
const readonly = new Set(manifest.files.flatMap((file) => (file.readonly ? file.path : [])));

const grader = new TrustedGrader(manifest, path.join(root, "build"));
afterAll(() => grader.close());

async function listPassing(files: SourceFiles): Promise<string[]> {
  const report = await grader.grade({ ...manifest.starter, ...files }, { seed: 1 });
  return listPassingStages(report!);
}

function readReleased(file: string): string {
  const name = `806aa8428:labs/raft-log/starter/${file}`;
  return spawnSync("git", ["show", name], { cwd: root, encoding: "utf8" }).stdout;
}

/** The blocks of code in a stage's last hint. */
function readHintCode(locale: Locale, stage: number): string[] {
  const text = readText(path.join(sources.folder, "hints", `${locale}.mdx`))!;
  const isOfStage = new RegExp(`^\\D+ ${stage}[:：]`);
  const { body } = splitHints(text).findLast(({ title }) => isOfStage.test(title))!;
  return [...body.matchAll(/```ts\n([^]*?)```/g)].map((match) => match[1]!);
}

const stub = (name: string): string => `throw new Error("not written yet: ${name}");`;

const starter = Object.fromEntries(editable.map((file) => [file, readReleased(file)]));
const hasHistory = Object.values(starter).every(Boolean);

it("passes no stage with the untouched starter, although it gives some", async () => {
  expect(await listPassing({})).toEqual([]);
});

describe.skipIf(!hasHistory)(
  `a draft of 1.4${hasHistory ? "" : `: skipped, ${lacksHistory}`}`,
  () => {
    // Its owner has written the stages that are still on the track, and none of the flow control.
    const [maybeUpdate = ""] = readHintCode("en", 5);
    const [propose = ""] = readHintCode("en", 8);
    const draft = {
      ...Object.fromEntries(editable.map((file) => [file, written[file]!])),
      "progress.ts": starter["progress.ts"]!.replace(stub("Progress.maybeUpdate"), maybeUpdate),
      "leader.ts": starter["leader.ts"]!.replace(stub("propose"), propose),
    };

    it("gets today's starter if it is untouched", () => {
      expect(editedFiles({ files: starter, starter }, hashes)).toEqual({});
    });

    it("keeps its stages, and is offered the given code at the first stage that needs it", async () => {
      const own = [
        "append",
        "acknowledge",
        "follow-commit",
        "follower",
        "match",
        "majority",
        "propose",
      ];
      expect(await listPassing(draft)).toEqual(own);

      const { earlier } = starterChanges(
        { files: draft, starter },
        manifest.starter,
        readonly,
        hashes,
      );
      expect(listOutdatedFiles(manifest, draft, earlier, "store")).toEqual([
        "progress.ts",
        "leader.ts",
      ]);
    });

    it.each(locales)("finishes the track with the code in the hints (%s)", async (locale) => {
      const [maybeDecrTo = ""] = readHintCode(locale, 7);
      const [broadcast = "", sendAppend = ""] = readHintCode(locale, 9);
      const [firstGap = "", secondGap = ""] = readHintCode(locale, 10);
      const [rejected = ""] = readHintCode(locale, 11);
      const [alive = ""] = readHintCode(locale, 12);

      const finished = {
        ...draft,
        "progress.ts": draft["progress.ts"].replace(stub("Progress.maybeDecrTo"), maybeDecrTo),
        "leader.ts": draft["leader.ts"]
          .replace(propose, propose + broadcast)
          .replace(stub("sendAppend"), sendAppend)
          .replace(/\/\/ Stage 10: .*/, firstGap)
          .replace(stub("handleAppendEntriesResponse"), secondGap)
          .replace(stub("rejected"), rejected)
          .replace(stub("alive"), alive),
      };

      expect(await listPassing(finished)).toEqual(passed);
    });
  },
);
