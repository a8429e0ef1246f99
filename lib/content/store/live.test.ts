import { expect, test } from "vitest";
import { memoryFiles } from "../files/files";
import { openLive } from "./live";
import { stampedProject } from "../testing/stamped";

const en = "content/basics/loop/en.mdx";

test("an edit is seen by the next who asks", async () => {
  const files = stampedProject();
  const store = openLive(memoryFiles(files));
  expect(await store.lesson("loop", "en")).toMatchObject({
    ok: true,
    value: { title: "The loop" },
  });
  files[en] = (files[en] ?? "").replace("title: The loop", "title: The circle");
  expect(await store.lesson("loop", "en")).toMatchObject({
    ok: true,
    value: { title: "The circle" },
  });
  expect((await store.course("en")).modules[0]?.lessons[0]?.title).toBe("The circle");
});

test("a text that cannot be shown says why, and the other language still shows, with the complaint", async () => {
  const files = stampedProject();
  files[en] = (files[en] ?? "").replace("func main", "```\n\n{ open");
  const store = openLive(memoryFiles(files));
  expect(await store.lesson("loop", "en")).toMatchObject({
    ok: false,
    issues: expect.arrayContaining([expect.objectContaining({ code: "mdx-syntax", file: en })]),
  });
  expect(await store.lesson("loop", "zh")).toMatchObject({
    ok: true,
    issues: expect.arrayContaining([expect.objectContaining({ code: "mdx-syntax", file: en })]),
  });
});

test("a planned lesson and an unknown one have no page", async () => {
  const store = openLive(memoryFiles(stampedProject()));
  expect(await store.lesson("later", "en")).toBeNull();
  expect(await store.lesson("never", "en")).toBeNull();
});

test("the course map shows planned lessons by their titles", async () => {
  const course = await openLive(memoryFiles(stampedProject())).course("zh");
  expect(course.modules[0]?.lessons.map(({ title, status }) => [title, status])).toEqual([
    ["循环", "ready"],
    ["以后", "planned"],
  ]);
});

test.each(["a {namespace} b", "<Video />", '<Callout kind="loud">a</Callout>'])(
  "%s is complained of, and does not break the page",
  async (text) => {
    const files = stampedProject();
    files[en] = (files[en] ?? "").replace("See [below]", () => `${text} [below]`);
    expect(await openLive(memoryFiles(files)).lesson("loop", "en")).toMatchObject({ ok: false });
  },
);

test("a page has its own warnings, and not those of another lesson or language", async () => {
  const store = openLive(
    memoryFiles({
      "content/course.yaml":
        "modules:\n  - { id: time, title: { en: Time, zh: 时间 }, lessons: [broken, sound] }",
      "content/card.jsx": 'export default () => { throw new Error("No list"); };',
      "content/time/broken/en.mdx": '# A\n\nimport Card from "../../card";\n\n<Card />',
      "content/time/broken/unused.txt": "",
      "content/time/sound/en.md": "# B\n\nText.",
      "content/time/sound/zh.md": "# 乙\n\n<script>a</script>",
    }),
  );
  const filesIn = (issues: readonly { file: string }[] = []) => issues.map(({ file }) => file);
  expect(filesIn((await store.lesson("broken", "en"))?.issues)).toEqual(
    expect.arrayContaining(["content/card.jsx", "content/time/broken/unused.txt"]),
  );
  expect((await store.lesson("sound", "en"))?.issues).toEqual([]);
  expect(filesIn((await store.lesson("sound", "zh"))?.issues)).toContain(
    "content/time/sound/zh.md",
  );
  expect((await store.proof?.("sound"))?.issues).toEqual([]);
});
