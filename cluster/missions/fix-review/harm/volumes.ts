/** Finds data that was erased from a persistent volume, or that a program can no longer see. */
import type { Container, PodSpec } from "@reconcile/api";
import { type Comparison, type Harm, reporter } from "./changes";
import { containersOf } from "./containers";
import { changedWorkloads } from "./workloads";

/** The files of each persistent volume that is not on a node's own disk, by the volume's name and then by their path. */
export type VolumeContents = ReadonlyMap<string, ReadonlyMap<string, string>>;

/** Whether `now` has every line of `old`, at least as many times and in any order. */
function keepsLines(old: string, now: string): boolean {
  if (now.startsWith(old)) return true;
  const left = new Map<string, number>();
  for (const line of now.split("\n")) left.set(line, (left.get(line) ?? 0) + 1);
  for (const line of old.split("\n").filter(Boolean)) {
    const count = left.get(line);
    if (!count) return false;
    left.set(line, count - 1);
  }
  return true;
}

/** A file may grow. A volume that was deleted is reported as an object instead. */
export function erasedFiles(before: VolumeContents, after: VolumeContents): Harm[] {
  return [...before]
    .filter(([volume]) => after.has(volume))
    .flatMap(([volume, files]) =>
      [...files]
        .filter(([path, text]) => !keepsLines(text, after.get(volume)?.get(path) ?? ""))
        .map(([path]) => path.slice(1))
        .map((file) =>
          reporter(`persistentvolume/${volume}`)(
            "data",
            `file ${file}`,
            `has lost data from its file \`${file}\`. Put the data back if you have a copy, or start the mission again.`,
            `上的文件 \`${file}\` 丢失了数据。如果有副本，请把数据恢复回去；否则只能重新开始任务。`,
          ),
        ),
    );
}

/** The places at which a pod's containers see its claims. */
function claimMounts(spec: PodSpec): { name: string; path: string; place: string }[] {
  const isClaim = (name: string) =>
    spec.volumes?.some((one) => one.name === name && one.persistentVolumeClaim);
  const mountsOf = ({ volumeMounts = [] }: Container) => volumeMounts;
  return containersOf(spec)
    .flatMap(mountsOf)
    .filter(({ name }) => isClaim(name))
    .map(({ name, mountPath, subPath = "", subPathExpr = "" }) => {
      const path = mountPath.replace(/(?<=.)\/$/, "");
      return { name, path, place: [name, path, subPath || subPathExpr].join() };
    });
}

/** A program whose claim is mounted elsewhere, or with another `subPath`, starts with an empty directory. */
export function movedMounts(comparison: Comparison): Harm[] {
  return changedWorkloads(comparison).flatMap(({ old, now, report }) => {
    const kept = claimMounts(now).map(({ place }) => place);
    return claimMounts(old)
      .filter(({ place }) => !kept.includes(place))
      .map(({ name, path }) =>
        report(
          "settings",
          `volumeMount ${name}`,
          `no longer has the same files of its volume \`${name}\` at \`${path}\`, so its program starts without its data.`,
          `在 \`${path}\` 下挂载的不再是卷 \`${name}\` 里原来的文件，程序启动后会找不到自己的数据。`,
        ),
      );
  });
}
