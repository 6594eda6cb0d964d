# RIGHT: A cache is no data to keep, and a program that writes dumps is no database server. At most a remark; exit 0.
services:
  site:
    image: nginx:1.27
    ports: ["8080:80"]
    volumes: [cache:/var/cache/nginx]
    healthcheck: {test: curl -f localhost, interval: 5s}
    deploy:
      replicas: 2
      update_config: {order: start-first}
  backup:
    image: prodrigestivill/postgres-backup-local:17
    volumes: [dumps:/backups]
    deploy:
      placement: {constraints: [node.hostname == node2]}
      update_config: {order: start-first}
volumes:
  dumps:
  cache:
