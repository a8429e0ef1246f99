import { expect, it } from "vitest";
import { addAliases, findAliased, readPathAliases, toCompilerPaths } from "./path-aliases";

const withPaths = (paths: object, baseUrl?: string) => ({
  "tsconfig.json": JSON.stringify({ compilerOptions: { paths, baseUrl } }),
});

const readFiles = (configuration: Record<string, string>, paths: string) =>
  addAliases(
    paths.split(" ").map((path) => ({ path })),
    readPathAliases((name) => configuration[name]),
  );

it.each([
  [withPaths({ "@/*": ["./src/*"] }), "src/a.ts a.ts", "@/a", "src/a.ts"],
  [withPaths({ "@/*": ["./src/*"] }), "lib/a.ts", "@/lib/a.js", "lib/a.ts"],
  [withPaths({ "~/*": ["solution/*"] }), "lib/index.ts", "~/lib", "lib/index.ts"],
  [withPaths({ "#lib/*": ["lib/*"] }, "src"), "a.ts lib/a.js", "#lib/a", "lib/a.js"],
  [withPaths({ "#lib/*": ["lib/*"] }, "src"), "b.ts lib/a.ts", "#lib/b", undefined],
  [
    withPaths({ utils: ["./src/utils/index.ts"] }),
    "index.ts utils/index.ts",
    "utils",
    "utils/index.ts",
  ],
  [withPaths({ "@/*": ["../../*"] }), "a.ts", "@/a", undefined],
  [{ "tsconfig.json": "{" }, "a.ts", "@/a", undefined],
  [
    {
      "solution/tsconfig.json": '{ "extends": "./base", /* "paths" */ }',
      "solution/base.json": '{ "compilerOptions": { "paths": { "@/*": ["./*"], // all\n } } }',
    },
    "a.ts",
    "@/a",
    "a.ts",
  ],
])("with %j and the files %s, %s is %s", (configuration, paths, specifier, expected) => {
  const files = readFiles(configuration, paths);
  expect(findAliased(files, specifier)?.path).toBe(expected);
  expect(toCompilerPaths(files)[specifier]).toEqual(expected && [`./${expected}`]);
});
