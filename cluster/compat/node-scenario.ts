// Courses for release 0.3 import this module as `@/labs/cluster/scenarios/node-scenario`.
export {
  failNodes as nodeScenario,
  type NodeFailureOptions as NodeScenarioOptions,
  type NodeFailureResult as NodeScenarioResult,
} from "../stress-tests/node-failures";
