import { suite } from "@/lib/grader/harness/api";
import { adoptionTests } from "./behaviours/adoption";
import { backgroundTests } from "./behaviours/background";
import { changeTests, waitingTests } from "./behaviours/expectations";
import { graphTests } from "./behaviours/graph";
import { foregroundTests, orphanTests } from "./behaviours/policies";
import { refusalTests } from "./behaviours/refusals";
import { sequenceTests } from "./behaviours/sequences";
import { stages } from "./behaviours/stages";
import type { Modules } from "./behaviours/student";

export default suite<Modules>((lab) => {
  lab.group("graph", stages.graph, () => {
    graphTests(lab);
    sequenceTests.graph(lab);
  });
  lab.group("background", stages.background, () => {
    backgroundTests(lab);
    refusalTests.background(lab);
    sequenceTests.background(lab);
  });
  lab.group("policies", stages.policies, () => {
    orphanTests(lab);
    foregroundTests(lab);
    refusalTests.policies(lab);
    sequenceTests.policies(lab);
  });
  lab.group("adoption", stages.adoption, () => {
    adoptionTests(lab);
    refusalTests.adoption(lab);
    sequenceTests.adoption(lab);
  });
  lab.group("waiting", stages.waiting, () => {
    waitingTests(lab);
    sequenceTests.waiting(lab);
  });
  lab.group("expectations", stages.expectations, () => {
    changeTests(lab);
    sequenceTests.expectations(lab);
  });
});
