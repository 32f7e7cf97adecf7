apiVersion: v2
name: time-operator
description: Runs networks of TIME Coin masternodes
type: application
version: 1.8.0
appVersion: 1.8.0
kubeVersion: ">=1.30.0-0"
