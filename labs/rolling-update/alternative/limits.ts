import {
  getScaledValueFromIntOrPercent,
  type Deployment,
  type RollingUpdateDeployment,
} from "@reconcile/api";
import { isRollingUpdate, sizeOf } from "./objects";

/** How far a rollout may go above and below the desired size, in pods. */
export interface Limits {
  readonly surge: number;
  readonly unavailable: number;
}

export function resolveFenceposts(settings: RollingUpdateDeployment, desired: number): Limits {
  const { maxSurge = 0, maxUnavailable = 0 } = settings;
  const surge = getScaledValueFromIntOrPercent(maxSurge, desired, true);
  const unavailable = getScaledValueFromIntOrPercent(maxUnavailable, desired, false);
  return { surge, unavailable: unavailable || (surge === 0 ? 1 : 0) };
}

export function limitsOf(deployment: Deployment): Limits {
  if (!isRollingUpdate(deployment)) return { surge: 0, unavailable: 0 };
  const desired = sizeOf(deployment);
  const limits = resolveFenceposts(deployment.spec?.strategy?.rollingUpdate ?? {}, desired);
  return { ...limits, unavailable: Math.min(limits.unavailable, desired) };
}
