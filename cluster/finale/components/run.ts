import type { Item } from "@/lib/contract/scene";
import { etcdLeader, memberStatus } from "@/cluster/live/live-etcd";
import type { Session, SessionOptions } from "@/cluster/session/session";
import { say } from "@/cluster/tools/why/words";
import { pictureOf, type FullState, type View } from "@/cluster/tours/apply/picture";
import { ApplyRun } from "@/cluster/tours/apply/run";
import type { PlaceId } from "@/cluster/tours/apply/setting";
import type { FinaleOutline } from "../outline";
import type { Stop } from "../protocol";
import { FinaleRun } from "../run";
import { componentsOutline } from "./outline";

/** The step and the etcd revision to draw. By default, the picture shows the cluster's current state. */
type TourView = Partial<Omit<View, "place">>;

/** The tour's cluster on a student's five components. */
export class ComponentsRun extends FinaleRun<TourView> {
  readonly outline: FinaleOutline = componentsOutline;
  /** The kind of object whose informer in the controller manager reports its decisions. */
  followedKind = "Deployment";
  #tour: ApplyRun | undefined;

  get tour(): ApplyRun {
    return this.#tour!;
  }

  /** The scheduler reports a pod that fits on no node with an exception. */
  protected override isExpected(error: unknown): boolean {
    return super.isExpected(error) || (error instanceof Error && "diagnosis" in error);
  }

  protected override followsInformer(process: string, kind: string | undefined): boolean {
    return process === "controller-manager" && kind === this.followedKind;
  }

  protected override createSession(options: SessionOptions): Session {
    this.#tour = new ApplyRun(options);
    return this.#tour.session;
  }

  /** The page draws the admission chain in place of the API server's checks. */
  protected drawPlaces(place: PlaceId, view?: TourView): Stop["places"] {
    const places = pictureOf(this.tour, { step: "packet", revision: Infinity, ...view, place });
    return { ...places, api: { ...places.api, items: [] }, etcd: this.#drawEtcd(places.etcd) };
  }

  #drawEtcd({ items = [], ...state }: FullState): FullState {
    const { cluster } = this.live;
    const leader = etcdLeader(cluster);
    const members = cluster.etcdMembers.map((name): Item => {
      const tone = !memberStatus(cluster, name) ? "fail" : name === leader ? "ok" : undefined;
      return { id: `member:${name}`, label: name, tone };
    });
    const note = leader
      ? say(`${leader} leads`, `Leader 是 ${leader}`)
      : say("no leader", "没有 Leader");
    return { ...state, note, items: [...members, ...items] };
  }
}
