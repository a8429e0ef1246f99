/** Every stage has passed, but never in the same run. Pages and the terminal share these texts. */
export const en = {
  label: "Stages passed in different runs",
  run: "Each stage has passed, but in different runs. To finish, make all tests pass in one run.",
  submit:
    "Each stage has passed, but in different submissions. One submission has to pass them all.",
};

export const zh: typeof en = {
  label: "各阶段未同时通过",
  run: "每个阶段都曾通过，但不在同一次运行中。还需要让所有测试一次通过。",
  submit: "每个阶段都曾通过，但不在同一次提交中。还需要有一次提交通过所有这些阶段。",
};
