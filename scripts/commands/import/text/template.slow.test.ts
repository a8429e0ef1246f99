import { describe, expect, it } from "vitest";
import { checkPlan } from "../check";
import { notesWith, picture, titlesIn, unconvertedIn, type Files } from "../testing";

const secret = "# Exam\n\nThe answer is heliotrope.";

describe("includes and variables", () => {
  const code = "one\n# ANCHOR: b\n# #region b\ntwo\n# #endregion b\n# ANCHOR_END: b\n";

  it.each<[string, Files, [string, string][]]>([
    [
      "src/a.md",
      {
        "book.toml": "",
        "src/SUMMARY.md": "- [a](a.md)",
        "src/x.sh": "one\n# ANCHOR: b\ntwo\n# ANCHOR_END: b",
        "src/p.md": "{{#include x.sh:1}}",
      },
      [
        ["- x\n  ```\n  {{#include x.sh::2}}\n  ```", "- x\n  ```\n  one\n  # ANCHOR: b\n  ```"],
        [
          "{{#include x.sh:b}} {{#include p.md}} `\\{{#include x.sh}}`",
          "two one `{{#include x.sh}}`",
        ],
      ],
    ],
    [
      "a.md",
      {
        "book.json": '{ "variables": { "tool": "kubectl" } }',
        "SUMMARY.md": "- [a](a.md)",
        ".gitbook/includes/p.md": "---\ntitle: p\n---\nPart.",
      },
      [
        [
          '`{{ book.tool }} {{ .Values.x }}` {% include ".gitbook/includes/p.md" %}',
          "`kubectl {{ .Values.x }}` Part.",
        ],
      ],
    ],
    [
      "docs/a.md",
      {
        "mkdocs.yml": "plugins: [macros]\nextra: { version: 1.30 }",
        "x.sh": code,
        "y.sh": "a\n# --8<-- [start:s]\nb\n# --8<-- [end:s]\nc",
      },
      [['```\n--8<-- "x.sh:1:1"\n--8<-- "y.sh:s"\nv{{ version }}\n```', "```\none\nb\nv1.30\n```"]],
    ],
    [
      "docs/a.mdx",
      {
        "docusaurus.config.js": "",
        "docs/_p.mdx": "Hello, {props.name}.",
        "code/k8s/x.yaml": "kind: Pod\n",
        "static/img/a.svg": picture,
      },
      [
        [
          'import P from "./_p.mdx";\nimport X from "!!raw-loader!@site/code/k8s/x.yaml";\n\n<P name="Ada" />',
          'import P from "../../_imported/site/notes/docs/_p.mdx";\n\n<P name="Ada" />',
        ],
        [
          '<CodeBlock title="x">{X}</CodeBlock>\n\n<FileBlock file="k8s/x.yaml" />',
          '```yaml title="x"\nkind: Pod\n```\n\n```yaml\nkind: Pod\n```',
        ],
        [
          '<img src={require("@site/static/img/a.svg").default} /> [a](/docs/a)',
          '<img src="a.svg" /> [a](lesson:a)',
        ],
      ],
    ],
    [
      "a.md",
      {
        ".vitepress/config.js": "export default { plugins: [enhance({ sub: true })] };",
        "x.sh": code,
        "_p.md": "Part.",
        "public/a.svg": picture,
      },
      [
        [
          "<!--@include: ./_p.md-->\n\n<<< @/x.sh#b{1} [run]\n\n@[code{1-1} bash](./x.sh)",
          'Part.\n\n```sh title="run"\ntwo\n```\n\n```bash\none\n```',
        ],
        ["C~old~ `C~old~`", "C<sub>old</sub> `C~old~`"],
        [`<img :src="$withBase('/a.svg')">`, '<img src="a.svg">'],
      ],
    ],
    [
      "content/a.md",
      {
        "config.toml": '[params]\ntool = "kubectl"\nenabledModule = "base"',
        "content/x.yaml": "kind: Pod",
        "layouts/shortcodes/run.html": "{{ .Site.Params.tool }} {{ .Get 0 }}",
        "content/t/b/index.md": "Text.",
      },
      [
        [
          '```\n{{% param tool %}} {{< run "get" >}} {{</* x */>}}\n```',
          "```\nkubectl kubectl get {{< x >}}\n```",
        ],
        ['{{< readfile file="/content/x.yaml" code="true" >}}', "\n```yaml\nkind: Pod\n```\n"],
        [
          '[b]({{< ref "b" >}}) {{% onlyWhen x %}}A{{% /onlyWhen %}}{{% onlyWhenNot x %}}B{{% /onlyWhenNot %}}',
          "[b](lesson:b) B",
        ],
      ],
    ],
    [
      "_talks/a.md",
      {
        "_config.yml": "tool: kubectl\nbaseurl: /s\ncollections:\n  talks: { output: true }",
        "_includes/p.html": "Hello, {{ include.name }}.",
        "_talks/b.md": "Text.",
        "_posts/2020-01-02-c.md": "Text.",
        "img/a.svg": picture,
        "_talks/files/x.c": "int x;",
      },
      [
        [
          "- a\n    - b\n{%- comment %}\nShow one.\n{% endcomment %}\n    - c",
          "- a\n    - b\n    - c",
        ],
        [
          '`{{ site.tool }}` {% include p.html name="Ada" %} `{% raw %}{{ site.tool }}{% endraw %}`',
          "`kubectl` Hello, Ada. `{{ site.tool }}`",
        ],
        [
          "[b](/s/talks/b/) [c]({% post_url 2020-01-02-c %}) [c](/2020/01/02/c.html)",
          "[b](lesson:b) [c](lesson:c) [c](lesson:c)",
        ],
        [
          `![x]({{site.url}}{{ site.baseurl }}/img/a.svg) <img src="{{ 'img/a.svg' | relative_url }}">`,
          '![x](a.svg) <img src="a.svg">',
        ],
        ["[x](/talks/files/x.c)", "[x](x.c)"],
        ["<div>\n<b>A</b>\n{: .x }\n</div>", "<div>\n<b>A</b>\n{: .x }\n</div>"],
        ["{% if site.answers %}Two.{% else %}Later.{% endif %}", "Later."],
      ],
    ],
    [
      "a.md",
      {
        ".obsidian/app.json": "",
        "x/b.md": "## One\n\nFirst. <!-- x\n\n## Two\n\ny -->\n\n## Three\n\nThird. ^id-1",
      },
      [["> ![[b#One]]\n\n![[b#^id-1]]", "> ## One\n> \n> First. \n\nThird. "]],
    ],
  ])("are expanded in %s (%#)", async (file, files, cases) => {
    const { run, body } = notesWith({
      ...files,
      [file]: ["# a", ...cases.map(([written]) => written), "End."].join("\n\n"),
    });
    const imported = await run(".", { check: checkPlan });
    expect(body("a")).toBe(["# a", ...cases.map(([, expanded]) => expanded), "End."].join("\n\n"));
    const unexpanded = imported.unconverted.filter(({ kind }) => kind !== "left-out");
    expect([unexpanded, imported.issues]).toEqual([[], []]);
  });

  it("take nothing from a private file or from outside, and end", async () => {
    const names = ["../.env", "key.txt", "draft.md", "../../../far.txt", "gone.txt", "loop.md"];
    const { run, everything } = notesWith({
      "book.toml": "",
      "src/SUMMARY.md": "- [a](a.md)",
      ".gitignore": "key.txt",
      ".env": secret,
      "src/key.txt": secret,
      "../../far.txt": secret,
      "src/draft.md": `---\ndraft: true\n---\n${secret}`,
      "src/loop.md": "{{#include loop.md}}",
      "src/closes.md": `--> ${secret}`,
      "src/a.md": [
        "Text.",
        ...names.map((name) => `{{#include ${name}}}`),
        "<!-- {{#include closes.md}} -->",
      ].join("\n"),
    });
    expect(unconvertedIn(await run())).toEqual([
      "2 file-private",
      "3 file-private",
      "4 file-private",
      "5 file-outside",
      "6 file-missing",
      "7 template",
    ]);
    expect(everything()).not.toContain("heliotrope");
  });

  it.each<[string, Files]>([
    [
      "Jekyll's data",
      { "_config.yml": "", "_data/key.yml": "x: heliotrope", "a.md": "A {{ site.data.key.x }}" },
    ],
    [
      "Hugo's parameters",
      {
        "hugo.yaml": "",
        "config/production/params.yaml": "x: heliotrope",
        "content/a.md": "A {{< param x >}}",
      },
    ],
    [
      "Hugo's shortcode",
      {
        "hugo.yaml": "",
        "layouts/shortcodes/key.html": "heliotrope",
        "content/a.md": "A {{< key >}}",
      },
    ],
    [
      "MkDocs' inherited settings",
      {
        "mkdocs.yml": "INHERIT: ../../far.yml\nplugins: [macros]",
        "../../far.yml": "extra: { x: heliotrope }",
        "docs/a.md": "A {{ x }} {{ config.extra.x }}",
      },
    ],
    [
      "GitBook's variables",
      {
        ".gitbook.yaml": "",
        ".gitbook/vars.yaml": "x: heliotrope",
        "a.md": "A {{ space.vars.x }}",
      },
    ],
    [
      "a note that Obsidian does not publish",
      {
        ".obsidian/publish.json": '{ "excluded": ["x"] }',
        "x/b.md": secret,
        "a.md": "A\n\n![[b]]",
      },
    ],
  ])("take nothing private from %s", async (_source, files) => {
    const { run, everything } = notesWith({
      ".gitignore": "key.*\nproduction/\nvars.yaml",
      ...files,
    });
    expect(titlesIn(await run())).toEqual(["Notes: A"]);
    expect(everything()).not.toContain("heliotrope");
  });

  it("take no other ignored file when the user names an ignored folder", async () => {
    const { run, body } = notesWith({
      "book.toml": "",
      ".gitignore": "*.txt\nweek*",
      "key.txt": secret,
      "src/week1/week1.txt": "Own.",
      "src/week1/a.md": "{{#include week1.txt}}\n{{#include ../../key.txt}}",
    });
    expect(unconvertedIn(await run("src/week1"))).toEqual(["2 file-private"]);
    expect(body("a")).toBe("Own.");
  });

  it("are reported where they stay in code", async () => {
    const { run } = notesWith({
      "hugo.toml": "",
      "content/a.md": "```\n{{% param x %}}\n{{< own >}}\n```\n\n{{% beta %}}A{{% /beta %}}",
    });
    const imported = await run(".", { check: checkPlan });
    expect(unconvertedIn(imported)).toEqual(["2 template", "3 template"]);
    expect(imported.issues).toMatchObject([{ line: 6, level: "warning" }]);
  });

  it("keep or report the video that the front matter names", async () => {
    const { run, body } = notesWith({
      "_config.yml": "",
      "_layouts/talk.html": '<iframe src="https://example.org/embed/{{ page.video.id }}"></iframe>',
      "a.md": "---\nvideo: https://example.org/a\n---\nText.",
      "b.md": "---\nlayout: talk\nvideo: { id: abcdefg }\n---\nText.",
      "c.md": "---\ntitle: c\nvideo: abcdefg\n---\nText.",
    });
    expect(unconvertedIn(await run())).toEqual(["3 field"]);
    expect([body("a"), body("b")]).toEqual([
      "Text.\n\n- [Video](<https://example.org/a>)",
      "<https://example.org/embed/abcdefg>\n\nText.",
    ]);
  });
});

describe("commands", () => {
  const commands = [
    String.raw`kubectl get pods -o go-template='{{range .items}}{{.kind}}{{"\n"}}{{end}}'`,
    `echo '{{ .Values.tag | default "latest" }} {{ .Values.a | default .Chart.Name }}'`,
    `ansible all -a "echo {{ port | default('80') }} {{- ' ' -}}"`,
    "for %%i in (*.yaml) do kubectl apply -f %%i",
    "echo '<!-- generated -->'",
  ];
  const fenced = ["~~~sh", ...commands, "~~~"].join("\n");
  const inline = commands.map((command) => `Run \`${command}\`.`);
  const indented = commands.map((command) => `    ${command}`);
  const page = ["# a", fenced, ...inline, ...indented].join("\n\n");

  it.each<[string, Files]>([
    ["GitBook", { ".gitbook.yaml": "", "a.md": page }],
    ["Jekyll", { "_config.yml": "", "a.md": page }],
    ["MkDocs", { "mkdocs.yml": "plugins: [macros]", "docs/a.md": page }],
  ])("stay as written in %s", async (_tool, files) => {
    const { run, body } = notesWith(files);
    await run();
    expect(body("a")).toBe(page);
  });

  it("stay as written in a section that Obsidian embeds", async () => {
    const section = `## One\n\n${fenced}`;
    const { run, body } = notesWith({
      ".obsidian/app.json": "",
      "a.md": "A\n\n![[b#One]]",
      "b.md": section,
    });
    await run();
    expect(body("a")).toContain(section);
  });

  it("stay and are reported if a tag in them would lose text", async () => {
    const code =
      '~~~\ncurl {{ site.url }}/a\ncurl {{ "a" | absolute_url }}\n{% set a = "b" %}\n~~~';
    const { run, body } = notesWith({ "_config.yml": "", "a.md": code });
    expect(unconvertedIn(await run())).toEqual(["2 template", "3 template", "4 template"]);
    expect(body("a")).toBe(code);
  });
});
