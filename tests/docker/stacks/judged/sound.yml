# RIGHT: No finding, exit 0. `on-failure` and `max_attempts` are right for a job, and a volume on each node for an
#   agent.
services:
  site:
    image: nginx:1.27
    ports: ["8080:80"]
    healthcheck: {test: curl -f localhost, interval: 5s}
    deploy:
      replicas: 3
      update_config: {order: start-first, parallelism: 1, failure_action: rollback, monitor: 30s}
  migrate:
    image: alpine:3.20
    command: [echo, migrated]
    deploy:
      restart_policy: {condition: on-failure, max_attempts: 3}
  agent:
    image: fluent/fluent-bit:4.2.2
    volumes: [offsets:/offsets]
    deploy:
      mode: global
      update_config: {failure_action: rollback}
volumes:
  offsets:
