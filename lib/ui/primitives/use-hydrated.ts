import { useSyncExternalStore } from "react";

const never = () => () => undefined;

/** False until the page's script runs. Controls that need it stay disabled, so no click is lost. */
export const useHydrated = () =>
  useSyncExternalStore(
    never,
    () => true,
    () => false,
  );
