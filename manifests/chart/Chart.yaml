apiVersion: v2
name: time-operator
description: Runs networks of TIME Coin masternodes
type: application
version: 1.2.0
appVersion: 1.2.0
kubeVersion: ">=1.29.0-0"
