// Courses for release 0.3 import this module as `@/labs/cluster/testing/workload-scene`.
export {
  workload,
  workloadRig as workloadScene,
  type WorkloadRig as WorkloadScene,
} from "../tests/helpers/workloads";
