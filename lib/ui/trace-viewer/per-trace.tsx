import { type ComponentType, type ReactNode, useState } from "react";
import type { Trace } from "@/lib/sim";
import { Boundary } from "@/lib/ui/loading/boundary";

/**
 * Mounts a view again for each trace, inside a boundary. A view's state holds indexes of events,
 * which mean nothing in another trace.
 */
export function perTrace<P extends { readonly trace: Trace }>(
  View: ComponentType<P>,
): ComponentType<P> {
  return function PerTrace(props: P): ReactNode {
    const [seen, setSeen] = useState({ trace: props.trace, count: 0 });
    if (seen.trace !== props.trace) setSeen({ trace: props.trace, count: seen.count + 1 });
    return (
      <Boundary key={seen.count}>
        <View {...props} />
      </Boundary>
    );
  };
}
