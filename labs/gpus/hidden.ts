import { comparedCases, hiddenCase } from "@/labs/world/testing/hidden-case";
import { suite } from "@/lib/grader/harness/api";
import { inRack, poolAt } from "./behaviours/devices";
import { members, place } from "./behaviours/gangs";
import { described } from "./behaviours/ledger";
import { survivesTrouble } from "./behaviours/runs";
import { expectSearch, plantedProblem } from "./behaviours/search";
import type { Modules } from "./behaviours/student";
import {
  evaluate,
  gpuClass,
  isOnIslandOne,
  isSmall,
  newClaim,
  newNode,
  newSlice,
  onNode,
  selectors,
  versioned,
} from "./play/fixtures";
import * as reference from "./solution";

export default suite<Modules>((lab) => {
  const compare = comparedCases<Modules>(lab, reference);

  compare(
    "devices",
    { en: "Other nodes, pools and selectors", zh: "其他节点、资源池和选择器" },
    ({ devices }) => {
      const found = devices.devicesOn(newNode("w2", { rack: "z" }), [
        newSlice("w2", "card-a small 1, card-b large 1", poolAt("w2", 21)),
        newSlice("w2", "card-c small 1", poolAt("w2", 3)),
        newSlice("w2", "port", { ...poolAt("w2", 30), driver: "fabric.example.com" }),
        newSlice("w20", "card-d small 1"),
        newSlice("shelf-z", "card-e small 1, card-f small 2", inRack("z")),
        newSlice("shelf-y", "card-g small 1", inRack("y")),
      ]);
      const request = { deviceClassName: "gpu", selectors: selectors(isSmall, isOnIslandOne) };
      return found
        .map((one) => `${one.id} ${devices.isSelected(one, gpuClass, request, evaluate)}`)
        .sort();
    },
  );

  const searchTitle = { en: "More random problems", zh: "更多随机问题" };
  hiddenCase(lab, "search", searchTitle, (t) => {
    const { random } = t.sim({ seed: t.seed ^ 1 });
    for (let i = 0; i < 10; i++) {
      const { free, demands } = plantedProblem(random);
      expectSearch(t, free, demands, true, searchTitle);
      if (i < 2) expectSearch(t, free.slice(2), demands, false, searchTitle);
    }
  });

  compare(
    "ledger",
    { en: "Other claims and another incident", zh: "其他 claim 和另一场故障" },
    ({ ledger: { Ledger } }, t) => {
      const ledger = new Ledger();
      const claim = newClaim("model-7");
      const at = (version: number) => described(ledger.current([versioned(claim, version)]));
      ledger.assume(versioned(claim, 97, "card-a", "card-b"));
      const assumed = [at(97), at(98)];
      ledger.confirm(versioned(claim, 101, "card-a", "card-b"));
      if (Ledger !== reference.ledger.Ledger) survivesTrouble(t, t.seed ^ 1, false);
      return [...assumed, at(99), at(100), at(102)];
    },
  );

  compare(
    "gangs",
    { en: "Other gangs and another incident", zh: "其他 gang 和另一场故障" },
    (modules, t) => {
      if (modules !== reference) survivesTrouble(t, t.seed ^ 1, true);
      return [0, 2, 5, 6].flatMap((bound) =>
        [1, 3, 5].map((room) => {
          const pods = members("a", 7, 5).map((pod, i) => (i < bound ? onNode(pod, "w1") : pod));
          const { returned, reserved } = place(modules, t, pods, 5, { room, tooBig: "a-3" });
          return [returned.length, reserved.length];
        }),
      );
    },
  );
});
