import { defineLab, type LabDefinition } from "@/lib/grader/lab";

const lab: LabDefinition = defineLab({
  id: "counter",
  title: { en: "Count requests", zh: "统计请求数" },
  summary: { en: "A lab in the form of the first release.", zh: "一个采用首个版本格式的实验。" },
  minutes: 60,
  points: 10,
  files: [{ path: "counter.ts" }],
  lessons: ["durability"],
  buildsOn: [],
  startsAt: "count.adds",
  limits: { wallMs: 5000 },
});

export default lab;
