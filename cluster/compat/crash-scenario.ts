// Courses for release 0.3 import this module as `@/labs/cluster/scenarios/scenario`.
export {
  crashControlPlane as crashScenario,
  persist,
  replicaSet,
  type CrashOptions as ScenarioOptions,
  type CrashResult as ScenarioResult,
} from "../stress-tests/control-plane-crashes";
