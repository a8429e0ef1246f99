changes:
  - file: rules.ts
    from: inScope(rule.scope, attributes.namespace, resource) &&
    to: inScope(rule.scope, attributes.namespace) &&
  - file: rules.ts
    from: "function inScope(\n  scope: RuleWithOperations[\"scope\"],\n  namespace: string,\n  { group, resource }: GroupVersionResource,\n): boolean {"
    to: "function inScope(scope: RuleWithOperations[\"scope\"], namespace: string): boolean {"
  - file: rules.ts
    from: ' || (group === "" && resource === "namespaces");'
    to: ;
test: |
  t.matches({ resources: ["*"], scope: "Cluster" }, "namespaces").expect(true);
debrief:
  en: "`inScope` took every request with a namespace for a namespaced one. But a request for a Namespace has that object's own name there. In 2020, a downstream admission plugin with this assumption began to look for quotas in namespaces that were still being created. When one field stands in for a property, look for the object where the two differ."
  zh: "`inScope` 认为只要请求带有命名空间，对象就属于某个命名空间。可是针对 Namespace 的请求，这个字段填的是它自己的名字。2020 年，一个下游准入插件就因为这个假设，跑到尚未创建完的命名空间里去查配额。用某个字段来推断一种属性时，要找一找两者不一致的对象。"
source: https://github.com/kubernetes/kubernetes/pull/95012
