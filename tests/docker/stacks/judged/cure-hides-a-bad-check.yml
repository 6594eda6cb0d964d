# RIGHT: Never healthy: the check asks the published port, and nginx listens on 80. The cure is at the line of the
#   check. Exit 1 under any restart policy.
services:
  site:
    image: nginx:1.27
    ports: ["8080:80"]
    healthcheck: {test: "curl -f localhost:8080", interval: 5s}
    deploy:
      replicas: 2
      update_config: {order: start-first}
