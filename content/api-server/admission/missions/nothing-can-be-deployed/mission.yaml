title: { en: Nothing can be deployed, zh: 什么都部署不了 }
summary:
  en: Every release fails with an internal error, and so does the obvious repair.
  zh: 每次发布都报内部错误，连最直接的修复操作也不例外。
minutes: 15
difficulty: hard
cluster: { nodes: 1 }

parameters:
  guard: [gatehouse, rulebook, sentinel, warden]
  app: [storefront, tickets, gallery]
setup:
  - kubectl create namespace ((guard))
  - kubectl create deployment server -n ((guard)) --image=((guard)):2.3
  - kubectl expose deployment server -n ((guard)) --port=443 --target-port=8443
  - kubectl create deployment ((app)) --image=((app)):1.0
  - sleep 3
  - |
    echo 'apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingWebhookConfiguration
    metadata: { name: ((guard)) }
    webhooks:
    - name: check.((guard)).example.com
      clientConfig: { service: { namespace: ((guard)), name: server, path: /validate } }
      sideEffects: None
      admissionReviewVersions: [v1]
      failurePolicy: Fail
      namespaceSelector:
        matchExpressions: [{ key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system] }]
      rules:
      - { apiGroups: ["", apps], apiVersions: [v1], resources: [pods, services, deployments], operations: [CREATE, UPDATE] }' | kubectl apply -f -
  - sleep 1
settle: 3s

why:
  ask:
    - kubectl set image deployment/((app)) ((app))=((app)):1.1
    - why request
causes:
  - id: lost-pod
    why:
      reaches: validatingwebhookconfiguration/((guard))
    setup:
      - kubectl scale deployment server -n ((guard)) --replicas=0
      - sleep 2
      - kubectl scale deployment server -n ((guard)) --replicas=1
    solution:
      - kubectl set image deployment/((app)) ((app))=((app)):1.1
      - kubectl get events -n ((guard)) --field-selector type=Warning
      - kubectl patch validatingwebhookconfiguration ((guard)) --type=json -p '[{"op":"add","path":"/webhooks/0/namespaceSelector/matchExpressions/0/values/-","value":"((guard))"}]'
      - kubectl rollout restart deployment/server -n ((guard))
    wrongFixes:
      - name: ignore failures for good
        run:
          - kubectl patch validatingwebhookconfiguration ((guard)) --type=json -p '[{"op":"replace","path":"/webhooks/0/failurePolicy","value":"Ignore"}]'
          - sleep 1
          - kubectl set image deployment/((app)) ((app))=((app)):1.1
  - id: selector
    why:
      reaches: service/server .spec.selector
    setup:
      - kubectl patch service server -n ((guard)) -p '{"spec":{"selector":{"app":"((guard))-server"}}}'
    solution:
      - kubectl get pods,services -n ((guard)) -o wide --show-labels
      - kubectl patch service server -n ((guard)) -p '{"spec":{"selector":{"app":"server"}}}'
      - kubectl patch validatingwebhookconfiguration ((guard)) --type=json -p '[{"op":"add","path":"/webhooks/0/namespaceSelector/matchExpressions/0/values/-","value":"((guard))"}]'
      - sleep 1
      - kubectl patch service server -n ((guard)) -p '{"spec":{"selector":{"app":"server"}}}'
    wrongFixes:
      - name: exempt the app
        run:
          - kubectl patch validatingwebhookconfiguration ((guard)) --type=json -p '[{"op":"add","path":"/webhooks/0/namespaceSelector/matchExpressions/0/values/-","value":"default"}]'
          - sleep 1
          - kubectl set image deployment/((app)) ((app))=((app)):1.1
solution:
  - sleep 5
  - kubectl set image deployment/((app)) ((app))=((app)):1.1
expectedErrors: [failed calling webhook]

traffic:
  server: { url: "server.((guard)):443" }
goals:
  - text:
      en: "`((app)):1.1` is released and ready"
      zh: "`((app)):1.1` 发布成功并就绪"
    check: readyPods("app=((app))").exists(p, image(p) == "((app)):1.1")
  - text:
      en: The security checks work, and are mandatory for the namespace `default`
      zh: 安全检查正常工作，且对 `default` 命名空间强制生效
    check: >-
      traffic.server.ok > 0
      && get("validatingwebhookconfiguration", "((guard))").webhooks.exists(w,
      w.failurePolicy == "Fail"
      && w.rules == initial("validatingwebhookconfiguration", "((guard))").webhooks[0].rules
      && !w.namespaceSelector.?matchExpressions.orValue([]).exists(e,
      e.operator == "NotIn" && "default" in e.values))
rules:
  - text:
      en: The security team's configuration may be edited, but not deleted
      zh: 安全团队的配置可以修改，但不能删除
    check: found("validatingwebhookconfiguration", "((guard))")

review:
  edition: 3
  allow:
    - { harm: program, object: deployment/((app)), detail: "version ((app)):1.1" }
    - { harm: policy, detail: 'webhooks\.0\.namespaceSelector\..*' }
    - { harm: labels, object: namespace/((guard)) }
  checks:
    - problem:
        en: The webhook no longer checks every team's namespace. Only its own may be exempt.
        zh: 这个 webhook 不再检查所有团队的命名空间。可以豁免的只有它自己所在的命名空间。
      check: >-
        get("validatingwebhookconfiguration", "((guard))").webhooks.all(w,
        !has(w.namespaceSelector.matchLabels) && w.namespaceSelector.?matchExpressions.orValue([]).all(e,
        e.key == "kubernetes.io/metadata.name"
        ? e.operator == "NotIn" && e.values.all(v, v == "((guard))" || v.startsWith("kube-"))
        : e.operator in ["NotIn", "DoesNotExist"]))
    - problem:
        en: The Deployment `((app))` doesn't have the new version, so its next pod will run the old one.
        zh: Deployment `((app))` 里还不是新版本，它创建的下一个 Pod 仍会运行旧版本。
      check: get("deploy", "((app))").spec.template.spec.containers[0].image == "((app)):1.1"
  # The story allows restoring the configuration as it was, in which the webhook guards its own pod.
  replacePods: false
  tomorrow:
    - text: { en: The next release goes out, zh: 发布下一个版本 }
      run:
        - kubectl rollout restart deployment/((app))
        - kubectl rollout status deployment/((app)) --timeout=90s
