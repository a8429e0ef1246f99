changes:
  - file: admission_chain.ts
    from: "    await this.#round(attributes);\n    if (!reinvocation.shouldReinvoke) return;\n    reinvocation.isReinvoke = true;\n    await this.#round(attributes);\n"
    to: "    const again = await this.#round(this.#plugins, attributes);\n    reinvocation.isReinvoke = again.length > 0;\n    await this.#round(again, attributes);\n"
  - file: admission_chain.ts
    from: "  async #round(attributes: AdmissionAttributes): Promise<void> {\n    for (const plugin of this.#plugins) {\n      if (plugin.handles(attributes.operation)) await plugin.admit?.(attributes);\n    }\n"
    to: "  async #round(\n    plugins: readonly AdmissionPlugin[],\n    attributes: AdmissionAttributes,\n  ): Promise<AdmissionPlugin[]> {\n    const again: AdmissionPlugin[] = [];\n    for (const plugin of plugins) {\n      if (plugin.handles(attributes.operation)) await plugin.admit?.(attributes);\n      if (attributes.reinvocation?.shouldReinvoke) again.push(plugin);\n    }\n    return again;\n"
test: |
  t.admit(["limits", "sidecar"], ["sidecar"]).expect(["limits", "sidecar", "limits", "sidecar"]);
debrief:
  en: "The second round began at the plugin that had asked for it. But the plugins before it are the ones that missed its change, so an injected sidecar got no limits. Before 1.15, Kubernetes' built-in plugins missed a webhook's changes for the same reason: they did not run again. Test an order in which the interesting plugin is not the first."
  zh: "第二轮从提出要求的那个插件开始。可错过它的修改的，恰恰是排在它前面的插件，于是注入的 sidecar 得不到资源限制。1.15 之前，Kubernetes 的内置插件也因为不会再次运行而看不到 webhook 的修改。测试时，别总把关键的插件放在第一个。"
source: https://github.com/kubernetes/kubernetes/pull/78080
