import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "config-resolver",
  title: { en: "Work out which port wins", zh: "到底哪个端口生效" },
  summary: {
    en: "Build a configuration loader that merges flags, environment variables, a file and defaults. It explains where each value came from, and reloads a changed file completely or not at all.",
    zh: "实现一个配置加载器：合并命令行参数、环境变量、配置文件和默认值，说清每个值的来源；文件变更时，要么全部生效，要么保持原样。",
  },
  built: {
    en: "You have built layered configuration like that of Viper or Spring Boot, and a reload that keeps serving when the new file is bad, as nginx does.",
    zh: "你实现了 Viper、Spring Boot 那样的分层配置，也实现了 nginx 那样的热加载：新配置有误时，服务照常运行。",
  },
  stages: { flags: 17, file: 15, environment: 29, resolve: 21, reload: 16, watch: 10 },
  points: 20,
  files: [
    { path: "flags.ts", stage: "flags" },
    { path: "file.ts", stage: "file" },
    { path: "environment.ts", stage: "environment" },
    { path: "resolve.ts", stage: "resolve" },
    { path: "reload.ts", stage: "reload" },
    { path: "watch.ts", stage: "watch" },
    { path: "settings.ts", readonly: true },
  ],
  notNeededBy: {
    "flags.ts": ["file", "environment", "watch"],
    "file.ts": ["environment", "watch"],
    "environment.ts": ["watch"],
    "resolve.ts": ["watch"],
    "reload.ts": ["watch"],
  },
  buildsOn: [],
  public: ["behaviours/"],
  startsAt: "flags.forms",
  referenceFuel: 31,
});
