import type {
  Capabilities,
  Clock,
  Indexers,
  KubernetesObject,
  ListerWatcher,
  SharedIndexInformer,
  TypedRateLimitingInterface,
} from "@reconcile/api";
import type { ElectionParts } from "./election";
import type { newEventRecorder } from "./event-recorder";
import type { Probe } from "./probe";

export interface InformerOptions<T extends KubernetesObject> extends Pick<
  Capabilities,
  "clock" | "random" | "log"
> {
  readonly listerWatcher: ListerWatcher<T>;
  readonly indexers?: Indexers<T>;
}

/** The parts of client-go that controllers use. They are passed in, because a student's lab can replace them. */
export interface ControllerTools {
  readonly informer: <T extends KubernetesObject>(
    options: InformerOptions<T>,
  ) => SharedIndexInformer<T>;
  /** The indices that every shared informer keeps, besides `byOwner`. */
  readonly indexers: Indexers<KubernetesObject>;
  readonly workQueue: (clock: Clock) => TypedRateLimitingInterface<string>;
  readonly eventRecorder: typeof newEventRecorder;
  /** Absent where nobody can ask `why`. */
  readonly probe?: Probe | undefined;
}

/** The replaceable parts of everything that speaks to the API server. */
export interface ClientParts extends ControllerTools, ElectionParts {}
