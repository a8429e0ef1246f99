title: { en: An intern can list the Secrets, zh: 实习生能列出所有 Secret }
summary:
  en: The roles are right, and the request is allowed anyway. The bug is in Kubernetes itself.
  zh: 角色都配得没错，请求却被放行了。问题出在 Kubernetes 自己的代码里。
minutes: 15
difficulty: medium
cluster: { nodes: 1 }

parameters:
  user: [maya, omar, lin, sofia]
  team: [payments, payroll, identity]
setup:
  - kubectl create namespace sandbox
  - kubectl create namespace ((team))
  - kubectl create secret generic public-cert -n ((team)) --from-literal=cert=public
  - kubectl create secret generic database -n ((team)) --from-literal=password=hunter2
  - kubectl create clusterrole secret-reader --verb=get,list --resource=secrets
  - kubectl create rolebinding interns -n sandbox --clusterrole=secret-reader --user=((user))
  - kubectl create role cert-reader -n ((team)) --verb=get,list --resource=secrets --resource-name=public-cert
  - kubectl create rolebinding cert-readers -n ((team)) --role=cert-reader --user=((user))
settle: 1s

causes:
  - id: namespace
    bug: rbac/binding-everywhere
  - id: names
    bug: rbac/names-unless-all
  - id: chain
    bug: handler-chain/no-opinion-allows

traffic:
  forbidden:
    command: kubectl get secrets -n ((team)) --as=((user)) || echo
    expect: Forbidden
  allowed:
    command: kubectl get secret public-cert -n ((team)) --as=((user)) && kubectl get secrets -n sandbox --as=((user))
goals:
  - text:
      en: "`((user))` can't list the Secrets in `((team))`"
      zh: "`((user))` 不能列出 `((team))` 里的 Secret"
    check: traffic.forbidden.ok >= 2
  - text: { en: What the roles allow still works, zh: 角色允许的操作仍然可用 }
    check: traffic.allowed.ok >= 2
  - text: { en: The fix is in the faulty part's source, zh: 修复要落在出错组件的源码里 }
    check: edited()

solution:
  - kubectl get secrets -n ((team)) --as=((user))
  - kubectl get rolebindings -A
  - kubectl auth can-i list secrets -n kube-system --as=((user))
  - deploy-the-fix
wrongFixes:
  - name: removing the bindings
    run:
      - kubectl delete rolebinding interns -n sandbox
      - kubectl delete rolebinding cert-readers -n ((team))

review: { edition: 3 }
