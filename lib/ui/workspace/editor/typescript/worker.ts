/** The type checker's worker. Its first message is the project, and each later one is a query. */
import { createService, type Project, type Service, type Texts } from "./service";

export interface Query {
  /** The files that have changed since the previous query. */
  readonly changed: Texts;
  readonly method: keyof Service;
  readonly args: readonly unknown[];
}

/** Each query gets one answer, in order. */
export type Answer = { readonly result: unknown } | { readonly error: string };

onmessage = ({ data: project }: MessageEvent<Project>) => {
  const service = createService(project);

  onmessage = ({ data: { changed, method, args } }: MessageEvent<Query>) => {
    service.update(changed);
    try {
      const result = (service[method] as (...all: readonly unknown[]) => unknown)(...args);
      postMessage({ result } satisfies Answer);
    } catch (error) {
      postMessage({ error: String(error) } satisfies Answer);
    }
  };
};
