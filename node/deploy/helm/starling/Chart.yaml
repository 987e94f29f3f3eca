apiVersion: v2
name: starling
description: A replicated store for Redis clients that balances itself
type: application
version: 0.4.0
appVersion: 0.4.0
kubeVersion: ">=1.27.0-0"
