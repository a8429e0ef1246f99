// Courses for release 0.3 import this module as `@/labs/cluster/scenarios/missed-deletions`.
export {
  missedDeletions,
  runScenario as scene,
  scenarioProcesses as sceneProcesses,
  type ScenarioOptions as SceneOptions,
} from "../stress-tests/missed-deletions";
