apiVersion: v2
name: resources
description: What users of HashiCorp's chart write as custom resources.
version: 0.1.0
