apiVersion: v2
name: vertikv
description: A distributed, transactional key-value database that speaks the Redis protocol
type: application
# ReleasesTest writes both versions from the project's pom.xml.
version: 1.2.0
appVersion: 1.2.0
kubeVersion: ">=1.29.0-0"
keywords: [database, redis, raft]
