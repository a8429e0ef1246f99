import assert from "node:assert/strict";
import { chmodSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { cookiesOf, signInWithPassword } from "../helpers/password-sign-in";
import { docker, run } from "./engine";

const address = "http://127.0.0.1:8080";
const ada = { email: "ada@example.org", name: "Ada", password: "plum lantern river chalk" };

interface Submission {
  readonly id: string;
}

/** A site that Compose runs from a folder. Its methods do what the hosting guide tells a host to do. */
export class Site {
  readonly folder: string;
  readonly #lab: string;
  #cookie = "";
  #passed = "";

  constructor(folder: string, lab: string) {
    this.folder = folder;
    this.#lab = lab;
  }

  compose(...args: string[]): Promise<string> {
    return run(this.folder, "docker", "compose", ...args);
  }

  /** Writes `.env`. The published port differs from the container's. */
  configure(settings: Record<string, string> = {}): void {
    const lines = Object.entries({ PORT: "8080", ...settings }).map((entry) => entry.join("="));
    writeFileSync(path.join(this.folder, ".env"), `${lines.join("\n")}\n`);
  }

  /** Starts the site, and waits until the image's own health check passes. */
  async up(...flags: string[]): Promise<void> {
    await this.compose("up", "--detach", ...flags);
    // `--wait` gives up after a minute, which a busy machine may need for its first verdict.
    const deadline = Date.now() + 15 * 60_000;
    while ((await this.inspect(".State.Health.Status")) !== "healthy") {
      if ((await this.inspect(".RestartCount")) !== 0 || Date.now() > deadline)
        assert.fail(`The site did not become healthy:\n${await this.compose("logs")}`);
      await setTimeout(1000);
    }
  }

  async remove(): Promise<void> {
    await this.compose("--profile=author", "down", "--volumes");
  }

  async request(url: string, body?: object): Promise<Response> {
    const response = await fetch(address + url, {
      headers: { cookie: this.#cookie, connection: "close", "content-type": "application/json" },
      ...(body && { method: "POST", body: JSON.stringify(body) }),
    });
    if (!response.ok) assert.fail(`${url}: ${response.status} ${await response.text()}`);
    return response;
  }

  async text(url: string): Promise<string> {
    return (await this.request(url)).text();
  }

  /** Signs up with the token from the log, and gets a verified pass with the reference solution. */
  async signUpAndPass(): Promise<void> {
    const log = await this.compose("logs", "--no-log-prefix", "reconcile");
    const response = await this.request("/api/account", {
      ...ada,
      adminToken: /one-time token[^]*?\n\s+(\S+)\n/.exec(log)?.[1],
    });
    assert.match(await response.text(), /"role":"admin"/);
    this.#cookie = cookiesOf(response);
    this.#passed = await this.#submit("solution");
    await this.expectOnlyThePass();
  }

  /** Checks that a lab's starter fails, and that its reference passes, with the hidden tests. */
  async expectToGrade(lab: string): Promise<void> {
    const starter = await this.#submit("starter", lab);
    assert.match(await this.text(`/api/submissions/${starter}`), /"verdict":"failed"/);
    const solution = await this.#submit("solution", lab);
    const result = await this.text(`/api/submissions/${solution}`);
    assert.match(result, /"verdict":"passed"/);
    assert.match(result, /"hidden":true/);
  }

  /** Checks that the session still works, and that the pass is the account's only submission. */
  async expectOnlyThePass(): Promise<void> {
    assert.deepEqual(await this.#submissions(), [this.#passed]);
    assert.match(await this.text(`/api/submissions/${this.#passed}`), /"verdict":"passed"/);
  }

  /** Stops the container, which has to exit cleanly, and replaces it with a new one. */
  async restart(): Promise<void> {
    await this.compose("stop", "reconcile");
    assert.equal(await this.inspect(".State.ExitCode"), 0);
    await this.compose("down");
    await this.up();
    await this.expectOnlyThePass();
  }

  /** Copies a backup out of the container, submits again, and restores the backup. */
  async backUpAndRestore(): Promise<void> {
    const data = ["reconcile", "node", "scripts/data.mjs"];
    const inside = "/data/monday.backup";
    const copy = path.join(this.folder, "..", "monday.backup");
    await this.compose("exec", "-T", ...data, "backup", inside);
    await this.compose("cp", `reconcile:${inside}`, copy);
    await this.compose("exec", "-T", "reconcile", "rm", inside);
    await this.#submit("starter");
    assert.equal((await this.#submissions()).length, 2);

    chmodSync(copy, 0o644);
    await this.compose("cp", copy, `reconcile:${inside}`);
    const whileRunning = this.compose("exec", "-T", ...data, "restore", inside);
    await assert.rejects(whileRunning, /The site is running/);
    await this.#restore(inside);
  }

  /** The paths of the backups of one kind in the container, oldest first. */
  async listBackups(kind: "scheduled" | "before-update"): Promise<string[]> {
    const list = await this.compose("exec", "-T", "reconcile", "ls", "/data/backups");
    const names = list.split("\n").filter((name) => name.endsWith(".backup"));
    return names.filter((name) => name.startsWith(kind)).map((name) => `/data/backups/${name}`);
  }

  /** Waits for a backup that the default schedule makes, submits again, and restores that backup. */
  async restoreScheduledBackup(): Promise<void> {
    // Without the earlier ones, the site catches up within two minutes.
    const earlier = await this.listBackups("scheduled");
    assert.notDeepEqual(earlier, [], "The site has made a backup since its first start");
    await this.compose("exec", "-T", "reconcile", "rm", ...earlier);

    const deadline = Date.now() + 10 * 60_000;
    let made: string | undefined;
    while (!(made = (await this.listBackups("scheduled"))[0])) {
      assert.ok(Date.now() < deadline, "The site makes a scheduled backup");
      await setTimeout(1000);
    }
    assert.match(await this.text("/en/admin"), /<dt>Last backup<\/dt><dd>\d+ \w+ ago</);

    await this.#submit("starter");
    await this.#restore(made);
  }

  /** Checks the restrictions that the hosting guide promises, in the running container. */
  async expectLockedDown(): Promise<void> {
    const read = (file: string) => this.compose("exec", "-T", "reconcile", "cat", file);
    const status = await read("/proc/1/status");
    assert.match(status, /^Uid:\s+1000\s/m);
    assert.match(status, /^CapBnd:\s+0+$/m);
    assert.match(await read("/proc/mounts"), /^\S+ \/ \S+ ro\b/m);
    assert.equal(await this.inspect('(index .HostConfig.LogConfig.Config "max-size")'), "10m");
  }

  /** Returns a field of the site's container. */
  async inspect(field: string): Promise<unknown> {
    const id = (await this.compose("ps", "--all", "--quiet", "reconcile")).trim();
    return JSON.parse(await docker("inspect", `--format={{json ${field}}}`, id));
  }

  async #restore(file: string): Promise<void> {
    await this.compose("stop", "reconcile");
    await this.compose(
      "run",
      "--rm",
      "-T",
      "reconcile",
      "node",
      "scripts/data.mjs",
      "restore",
      file,
    );
    await this.up();
    this.#cookie = await signInWithPassword(address, ada);
    await this.expectOnlyThePass();
  }

  async #submit(version: "solution" | "starter", id = this.#lab): Promise<string> {
    const lab = path.join(this.folder, "labs", id);
    const files = Object.fromEntries(
      readdirSync(path.join(lab, "starter")).map((name) => [
        name,
        readFileSync(path.join(lab, version, name), "utf8"),
      ]),
    );
    const response = await this.request("/api/submissions", { lab: id, files });
    const { submission } = (await response.json()) as { submission: Submission };
    // The stream ends with the verdict.
    await this.text(`/api/submissions/${submission.id}/events`);
    return submission.id;
  }

  async #submissions(): Promise<string[]> {
    const response = await this.request("/api/submissions");
    const { submissions } = (await response.json()) as { submissions: Submission[] };
    return submissions.map(({ id }) => id);
  }
}
