# An agent on each node, which hands its data to its next pod. Use it in place of `client`.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [client.yaml]
