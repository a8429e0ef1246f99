import { type ComponentType, lazy, type ReactNode } from "react";
import { Boundary } from "./boundary";
import { PartFailure } from "./part-failure";
import { useLoaded } from "./use-loaded";

/**
 * A component whose script is loaded when it is first rendered, also on the server. It suspends
 * like React's `lazy`, but shows a failed load or an exception in its own place.
 */
export function lazyPart<P extends object>(
  load: () => Promise<ComponentType<P>>,
): ComponentType<P> {
  // React would remember a rejection until the page is reloaded, so it gets this component instead.
  function Retrying(props: P): ReactNode {
    const { value: Part, failure } = useLoaded(load);
    return Part ? <Part {...props} /> : failure && <PartFailure retry={failure.retry} />;
  }
  const Part: ComponentType<P> = lazy(async () => ({
    default: await load().catch(() => Retrying),
  }));
  return function LazyPart(props: P): ReactNode {
    return (
      <Boundary>
        <Part {...props} />
      </Boundary>
    );
  };
}
