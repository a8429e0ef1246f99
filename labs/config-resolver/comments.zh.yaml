# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: Stage 3. Returns the environment variables that the kubelet gives the pod's first container, given the Services and ConfigMaps in its namespace. This is a subset of the kubelet's `makeEnvironmentVariables`.
  zh: 阶段 3：根据同一命名空间的 Service 和 ConfigMap，算出 kubelet 为 Pod 的第一个容器设置的环境变量。这是 kubelet 中 `makeEnvironmentVariables` 的简化版。
- en: Stage 3. Picks the program's settings out of its environment.
  zh: 阶段 3：从环境变量中挑出服务器的配置项。
- en: "Stage 2. Parses config.yaml, a flat list of `key: value` lines."
  zh: "阶段 2：解析 config.yaml，每行一个 `key: value`，没有嵌套。"
- en: Stage 1. Parses arguments such as `--ws-port=4000` and `--ws-port 4000`.
  zh: 阶段 1：解析 `--ws-port=4000`、`--ws-port 4000` 这样的参数。
- en: Stage 5. Resolves the sources and applies the resulting configuration to the server, completely or not at all. Returns all errors and warnings.
  zh: 阶段 5：根据各来源算出配置并应用到服务器，要么全部生效，要么保持原样。返回所有错误和警告。
- en: Stage 4. Merges the sources, setting by setting, and validates the result.
  zh: 阶段 4：逐项合并各个来源，并校验结果。
- en: The setting's name, and its key in the file.
  zh: 配置项的名称，也是它在文件中的键。
- en: An old flag that still works.
  zh: 已弃用但仍然有效的旧参数。
- en: Whether the port may be 0, which turns the listener off.
  zh: 端口是否可以设为 0，即不监听。
- en: One source's value for one setting, before validation.
  zh: 某个来源为某个配置项提供的值，尚未校验。
- en: "Where the value came from: `--ws-port`, `WS_PORT`, `config.yaml:2` or `default`."
  zh: 这个值的出处：`--ws-port`、`WS_PORT`、`config.yaml:2` 或 `default`。
- en: Whether a problem is an error, which rejects the whole configuration. Other problems are warnings.
  zh: 判断问题是否属于错误。只要有错误，整份配置就不能使用；其余的问题只是警告。
- en: One parsed source. It has at most one entry per setting.
  zh: 一个来源的解析结果，每个配置项最多一条。
- en: The contents of config.yaml.
  zh: config.yaml 的内容。
- en: The origins of the overridden values, highest precedence first.
  zh: 被覆盖的各个值的出处，按优先级从高到低排列。
- en: One value per setting, in the order of `settings`.
  zh: 每个配置项的最终取值，顺序与 `settings` 相同。
- en: The final configuration. Omitted if any problem is an error.
  zh: 最终配置。存在错误时省略。
- en: The program being configured.
  zh: 使用这份配置的服务器。
- en: The active configuration. Empty before the first load.
  zh: 当前生效的配置，首次加载前为空。
- en: Opens a port. Throws if it's in use, even by this server.
  zh: 监听一个端口。端口已被占用时抛出异常，即使占用者是本服务器。
- en: Closes a port and drops its connections.
  zh: 关闭端口，并断开上面的连接。
- en: Switches to a configuration in one step. Its ports must be open.
  zh: 一次性切换到新配置，其中的端口必须已在监听。
- en: Stage 6. Polls a file forever, and calls `onChange` when two consecutive reads return the same new contents. `loaded` is what the program started with. `read` returns undefined while the file is missing.
  zh: 阶段 6：持续轮询文件，新内容稳定后调用 `onChange`。`loaded` 是服务器启动时加载的内容；文件不存在时，`read` 返回 undefined。
