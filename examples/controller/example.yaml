apiVersion: example.com/v1
kind: Page
metadata:
  name: hello
  namespace: reconcile-run
spec:
  title: Hello
  text: This page was published by my controller.
