import type { Pod, ReflectorStore } from "@reconcile/api";
import { show, showAll } from "@/labs/world/pod-watch/pods";
import { Scene } from "@/labs/world/pod-watch/scene";
import { Storage } from "@/labs/world/pod-watch/storage";
import type { Context } from "./student";

/** Where the reflector puts what it hears: a list of it. */
export class Heard implements ReflectorStore<Pod> {
  #lines: string[] = [];
  add(obj: Pod): void {
    this.#lines.push(`add ${show(obj)}`);
  }
  update(obj: Pod): void {
    this.#lines.push(`update ${show(obj)}`);
  }
  delete(obj: Pod): void {
    this.#lines.push(`delete ${show(obj)}`);
  }
  replace(list: readonly Pod[], version: string): void {
    this.#lines.push(`replace [${showAll(list).join(", ")}] at ${version}`);
  }
  resync(): void {
    this.#lines.push("resync");
  }
  /** What came since the last call. */
  take(): string[] {
    return this.#lines.splice(0);
  }
}

/** A reflector that has listed web@101 and db@102, and watches from 102. */
export async function watching(t: Context, { seed = t.seed } = {}) {
  const heard = new Heard();
  const storage = new Storage();
  storage.create("web");
  storage.create("db");
  const scene = new Scene(
    t.sim({ seed }),
    (world) => {
      const reflector = new t.student.reflector.Reflector<Pod>({ ...world, store: heard });
      return reflector;
    },
    { storage },
  );
  await scene.sim.advance(100);
  return { scene, heard, storage };
}

type Watching = Awaited<ReturnType<typeof watching>>;

/** Forgets what is past, does something, and lets `ms` pass. */
export async function andThen(
  { scene, heard }: Watching,
  what: string,
  action: () => void,
  ms = 100,
): Promise<{ requests: string[]; heard: string[] }> {
  scene.takeRequests();
  heard.take();
  scene.act(what, action);
  await scene.sim.advance(ms);
  return { requests: scene.takeRequests(), heard: heard.take() };
}
