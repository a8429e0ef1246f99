/**
 * A site that Reconcile 1.6 has started does not follow the published release. Until its host
 * restarts it, it takes each update as a request, through files beside its own releases.
 */
import { existsSync, readdirSync, rmSync } from "node:fs";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { readText, writeFileAtomic } from "@/lib/files";
import { root } from "../../launcher/root.mjs";
import { releasesIn, siteFolder } from "../../launcher/site-folder.mjs";
import type { Course } from "../../shared/course/current";
import { isAlive } from "../../shared/site/activities";
import { listReleases } from "../../shared/site/releases";

/** That site looks for a request four times a second. After this time, its process id belongs to another program. */
const pickUpMs = 15_000;

export class EarlierSite {
  readonly #folder: string;

  /** Undefined unless 1.6 has served this site. */
  static find(course: Course | undefined): EarlierSite | undefined {
    const folder = releasesIn(course?.workspace ?? root);
    const isOurs = readText(path.join(folder, "site-folder")) === siteFolder();
    return isOurs ? new EarlierSite(folder) : undefined;
  }

  constructor(folder: string) {
    this.#folder = folder;
  }

  get isRunning(): boolean {
    const pid = Number(this.#read("site.pid"));
    return pid > 0 && isAlive(pid);
  }

  /** The newest of its own releases that it has served. */
  get lastRelease(): string | undefined {
    const records = readdirSync(this.#folder).filter((name) => name.startsWith("served-by-"));
    const served = records.map((name) => this.#file(this.#read(name) ?? ""));
    return listReleases(this.#folder).findLast((release) => served.includes(release));
  }

  /** Asks it to switch. Resolves to false if the release did not start there. */
  async offer(release: string): Promise<boolean> {
    this.#remove("answer");
    writeFileAtomic(this.#file("request"), release);
    const deadline = Date.now() + pickUpMs;

    while (this.isRunning && this.#read("answer") === undefined) {
      if (existsSync(this.#file("request")) && Date.now() > deadline) this.#remove("site.pid");
      await setTimeout(250);
    }
    this.#remove("request");
    return this.#read("answer") !== "false";
  }

  get releases(): string[] {
    return listReleases(this.#folder);
  }

  #file(name: string): string {
    return path.join(this.#folder, name);
  }

  #read(name: string): string | undefined {
    return readText(this.#file(name));
  }

  #remove(name: string): void {
    rmSync(this.#file(name), { force: true });
  }
}
