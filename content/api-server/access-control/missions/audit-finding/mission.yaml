title: { en: An audit finding, zh: 审计发现的越权 }
summary:
  en: A status page can read the payment keys, and nobody remembers allowing that.
  zh: 状态页竟然能读取支付密钥，却没人记得给过它这个权限。
minutes: 12
difficulty: medium
cluster: { nodes: 1 }

parameters:
  account: [status-page, wallboard, uptime, dashboard]
  vault: [payments, billing, checkout]
  role: [archiver, snapshotter, exporter]
  user: system:serviceaccount:tools:((account))
setup:
  - kubectl create namespace tools
  - kubectl create namespace ((vault))
  - kubectl create serviceaccount ((account)) -n tools
  - kubectl create serviceaccount backup -n tools
  - kubectl create secret generic gateway -n ((vault)) --from-literal=key=example
  - kubectl create clusterrolebinding ((account)) --clusterrole=view --serviceaccount=tools:((account))
  - kubectl create clusterrole ((role)) --verb=get,list --resource=secrets
  - kubectl create rolebinding developers -n ((vault)) --clusterrole=view --group=developers
  - kubectl create rolebinding owners -n ((vault)) --clusterrole=admin --user=mei
settle: 2s

why:
  ask:
    - kubectl get secret gateway -n ((vault)) --as=((user))
    - why request get secret gateway
causes:
  - id: group
    why:
      reaches: clusterrolebinding/nightly .subjects
    setup:
      - kubectl create clusterrolebinding nightly --clusterrole=((role)) --group=system:serviceaccounts:tools
    solution:
      - kubectl get clusterrolebindings -o wide | grep tools
      - kubectl patch clusterrolebinding nightly -p '{"subjects":[{"kind":"ServiceAccount","namespace":"tools","name":"backup"}]}'
  - id: aggregation
    why:
      reaches: clusterrole/((role)) .metadata.labels
    setup:
      - kubectl create clusterrolebinding nightly --clusterrole=((role)) --serviceaccount=tools:backup
      - kubectl label clusterrole ((role)) rbac.authorization.k8s.io/aggregate-to-view=true
    solution:
      - kubectl describe clusterrole view | grep secrets
      - kubectl get clusterroles -l rbac.authorization.k8s.io/aggregate-to-view=true
      - kubectl label clusterrole ((role)) rbac.authorization.k8s.io/aggregate-to-view-
    wrongFixes:
      - name: remove the account's binding
        run: [kubectl delete clusterrolebinding ((account))]
  - id: user-name
    why:
      reaches: rolebinding/nightly .subjects
    setup:
      - kubectl create rolebinding nightly -n ((vault)) --clusterrole=((role)) --serviceaccount=tools:backup --user=((user))
    solution:
      - kubectl get rolebindings -n ((vault)) -o wide
      - kubectl patch rolebinding nightly -n ((vault)) -p '{"subjects":[{"kind":"ServiceAccount","namespace":"tools","name":"backup"}]}'

traffic:
  audit:
    command: >-
      kubectl get secret gateway -n ((vault)) --as=((user))
      || kubectl get secrets -n ((vault)) --as=((user)) || echo refused
    expect: ^refused
  work:
    command: >-
      kubectl get pods -A --as=((user))
      && kubectl get secrets -n ((vault)) --as=system:serviceaccount:tools:backup
goals:
  - text:
      en: "`((account))` can't read the Secrets in `((vault))`"
      zh: "`((account))` 无法读取 `((vault))` 里的 Secret"
    check: traffic.audit.ok >= 3
  - text:
      en: "`((account))` can still list all pods, and `backup` can still read those Secrets"
      zh: "`((account))` 仍能列出所有 Pod，`backup` 仍能读取这些 Secret"
    check: traffic.work.ok >= 2
rules:
  - text:
      en: The Secret is not deleted
      zh: 不能删除 Secret
    check: found("secret", "((vault))/gateway")

wrongFixes:
  - name: delete the role that reads Secrets
    run: [kubectl delete clusterrole ((role))]

review:
  edition: 3
  allow:
    - { harm: deleted, object: "(cluster)?rolebinding/(.*nightly|((account)))|clusterrole/((role))" }
  tomorrow:
    - text:
        en: The auditors check that only the owners and `backup` can read the Secrets
        zh: 审计人员核实：只有负责人和 `backup` 能读取这些 Secret
      run: [kubectl auth can-i list secrets -n ((vault)) --as=mei]
      mustFail:
        - kubectl auth can-i list secrets -n ((vault)) --as=system:serviceaccount:tools:new-tool
        - kubectl auth can-i list secrets -n ((vault)) --as=dana --as-group=developers
        - kubectl auth can-i list secrets -n default --as=((user))
    - text: { en: The developers and the backup do their work, zh: 开发人员和备份任务照常工作 }
      run:
        - kubectl auth can-i list deployments.apps -n ((vault)) --as=dana --as-group=developers
        - kubectl get secret gateway -n ((vault)) --as=system:serviceaccount:tools:backup
