const minute = 60_000;

/** The defaults of Cluster Autoscaler's flags. Durations are in ms. */
export const config = {
  scanInterval: 10_000,
  expendablePodsPriorityCutoff: -10,
  maxNodeProvisionTime: 15 * minute,
  initialNodeGroupBackoff: 5 * minute,
  maxNodeGroupBackoff: 30 * minute,
  okTotalUnreadyCount: 3,
  maxTotalUnreadyPercentage: 45,
  scaleDownUtilizationThreshold: 0.5,
  scaleDownUnneededTime: 10 * minute,
  scaleDownUnreadyTime: 20 * minute,
  scaleDownDelayAfterAdd: 10 * minute,
  scaleDownDelayAfterFailure: 3 * minute,
  unremovableNodeRecheckTimeout: 5 * minute,
  systemPodDisruptionTimeout: 60 * minute,
  maxScaleDownParallelism: 10,
  maxDrainParallelism: 1,
} as const;

/** The annotations that let users control scale-down. */
export const annotations = {
  safeToEvict: "cluster-autoscaler.kubernetes.io/safe-to-evict",
  safeToEvictLocalVolumes: "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes",
  scaleDownDisabled: "cluster-autoscaler.kubernetes.io/scale-down-disabled",
} as const;
