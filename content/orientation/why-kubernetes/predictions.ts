import {
  begin,
  change,
  step,
  type Deed,
  type Loop,
} from "@/labs/reconcile-loop/public/predictions";

function atRest(start: Loop): Loop {
  let loop = start;
  while (loop.phase !== "rest") loop = step(loop);
  return loop;
}

export function changesWhileOff(): string[] {
  const before = atRest(begin);
  const deeds: [string, Deed][] = [
    ["loop off", { kind: "switch" }],
    ["scale to 5", { kind: "scale", desired: 5 }],
    ["delete web-b", { kind: "delete", pod: "web-b" }],
    ["scale to 2", { kind: "scale", desired: 2 }],
    ["loop on", { kind: "switch" }],
  ];
  let loop = before;
  const lines = deeds.map(([name, deed]) => {
    loop = change(loop, deed);
    if (loop.phase !== "off") loop = atRest(loop);
    return `${name.padEnd(14)}desired=${loop.desired}  pods=${loop.pods.join(",")}`;
  });
  return [...lines, `created: ${loop.made - before.made}`];
}
