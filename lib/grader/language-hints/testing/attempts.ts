/** First attempts at the first two labs, as somebody who writes Python or Go might type them. Model-written. */
export interface Attempt {
  readonly lab: string;
  readonly stage: string;
  readonly file: string;
  readonly language: "Python" | "Go";
  /** Replaces the part of the reference that `replaces` matches. */
  readonly code: string;
  readonly replaces: RegExp;
}

type Task = Omit<Attempt, "language" | "code">;

function attemptsAt(task: Task, python: readonly string[], go: readonly string[]): Attempt[] {
  return [
    ...python.map((code): Attempt => ({ ...task, language: "Python", code })),
    ...go.map((code): Attempt => ({ ...task, language: "Go", code })),
  ];
}

const plan = "\n  return { create: missing, delete: extra };";
const missing = "const missing = Math.max(desired - actual.length, 0);\n  ";
const extra = "\n  const extra = actual.slice(desired);";

const counting = attemptsAt(
  {
    lab: "reconcile-loop",
    stage: "missing",
    file: "reconcile.ts",
    replaces: /const missing[^]*\};/,
  },
  [
    `const missing = desired - len(actual);${extra}`,
    `const missing = max(0, desired - len(actual));${extra}`,
    `missing = max(desired - actual.length, 0)${extra}`,
    `const missing = desired - actual.length if desired > actual.length else 0${extra}`,
    `const missing = 0;\n  if (desired > actual.length) { missing = desired - actual.length }${extra}`,
    `let missing = 0\n  if desired > len(actual):\n    missing = desired - len(actual)${extra}`,
    `const missing = Math.max(desired - actual.length, 0)  # never negative${extra}`,
    `${missing}const extra: string[] = actual[desired:];`,
    `${missing}const extra = actual[:len(actual) - desired] if len(actual) > desired else []`,
    `${missing}const extra = [name for i, name in enumerate(actual) if i >= desired]`,
    `${missing}const extra: string[] = [];\n  for i in range(desired, len(actual)):\n    extra.append(actual[i])`,
    `${missing}const extra: string[] = [];\n  while (actual.length > desired) extra.append(actual.pop());`,
    `${missing}const extra: string[] = [];\n  while (actual.length > desired) { extra.push(actual[-1]); actual.pop(); }`,
    `${missing}const keep = actual.slice(0, desired);\n  const extra = actual.filter((name) => !(name in keep));`,
    `${missing}const extra = list(set(actual) - set(actual[:desired]))`,
    `diff = desired - len(actual)\n  missing = 0\n  extra = []\n  if diff > 0:\n    missing = diff\n  elif diff < 0:\n    extra = actual[diff:]`,
  ].map((code) => code + plan),
  [
    `missing := desired - len(actual)${extra}`,
    `missing := max(desired-len(actual), 0)\n  extra := actual[desired:]`,
    `let missing = desired - actual.length\n  if missing < 0 {\n    missing = 0\n  }${extra}`,
    `var missing int\n  if n := len(actual); n < desired {\n    missing = desired - n\n  }${extra}`,
    `const missing = int(math.Max(0, float64(desired-len(actual))))${extra}`,
    `${missing}var extra []string\n  for i := desired; i < len(actual); i++ {\n    extra = append(extra, actual[i])\n  }`,
    `${missing}extra := []string{}\n  for i, name := range actual {\n    if i >= desired {\n      extra = append(extra, name)\n    }\n  }`,
    `${missing}let extra: string[] = nil;\n  extra = append([], actual[desired:]...)`,
  ].map((code) => code + plan),
);

const creating = "for (let i = 0; i < plan.create; i++) await pods.create(newPod(web));\n  ";
const deleting = "\n  for (const name of plan.delete) await pods.delete(name);";

const acting = attemptsAt(
  {
    lab: "reconcile-loop",
    stage: "drift",
    file: "controller.ts",
    replaces: /for \(let i = 0[^]*?delete\(nameOf\(pod\)\);/,
  },
  [
    "for _ in range(plan.create):\n    await pods.create(newPod(web))\n  for name in plan.delete:\n    await pods.delete(name)",
    `for (const i of range(plan.create)) { await pods.create(newPod(web)); }${deleting}`,
    `for (i in range(plan["create"])) { await pods.create(newPod(web)) }${deleting}`,
    `${creating}for (name in plan.delete) { await pods.delete(name) }`,
    `${creating}for (const name in plan.delete) { await pods.delete(name) }`,
    `${creating}await asyncio.gather(*[pods.delete(name) for name in plan.delete])`,
  ],
  [
    "for i := 0; i < plan.create; i++ {\n    await pods.create(newPod(web))\n  }\n  for _, name := range plan.delete {\n    await pods.delete(name)\n  }",
    `for range plan.create {\n    await pods.Create(newPod(web))\n  }${deleting}`,
    `${creating}for (const name of plan.delete) await pods.Delete(name);`,
    `${creating}for (const name of plan.delete) {\n    if err := await pods.delete(name); err != nil {\n      return err\n    }\n  }`,
  ],
);

const sandbox = { lab: "runtime-adapter", stage: "sandbox", file: "sandbox.ts" };
const create = "await docker.createContainer(sandboxName(config), { image: pauseImage, labels })";
const labels = "const labels = { ...dockerLabels(config), [typeLabel]: sandboxType };\n  ";
const start = "\n  await docker.startContainer(id);\n  return id;";

const running = attemptsAt(
  { ...sandbox, replaces: /const id = [^]*?return id;/ },
  [
    `labels = dockerLabels(config)\n  labels[typeLabel] = sandboxType\n  id = ${create}${start}`,
    `const labels = {**dockerLabels(config), [typeLabel]: sandboxType}\n  const id = ${create}${start}`,
    `const labels = dockerLabels(config)\n  labels.update({ [typeLabel]: sandboxType })\n  const id = ${create}${start}`,
    `const labels = dockerLabels(config) | { [typeLabel]: sandboxType }\n  const id = ${create}${start}`,
    `const labels = { ...dockerLabels(config), typeLabel: sandboxType }\n  const id = ${create}${start}`,
    `${labels}const id = await docker.createContainer(sandboxName(config), image=pauseImage, labels=labels)${start}`,
    `${labels}const id = await docker.create_container(sandboxName(config), { image: pauseImage, labels })${start}`,
  ],
  [
    `${labels}id, err := ${create}\n  if err != nil {\n    return "", err\n  }${start}`,
    `${labels}const id = await docker.createContainer(sandboxName(config), DockerContainerConfig{image: pauseImage, labels: labels})${start}`,
    `${labels}const id = ${create};\n  await docker.startContainer(id);\n  return id, nil`,
  ],
);

const state = attemptsAt(
  { ...sandbox, replaces: /return state === .*/ },
  [
    'return "SANDBOX_READY" if state == "running" else "SANDBOX_NOTREADY"',
    'if state == "running":\n    return "SANDBOX_READY"\n  else:\n    return "SANDBOX_NOTREADY"',
    'if (state in ["running"]) return "SANDBOX_READY";\n  return "SANDBOX_NOTREADY";',
    'return { running: "SANDBOX_READY" }.get(state, "SANDBOX_NOTREADY")',
  ],
  [
    'if state == "running" {\n    return "SANDBOX_READY"\n  }\n  return "SANDBOX_NOTREADY"',
    'switch state {\n  case "running":\n    return "SANDBOX_READY"\n  default:\n    return "SANDBOX_NOTREADY"\n  }',
  ],
);

export const attempts: readonly Attempt[] = [...counting, ...acting, ...running, ...state];
