# RIGHT: One remark that one machine is one point of failure. What the file cannot mend does not fail the run: exit 0.
# WITH: --cluster "1 manager"
services:
  site:
    image: nginx:1.27
    ports: ["8080:80"]
    healthcheck: {test: curl -f localhost, interval: 5s}
    deploy:
      replicas: 2
      update_config: {order: start-first}
  db:
    image: postgres:17
    environment: {POSTGRES_PASSWORD: example}
    volumes: [db:/var/lib/postgresql/data]
    deploy:
      placement: {constraints: [node.role == manager]}
  cache:
    image: memcached:1.6
volumes:
  db:
