/** The notes and the lab that the check adds to a new course. */
import { readExample } from "../helpers/doc-examples";

export const notes: Record<string, string> = {
  "queues.md": "# Queues\n\nA queue keeps its order.\n",
  "counting.mdx": 'import Tally from "./tally";\n\n# Counting\n\n<Tally start={41} />\n',
  "tally.jsx": `import { useState } from "react";

export default function Tally({ start }) {
  const [count, setCount] = useState(start);
  return <button onClick={() => setCount(count + 1)}>{"Tally " + count}</button>;
}
`,
};

const retry = readExample("authoring-faults.md", "solution/retry.ts");
const retryTest = readExample("authoring-faults.md", "retry.test.ts");

/** This is the guide's stage with lost messages. Its hidden test runs more schedules. */
export const simulatedLab: Record<string, string> = {
  "README.md": "# Ask again\n\nAsk for the time until a reply comes.\n",
  "starter/retry.ts": retry.replace(/.*timer.*\n/g, ""),
  "solution/retry.ts": retry,
  "retry.test.ts": retryTest,
  "retry.hidden.test.ts": retryTest.replace("count: 20", "count: 40"),
};
