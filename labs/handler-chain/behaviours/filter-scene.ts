import type { Filter } from "@reconcile/api";
import { Scene, echo, type Doubles, type SceneOptions } from "./scene";
import type { Context } from "./student";

export const pods = "/api/v1/namespaces/default/pods";

/** A server of request info, authentication and one filter more. */
export function behind(
  t: Context,
  make: (doubles: Doubles) => Filter,
  options: Partial<SceneOptions> = {},
): Scene {
  const { student } = t;
  const scene: Scene = new Scene(t, {
    ...options,
    serve: (doubles) => {
      const chain = [
        student.request_info_filter.withRequestInfo(),
        student.authentication.withAuthentication(doubles.authenticator),
        make(doubles),
      ].reduceRight((next, filter) => filter(next), echo({ road: [] }));
      return (sent) => chain(sent, { audit: {} });
    },
  });
  return scene;
}

/** A server whose handler holds a request (x-hold) until it is let go, throws (x-fail) or answers 403 (x-refuse). */
export function holding(t: Context, make: (doubles: Doubles) => Filter) {
  const waiting: (() => void)[] = [];
  const scene = behind(t, (doubles) => {
    const filter = make(doubles);
    return (next) =>
      filter(async (sent, context) => {
        if ("x-fail" in sent.headers) throw new Error("the handler fails");
        if ("x-refuse" in sent.headers) return { status: 403, headers: {}, body: "" };
        if ("x-hold" in sent.headers) {
          await new Promise<void>((resolve) => {
            waiting.push(resolve);
          });
        }
        return next(sent, context);
      });
  });
  return {
    scene,
    release: () => {
      for (const go of waiting.splice(0)) go();
    },
  };
}
