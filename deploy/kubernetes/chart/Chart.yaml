apiVersion: v2
name: tribune
description: Service discovery, health checks, key/value storage, locks and DNS; a drop-in replacement for Consul
type: application
version: 0.6.0
appVersion: 0.6.0
kubeVersion: ">=1.27.0-0"
