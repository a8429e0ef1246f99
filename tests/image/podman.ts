import assert from "node:assert/strict";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { baseImage, run } from "./engine";

const containerOptions = [
  "--network=host",
  "--http-proxy=false",
  // Podman's default limits may be above this process's own, which it cannot always raise.
  "--ulimit=nofile=4096:4096",
  "--ulimit=nproc=4096:4096",
];

/** Podman, with its images in the check's own folder. Its containers share the check's network. */
export class Podman {
  readonly #folder: string;

  private constructor(folder: string) {
    this.#folder = folder;
  }

  /** Imports the base image, unless an earlier run in this folder has done so. */
  static async open(folder: string): Promise<Podman> {
    const podman = new Podman(folder);
    if (await podman.#run("images", "--quiet", baseImage)) return podman;

    const archive = path.join(folder, "base.tar");
    await run(folder, "docker", "save", `--output=${archive}`, baseImage);
    await podman.#run("load", `--input=${archive}`);

    return podman;
  }

  async build(context: string, tag: string, ...flags: string[]): Promise<void> {
    const options = [...containerOptions, "--format=docker", `--tag=${tag}`];
    await this.#run("build", ...options, ...flags, context);
  }

  /** Starts an image, waits until it can grade, and opens a page. */
  async expectToServe(image: string, page: string): Promise<void> {
    const options = [...containerOptions, "--read-only", "--cap-drop=all"];
    await this.#run("run", "--detach", "--replace", "--name=site", ...options, image);

    const deadline = Date.now() + 15 * 60_000;
    while (!(await responds("/api/readyz"))) {
      const state = await this.#run("inspect", "--format={{.State.Status}}", "site");
      if (state.trim() !== "running" || Date.now() > deadline)
        assert.fail(`The site did not become ready:\n${await this.#run("logs", "site")}`);
      await setTimeout(1000);
    }
    assert.ok(await responds(page), `${page} is served`);

    await this.#run("rm", "--force", "--volumes", "site");
  }

  #run(...args: string[]): Promise<string> {
    const storage = `--root=${path.join(this.#folder, "podman")}`;
    const withoutSystemd = ["--cgroup-manager=cgroupfs", "--events-backend=none"];

    return run("/", "podman", storage, ...withoutSystemd, ...args);
  }
}

async function responds(url: string): Promise<boolean> {
  const response = await fetch(`http://127.0.0.1:3000${url}`).catch(() => undefined);
  await response?.body?.cancel();

  return response?.ok === true;
}
