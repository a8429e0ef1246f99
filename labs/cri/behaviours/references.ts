import { outcome } from "./refusal";
import type { Builder, Context } from "./student";

const digest = `sha256:${"0123456789abcdef".repeat(4)}`;

/** Inputs with what became of each, so that a failure shows the line that differs. */
function table(inputs: readonly string[], read: (input: string) => unknown) {
  return Object.fromEntries(inputs.map((input) => [input, read(input)]));
}

export function referenceTests(lab: Builder): void {
  lab.test(
    "reference.parts",
    { en: "A reference has up to four parts", zh: "镜像引用最多有四个部分" },
    (t) => {
      t.expect(t.student.reference.parseReference(`quay.io/team/web:1.2@${digest}`), {
        en: "parseReference should split a full reference into its domain, path, tag and digest",
        zh: "parseReference 应把完整的引用拆成域名、路径、标签和摘要",
      }).toEqual({ domain: "quay.io", path: "team/web", tag: "1.2", digest });
      t.expect(t.student.reference.parseReference("web"), {
        en: 'parseReference("web") should return "" for each missing part',
        zh: 'parseReference("web") 的结果中，缺少的部分应为 ""',
      }).toEqual({ domain: "", path: "web", tag: "", digest: "" });
    },
  );

  lab.test(
    "reference.port",
    {
      en: "A colon before the last slash belongs to a port",
      zh: "最后一个斜杠之前的冒号属于端口",
    },
    (t) => {
      const parts = (input: string) => {
        const { domain, path, tag } = t.student.reference.parseReference(input);
        return { domain, path, tag };
      };
      t.expect(table(["localhost:5000/web", "localhost:5000/web:1", "web.example:5000"], parts), {
        en: "A colon before the last slash starts a port, and any other colon starts a tag. Without a slash there is no domain, so in localhost:5000 the 5000 is a tag",
        zh: "最后一个斜杠之前的冒号是端口的开头，其他冒号是标签的开头。没有斜杠就没有域名，所以 localhost:5000 中的 5000 是标签",
      }).toEqual({
        "localhost:5000/web": { domain: "localhost:5000", path: "web", tag: "" },
        "localhost:5000/web:1": { domain: "localhost:5000", path: "web", tag: "1" },
        "web.example:5000": { domain: "", path: "web.example", tag: "5000" },
      });
    },
  );

  lab.test(
    "reference.not-a-host",
    {
      en: "A first component that cannot be a host belongs to the path",
      zh: "第一段不可能是主机名时，它属于路径",
    },
    (t) => {
      const { domain, path } = t.student.reference.parseReference("my_team/web");
      t.expect(
        { domain, path },
        {
          en: 'In the name "my_team/web", the component "my_team" should be part of the path, because a host name cannot contain an underscore (see domainPattern)',
          zh: "my_team/web 中的 my_team 应属于路径，因为主机名不能含有下划线（参见 domainPattern）",
        },
      ).toEqual({ domain: "", path: "my_team/web" });
    },
  );

  lab.test(
    "reference.refuses",
    { en: "Malformed references are rejected", zh: "格式不对的引用会被拒绝" },
    async (t) => {
      const wrong = [
        "",
        "team//web",
        "team/Web",
        "web:",
        "web:-1",
        "web@sha256:12ab",
        `quay.io/${"a".repeat(256)}`,
      ];
      const ends: Record<string, string> = {};
      for (const input of wrong)
        ends[input.slice(0, 20)] = await outcome(() => t.student.reference.parseReference(input));
      t.expect(ends, {
        en: "parseReference should reject each of these inputs with INVALID_ARGUMENT. Note that an empty tag is invalid, and that a path has at most 255 characters",
        zh: "parseReference 应以 INVALID_ARGUMENT 拒绝下列每个输入。注意标签不能为空，路径最长 255 个字符",
      }).toEqual(
        Object.fromEntries(wrong.map((input) => [input.slice(0, 20), "INVALID_ARGUMENT"])),
      );
    },
  );

  const full = (t: Context) => (input: string) => {
    const { domain, path } = t.student.reference.normalizeReference(input);
    return `${domain} ${path}`;
  };

  lab.test(
    "reference.hub",
    {
      en: "Without a registry, an image comes from Docker Hub",
      zh: "没有写仓库地址的镜像来自 Docker Hub",
    },
    (t) => {
      t.expect(
        table(
          ["nginx", "grafana/loki", "docker.io/nginx", "index.docker.io/grafana/loki"],
          full(t),
        ),
        {
          en: "normalizeReference should use the domain docker.io for these names, and add library/ only to a name with a single component",
          zh: "对这些名称，normalizeReference 应使用域名 docker.io，且只给仅有一段的名称加上 library/",
        },
      ).toEqual({
        nginx: "docker.io library/nginx",
        "grafana/loki": "docker.io grafana/loki",
        "docker.io/nginx": "docker.io library/nginx",
        "index.docker.io/grafana/loki": "docker.io grafana/loki",
      });
    },
  );

  lab.test(
    "reference.registry",
    {
      en: "The first component is a registry only if it looks like a host",
      zh: "第一段看起来像主机名时，才是仓库地址",
    },
    (t) => {
      t.expect(
        table(["quay.io/web", "registry:5000/web", "localhost/web", "registry/web"], full(t)),
        {
          en: "normalizeReference should treat the first component as a registry only if it has a dot or a colon, or is localhost. Otherwise it is a Docker Hub user name",
          zh: "只有第一段含有点或冒号，或者就是 localhost 时，normalizeReference 才应把它当作仓库地址，否则它是 Docker Hub 的用户名",
        },
      ).toEqual({
        "quay.io/web": "quay.io web",
        "registry:5000/web": "registry:5000 web",
        "localhost/web": "localhost web",
        "registry/web": "docker.io registry/web",
      });
    },
  );

  lab.test(
    "reference.pull",
    { en: "A runtime pulls by a tag or by a digest", zh: "运行时按标签或摘要拉取" },
    (t) => {
      const { pullReference } = t.student.reference;
      const tags = table(
        ["nginx", "nginx:1.29", `nginx@${digest}`, `nginx:1.29@${digest}`],
        (input) => {
          const { tag, digest: by } = pullReference(input);
          return { tag, digest: by };
        },
      );
      t.expect(tags, {
        en: 'pullReference should drop the tag if there is a digest, and use "latest" only if there is neither',
        zh: "有摘要时，pullReference 应去掉标签；两者都没有时才补上 latest",
      }).toEqual({
        nginx: { tag: "latest", digest: "" },
        "nginx:1.29": { tag: "1.29", digest: "" },
        [`nginx@${digest}`]: { tag: "", digest },
        [`nginx:1.29@${digest}`]: { tag: "", digest },
      });
    },
  );

  lab.test(
    "reference.combinations",
    { en: "Every combination of parts is split correctly", zh: "各个部分任意组合，都能正确拆分" },
    (t) => {
      const none = { domain: "", tag: "", digest: "" };
      for (const [input, parts] of [
        [`web@${digest}`, { path: "web", digest }],
        [`localhost:5000/web@${digest}`, { domain: "localhost:5000", path: "web", digest }],
        ["team/web:RC_1", { domain: "team", path: "web", tag: "RC_1" }],
        ["[::1]:5000/a/b/web:1", { domain: "[::1]:5000", path: "a/b/web", tag: "1" }],
        ["localhost:5000/a/b", { domain: "localhost:5000", path: "a/b" }],
        ["a/b", { domain: "a", path: "b" }],
      ] as const) {
        t.expect(t.student.reference.parseReference(input), {
          en: `parseReference("${input}") returned the wrong parts`,
          zh: `parseReference("${input}") 拆分的结果不对`,
        }).toEqual({ ...none, ...parts });
      }
    },
  );

  lab.test(
    "reference.limits",
    {
      en: "A path may have 255 characters, and no part may be empty",
      zh: "路径最长可以有 255 个字符，任何部分都不能为空",
    },
    async (t) => {
      const { parseReference } = t.student.reference;
      t.expect(await outcome(() => parseReference(`quay.io/${"a".repeat(255)}:1`)), {
        en: "parseReference should accept a path of exactly 255 characters. The domain and the tag do not count",
        zh: "路径恰好有 255 个字符时，parseReference 应当接受。域名和标签不计入长度",
      }).toBe("no error");
      for (const input of [
        "web@",
        `@${digest}`,
        "/web",
        "quay.io/",
        ":1",
        "web:1:2",
        `web:@${digest}`,
        `web@${digest}@${digest}`,
      ]) {
        t.expect(await outcome(() => parseReference(input)), {
          en: `parseReference("${input}") should throw INVALID_ARGUMENT`,
          zh: `parseReference("${input}") 应抛出 INVALID_ARGUMENT`,
        }).toBe("INVALID_ARGUMENT");
      }
    },
  );

  lab.test(
    "reference.normalize",
    {
      en: "Normalizing fills in the registry and changes nothing else",
      zh: "补全名称时只补仓库地址，其余部分不变",
    },
    (t) => {
      const { normalizeReference, formatReference } = t.student.reference;
      for (const [input, expected] of [
        ["index.docker.io/nginx", "docker.io/library/nginx"],
        ["library/nginx", "docker.io/library/nginx"],
        ["my.app:1.29", "docker.io/library/my.app:1.29"],
        ["localhost", "docker.io/library/localhost"],
        ["localhost2/web", "docker.io/localhost2/web"],
        ["team/web:1.2", "docker.io/team/web:1.2"],
        ["team/my.app/web", "docker.io/team/my.app/web"],
        ["myRegistry/web", "myRegistry/web"],
        ["mirror.docker.io/web", "mirror.docker.io/web"],
        ["index.docker.io.cn/web", "index.docker.io.cn/web"],
        [`nginx:1@${digest}`, `docker.io/library/nginx:1@${digest}`],
      ] as const) {
        t.expect(formatReference(normalizeReference(input)), {
          en: `normalizeReference("${input}") returned the wrong full name`,
          zh: `normalizeReference("${input}") 补全的名称不对`,
        }).toBe(expected);
      }
    },
  );

  lab.test(
    "reference.id",
    {
      en: "An image id or a malformed name cannot be normalized",
      zh: "镜像 id 和格式错误的名称不能补全",
    },
    async (t) => {
      const id = digest.slice("sha256:".length);
      for (const [input, expected] of [
        [id, "INVALID_ARGUMENT"],
        [id.slice(1), "no error"],
        [`${id}0`, "no error"],
        [`team/${id}`, "no error"],
        ["Web", "INVALID_ARGUMENT"],
        ["web:", "INVALID_ARGUMENT"],
        ["/web", "INVALID_ARGUMENT"],
      ] as const) {
        t.expect(await outcome(() => t.student.reference.normalizeReference(input)), {
          en: `normalizeReference("${input}") should throw only if the name is malformed, or is exactly 64 hex digits`,
          zh: `只有名称格式错误，或恰好是 64 位十六进制数字时，normalizeReference("${input}") 才应报错`,
        }).toBe(expected);
      }
    },
  );
}
