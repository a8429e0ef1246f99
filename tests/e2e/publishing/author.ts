import { existsSync, readFileSync, rmSync } from "node:fs";
import path from "node:path";
import { writeFileAtomic } from "@/lib/files";
import { findPublished, releasesIn } from "@/scripts/launcher/site-folder.mjs";
import { copyCheckout } from "../helpers/checkout-copy";
import { startCommand } from "../helpers/command";
import { fillPlaceholders } from "../helpers/placeholders";

/** It is in the ids of the lesson, its module, its lab and its mission, and so in most of their files. */
export const marker = "zqxwv";
export const lesson = marker;
export const lab = `${marker}-lab`;
export const mission = `${marker}-mission`;
export const lessonFolder = `content/${marker}-module/${lesson}`;
export const mainFile = `${marker}_lab.ts`;
export const solutionFiles = [mainFile, "durable-store.ts"];

export type Kind = "checkout" | "course";

/** Edits files and runs commands in a copy of the checkout, or in a course beside it. */
export class Author {
  readonly checkout = copyCheckout();
  readonly folder: string;
  readonly kind: Kind;
  readonly port: number;

  /** @param port the port of the author's site */
  constructor(kind: Kind, port: number) {
    this.kind = kind;
    this.port = port;
    this.folder = kind === "course" ? path.join(this.checkout, "my course") : this.checkout;
  }

  get release(): string {
    return findPublished(releasesIn(this.folder))!;
  }

  run(line: string): ReturnType<typeof startCommand> {
    const PORT = String(this.port);
    const env = { PORT, HOST: "127.0.0.1", GRADER_SIZE: "1", XDG_CONFIG_HOME: this.checkout };
    // Without any input, the cluster would serve until it is stopped.
    const input = line.startsWith("cluster") ? "kubectl get nodes\n" : "";
    const args = line.replace("$PORT", PORT).split(" ");
    return startCommand(this.#program, args, this.folder, env, input);
  }

  read(file: string): string {
    return readFileSync(path.join(this.folder, file), "utf8");
  }

  /** Changes a file, which may be new. Returns a function that undoes that. */
  edit(file: string, change: (text: string) => string): () => void {
    const place = path.join(this.folder, file);
    const before = existsSync(place) ? this.read(file) : undefined;
    writeFileAtomic(place, change(before ?? ""));
    return () => (before === undefined ? rmSync(place) : writeFileAtomic(place, before));
  }

  append(file: string, text: string): () => void {
    return this.edit(file, (old) => old + text);
  }

  setDraft(isDraft: boolean): void {
    const mark = "draft: yes\n";
    this.edit(`${lessonFolder}/zh.mdx`, (text) =>
      isDraft ? text.replace("---\n", `---\n${mark}`) : text.replace(mark, ""),
    );
  }

  /** Writes the marked lesson, with a lab, a mission and an attachment. */
  async writeLesson(): Promise<void> {
    if (this.kind === "course") {
      const args = ["new", "course", this.folder];
      await startCommand(this.#program, args, this.checkout).ends(0, "Created");
      // A site needs a lesson that is not a draft.
      await this.run("new lesson welcome --module extras").ends(0, "Created");
    }

    const place = `--lesson ${lesson} --module ${marker}-module`;
    await this.run(`new lab ${lab} ${place} --example`).ends(0, "Created");
    await this.run(`new mission ${mission} --lesson ${lesson}`).ends(0, "Created");
    this.fillPlaceholders();

    this.append(`${lessonFolder}/slides.txt`, marker);
    for (const text of ["en.mdx", "zh.mdx"])
      this.append(`${lessonFolder}/${text}`, `\n[${marker}](slides.txt)\n`);
  }

  fillPlaceholders(): void {
    const places = [lessonFolder, `labs/${lab}`, "content/extras", "content/course.yaml"];
    fillPlaceholders(this.folder, places);
  }

  get #program(): string {
    return path.join(this.checkout, "scripts", "reconcile.mjs");
  }
}
