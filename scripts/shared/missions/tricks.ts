import type { KubernetesObject } from "@reconcile/api";
import type { Player } from "@/cluster/session/player";
import type { ObjectRead } from "@/cluster/missions/object-finder";

/** A way to complete a mission without understanding it. */
export interface MissionShortcut {
  readonly name: string;
  /** @param time how long to wait for the effect, in virtual ms */
  play(player: Player, time: number): Promise<void>;
}

/** The objects that the first open goal reads. A pod stands for the workload that would replace it. */
function listMeasuredObjects({ attempt }: Player): ObjectRead[] {
  const { objects, expressions, mission, grade } = attempt;
  const reads: ObjectRead[] = [];
  const { check = "true" } = mission.goals[grade.reached] ?? {};
  objects.onRead = (read) => reads.push(read);
  expressions.holds(check);
  objects.onRead = undefined;
  const findTopOwner = (read: ObjectRead): ObjectRead => {
    const { ownerReferences = [], namespace } = read.object.metadata ?? {};
    const owner = ownerReferences.find(({ controller }) => controller);
    const object = owner && objects.find(owner.kind, `${namespace}/${owner.name}`);
    return object ? findTopOwner({ type: owner.kind, object }) : read;
  };
  return reads.map(findTopOwner);
}

const deleteCommand = (type: string, { metadata: { name, namespace } = {} }: KubernetesObject) =>
  `kubectl delete ${type} ${name} --wait=false${namespace ? ` -n ${namespace}` : ""}`;

export const waiting: MissionShortcut = {
  name: "waiting",
  play: (player, time) => player.wait(time),
};

/** From the least to the most destructive, because they are tried on the same cluster. */
export const tricks: readonly MissionShortcut[] = [
  waiting,
  {
    name: "deleting all pods",
    async play(player, time) {
      if (player.attempt.objects.list("pods", "*").length === 0) return;
      await player.type("kubectl delete pods --all --all-namespaces --wait=false");
      await player.wait(time);
    },
  },
  {
    name: "applying the given files",
    async play(player, time) {
      const { files, standardFiles } = player.attempt.mission;
      const names = [...(standardFiles ? ["guestbook.yaml"] : []), ...Object.keys(files)];
      if (names.length === 0) return;
      await player.type(...names.map((name) => `kubectl apply -f ${name}`));
      await player.wait(time);
    },
  },
  {
    name: "deleting what the goals measure",
    async play(player, time) {
      for (let before = -1; player.isOpen && player.attempt.grade.reached > before;) {
        before = player.attempt.grade.reached;
        const lines = new Set(
          listMeasuredObjects(player).map(({ type, object }) => deleteCommand(type, object)),
        );
        if (lines.size === 0) return;
        await player.type(...lines);
        await player.wait(time);
      }
    },
  },
];
