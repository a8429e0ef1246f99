import { placeholderTitle, toWrite } from "@/lib/content/check/placeholders";

function title(id: string): string {
  const { en, zh } = placeholderTitle(id);
  return `title: { en: "${en}", zh: "${zh}" }`;
}

/** A try-it that passes the check once its lesson has {@link tryItElement}. */
export const tryItFiles = (id: string): Record<string, string> => ({
  "mission.yaml": `kind: try-it
${title(id)}
minutes: 2
cluster: { nodes: 1 }
setup:
  - kubectl create deployment web --image=web
goals:
  - text: { en: Three pods are ready, zh: 三个 Pod 就绪 }
    check: size(readyPods("app=web")) == 3
`,
});

export const tryItElement = (id: string): string => `<Cluster mission="${id}">

\`\`\`sh
kubectl scale deployment web --replicas=3
\`\`\`

</Cluster>`;

/** A small mission that passes the check. */
export const missionFiles = (id: string, lesson: string): Record<string, string> => ({
  "mission.yaml": `${title(id)}
summary:
  en: "${toWrite.en} The pods run, but nobody can reach them."
  zh: "${toWrite.zh}Pod 都在运行，却没有人能访问。"
minutes: 5
difficulty: easy
cluster: { nodes: 1 }

parameters:
  app: [shop, billing, catalog, tickets]
setup:
  - kubectl create deployment ((app)) --image=guestbook:1.0 --replicas=2
  - kubectl expose deployment ((app)) --port=80 --target-port=8080
settle: 6s

causes:
  - id: selector
    setup:
      - kubectl patch service ((app)) -p '{"spec":{"selector":{"app":"((app))-v2"}}}'
    solution:
      - kubectl describe service ((app))
      - kubectl patch service ((app)) -p '{"spec":{"selector":{"app":"((app))"}}}'
  - id: port
    parameters:
      port: { from: 8081, to: 8099 }
    setup:
      - kubectl patch service ((app)) -p '{"spec":{"ports":[{"port":80,"targetPort":((port))}]}}'
    solution:
      - kubectl logs $(kubectl get pods -o name | head -1)
      - kubectl patch service ((app)) -p '{"spec":{"ports":[{"port":80,"targetPort":8080}]}}'
wrongFixes:
  - name: restart
    run: [kubectl rollout restart deployment/((app))]

traffic:
  visitors: { url: ((app)) }
goals:
  - text: { en: Five requests in a row succeed, zh: 连续五次请求成功 }
    check: traffic.visitors.ok >= 5
review: { edition: 3 }
`,
  "en.mdx": `${toWrite.en} Visitors can't reach \`((app))\`, although its pods are running. Get \`curl ((app))\` to work.

## Where to look {#hint-1}

Compare the Service's endpoints with the pods.

## The selector matched no pod {#cause-selector}

The Service selected \`app=((app))-v2\`, and no pod has that label.

## The target port was wrong {#cause-port}

The Service sent requests to port ((port)), but the app listens on 8080.

## What to remember {#debrief}

A Service finds its pods by their labels, and nothing checks its target port. See [the lesson](lesson:${lesson}).
`,
  "zh.mdx": `${toWrite.zh}\`((app))\` 的 Pod 都在运行，访客却访问不到。请让 \`curl ((app))\` 恢复正常。

## 从哪里入手 {#hint-1}

把 Service 的端点和 Pod 对比一下。

## 选择器没有选中任何 Pod {#cause-selector}

Service 选择的是 \`app=((app))-v2\`，没有 Pod 带这个标签。

## 目标端口写错了 {#cause-port}

Service 把请求转发到 ((port)) 端口，而应用监听的是 8080。

## 要点 {#debrief}

Service 靠标签找到 Pod，目标端口对不对则没有人检查。详见[课文](lesson:${lesson})。
`,
});
