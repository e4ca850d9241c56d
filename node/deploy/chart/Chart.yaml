apiVersion: v2
name: muster
description: A pager and incident tool on a leaderless cluster
type: application
version: 0.7.0
appVersion: 0.7.0
annotations:
  licenses: Apache-2.0
