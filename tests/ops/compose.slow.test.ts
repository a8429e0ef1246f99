import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import * as fc from "fast-check";
import { afterAll, describe, expect, it } from "vitest";
import { scaffoldCourse } from "@/scripts/shared/templates/course";
import { decodeUtf8 } from "@/lib/contract/utf8";
import { parseEnvFile } from "@/scripts/shared/settings/env-file";
import { root } from "@/scripts/launcher/root.mjs";

/** `config` needs no engine. */
const compose = [["docker-compose"], ["docker", "compose"]].find(([command = "", ...args]) =>
  /Docker Compose/.test(String(spawnSync(command, [...args, "version"]).stdout)),
);
const skipped = compose
  ? ""
  : ": skipped, Compose is not installed here (conda-forge: docker-compose)";

const folder = mkdtempSync(path.join(tmpdir(), "reconcile-compose-"));
afterAll(() => rmSync(folder, { recursive: true }));

interface Service {
  readonly build: { readonly args?: Record<string, string> };
  readonly environment: Record<string, string>;
  readonly ports: unknown[];
}

interface Project {
  readonly name: string;
  readonly services: Record<string, Service>;
}

function project(cwd = folder, shell: Record<string, string> = {}): Project {
  const [command = "", ...args] = compose ?? [];
  // The shell's variables would take precedence over `.env`.
  const inherited = Object.entries(process.env).filter(
    ([name]) => !/^(HOST|PORT|\w+_proxy)$/i.test(name),
  );
  const { stdout, stderr } = spawnSync(command, [...args, "config", "--format=json"], {
    cwd,
    encoding: "utf8",
    env: { ...Object.fromEntries(inherited), ...shell } as NodeJS.ProcessEnv,
  });
  expect(stderr).toBe("");
  // The output is a Compose file again, so its dollar signs are doubled.
  return JSON.parse(stdout.replaceAll("$$", "$")) as Project;
}

describe.skipIf(!compose)(`the real Docker Compose${skipped}`, () => {
  it("gets the same values from every .env that npm start has no warning about", async () => {
    const text = fc.string({ unit: fc.constantFrom(..."antZ0 \t#${}\\'\"`=:é\n"), maxLength: 6 });
    const file = fc
      .tuple(
        fc.constantFrom("A=", "A = ", "export A=", "\ufeff  A="),
        fc.constantFrom("", "'", '"'),
        text,
        fc.constantFrom("\n", "\r\n", " # note\n", "\t# note\n", "#note\n"),
      )
      .map(([name, quote, value, end]) => `${name}${quote}${value}${quote}${end}B=1\n`);
    const quiet = (await fc.sample(file, { seed: 1, numRuns: 1_000 }))
      .map((content) => ({ content, ...parseEnvFile(decodeUtf8(Buffer.from(content), ".env")) }))
      .filter(({ problems }) => problems.length === 0);
    expect(quiet.length).toBeGreaterThan(300);

    for (const [index, { content }] of quiet.entries())
      writeFileSync(path.join(folder, `${index}.env`), content);
    const declared = quiet.map((_, index) => [index, { image: "a", env_file: `${index}.env` }]);
    writeFileSync(
      path.join(folder, "compose.yaml"),
      JSON.stringify({ services: Object.fromEntries(declared) as unknown }),
    );
    const read = project().services;
    for (const [index, { content, entries }] of quiet.entries()) {
      expect(read[index]?.environment, JSON.stringify(content)).toEqual(
        Object.fromEntries(entries.map(({ name, value }) => [name, value])),
      );
    }
  });

  it.each([undefined, "127.0.0.1", "::1"])("publishes the port on HOST=%s", (host) => {
    cpSync(path.join(root, "compose.yaml"), path.join(folder, "compose.yaml"));
    writeFileSync(path.join(folder, ".env"), `PORT=8080\n${host ? `HOST=${host}` : ""}\n`);
    const { ports, environment } = project().services.reconcile!;
    expect(ports).toEqual([
      { mode: "ingress", protocol: "tcp", host_ip: host, published: "8080", target: 3000 },
    ]);
    expect(environment).toMatchObject({ HOST: "0.0.0.0", PORT: "3000" });
  });

  it("limits the container as .env says", () => {
    cpSync(path.join(root, "compose.yaml"), path.join(folder, "compose.yaml"));
    writeFileSync(path.join(folder, ".env"), "CPU_LIMIT=4\nMEMORY_LIMIT=2g\nPIDS_LIMIT=512\n");
    expect(project().services.reconcile).toMatchObject({
      cpus: 4,
      mem_limit: String(2 * 2 ** 30),
      pids_limit: 512,
    });
  });

  it.each([
    { HTTPS_PROXY: "http://proxy:3128", HTTP_PROXY: "http://proxy:8080", NO_PROXY: "example.edu" },
    { https_proxy: "http://proxy:3128", http_proxy: "http://proxy:8080", no_proxy: "example.edu" },
  ])("gives the build and the site %j", (proxy) => {
    cpSync(path.join(root, "compose.yaml"), path.join(folder, "compose.yaml"));
    const settings = { ...proxy, EXTRA_CA_CERTS: "certs/proxy.pem" };
    const lines = Object.entries(settings).map(([name, value]) => `${name}=${value}\n`);
    writeFileSync(path.join(folder, ".env"), lines.join(""));
    const { build, environment } = project().services.reconcile!;
    expect(build.args).toMatchObject(settings);
    expect(environment).toMatchObject(proxy);
  });

  it("gives the shell's proxy to no container, and not to a course's build", () => {
    const names = [
      "https_proxy",
      "http_proxy",
      "all_proxy",
      "HTTPS_PROXY",
      "HTTP_PROXY",
      "ALL_PROXY",
    ];
    const shell = Object.fromEntries(names.map((name) => [name, "http://127.0.0.1:7890"]));
    writeFileSync(path.join(folder, ".env"), "");
    cpSync(path.join(root, "compose.yaml"), path.join(folder, "compose.yaml"));
    const { build, ...container } = project(folder, shell).services.reconcile!;
    expect(build.args).toMatchObject({ https_proxy: shell.https_proxy });
    expect(JSON.stringify(container)).not.toContain(":7890");

    cpSync(path.join(root, "examples/bank/compose.yaml"), path.join(folder, "compose.yaml"));
    const { services } = project(folder, { ...shell, COMPOSE_PROFILES: "author" });
    expect(Object.keys(services)).toEqual(["author", "preview", "reconcile"]);
    expect(JSON.stringify(services)).not.toContain(":7890");
  });

  it("gives each new course its own volumes, whatever its folder is called", () => {
    const names = ["我的课程", "课程2027", "实验2027"].map((name) => {
      scaffoldCourse(root, path.join(folder, name));
      return project(path.join(folder, name)).name;
    });
    expect(new Set(names).size).toBe(3);
  });

  it("runs a course's site like the built-in one, and nothing else by default", () => {
    const servicesOf = (source: string) => {
      cpSync(path.join(root, source), path.join(folder, "compose.yaml"));
      return project().services;
    };
    expect(servicesOf("examples/bank/compose.yaml")).toEqual({
      reconcile: {
        ...servicesOf("compose.yaml").reconcile,
        build: { context: folder, dockerfile: "Dockerfile" },
        image: undefined,
        pull_policy: "build",
      },
    });
  });
});

it("the Dockerfile copies no source before it has installed the dependencies", () => {
  const dockerfile = readFileSync(path.join(root, "Dockerfile"), "utf8");
  const sources = [
    ...dockerfile.slice(0, dockerfile.indexOf("AS build\n")).matchAll(/^COPY (.*) \S+$/gm),
  ]
    .flatMap(([, names = ""]) => names.split(" "))
    // An argument without a default is empty, which BuildKit takes for the whole context.
    .map((name) => name.replace(/\$\{\w+(?::-(.*))?\}/, "$1"));
  expect(new Set(sources)).toEqual(
    new Set(["package.json", "package-lock.json", ".npmrc", "deploy/with-reachable-proxies.mjs"]),
  );
});

it("the Dockerfile gives no default to an argument of the platform, which Podman would refuse", () => {
  const dockerfile = readFileSync(path.join(root, "Dockerfile"), "utf8");
  expect(dockerfile).not.toMatch(/^ARG (BUILD|TARGET)(PLATFORM|OS|ARCH|VARIANT)=/m);
});
