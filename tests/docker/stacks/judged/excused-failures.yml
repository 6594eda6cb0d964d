# RIGHT: Neither ever starts, whatever the secret and the variable hold: db has the mount of PostgreSQL 17, and site
#   checks the wrong port. Both are serious findings.
services:
  db:
    image: postgres:18
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db_password}
    secrets: [db_password]
    volumes: [db:/var/lib/postgresql/data]
    deploy:
      placement: {constraints: [node.hostname == node2]}
  site:
    image: nginx:1.27
    environment: {RELEASE: "${RELEASE}"}
    ports: ["8080:80"]
    healthcheck: {test: "curl -f localhost:8080", interval: 5s}
    deploy:
      replicas: 2
      update_config: {order: start-first}
secrets:
  db_password: {external: true}
volumes:
  db:
