# An agent on each node, which starts empty in each new pod.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [client.yaml]
