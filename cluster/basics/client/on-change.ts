import { isDeletedFinalStateUnknown } from "@reconcile/api";
import type { KubernetesObject, SharedIndexInformer } from "@reconcile/api";

/** `old` is undefined for a new object. For a deleted one, `object` is its last known state. */
export type ChangeListener<T> = (object: T, old: T | undefined, isDeleted: boolean) => void;

const listenersOf = new WeakMap<object, unknown[]>();

/**
 * Calls the listener for every add, update and delete. All listeners of an informer share one event handler, since each handler has a queue that every
 * event goes through. So a listener that is added while the informer runs may not be called for the objects that already exist.
 */
export function onChange<T extends KubernetesObject>(
  informer: SharedIndexInformer<T>,
  listener: ChangeListener<T>,
): void {
  const existingListeners = listenersOf.get(informer);
  if (existingListeners) return void existingListeners.push(listener);
  const listeners = [listener];
  listenersOf.set(informer, listeners);
  const notifyListeners: ChangeListener<T> = (object, old, isDeleted) => {
    for (const one of listeners) one(object, old, isDeleted);
  };
  informer.addEventHandler({
    onAdd: (object) => notifyListeners(object, undefined, false),
    onUpdate: (old, object) => notifyListeners(object, old, false),
    onDelete: (deleted) => {
      const lastState = isDeletedFinalStateUnknown<T>(deleted) ? deleted.obj : deleted;
      if (lastState !== undefined) notifyListeners(lastState, lastState, true);
    },
  });
}
