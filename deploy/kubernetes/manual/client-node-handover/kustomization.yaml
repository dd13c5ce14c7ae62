# An agent on each node, which hands its data directly to its next pod.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [client.yaml]
