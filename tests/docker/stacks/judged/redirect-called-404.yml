# RIGHT: The router redirects, as it is meant to: Traefik 3.7.1 answers 302. Exit 0.
# WITH: --cluster "3 managers"
services:
  proxy:
    image: traefik:v3.7
    command: [--providers.swarm.exposedbydefault=false, "--entrypoints.web.address=:80", --ping]
    ports: ["80:80"]
    volumes: [/var/run/docker.sock:/var/run/docker.sock:ro]
    healthcheck: {test: traefik healthcheck --ping, interval: 5s}
    deploy:
      replicas: 2
      placement: {constraints: [node.role == manager]}
      update_config: {order: start-first}
  old:
    image: nginx:1.27
    healthcheck: {test: curl -f localhost, interval: 5s}
    deploy:
      replicas: 2
      update_config: {order: start-first}
      labels:
        - traefik.enable=true
        - traefik.swarm.lbswarm=true
        - traefik.http.routers.old.rule=Host(`old.example.com`)
        - traefik.http.routers.old.middlewares=moved
        - traefik.http.middlewares.moved.redirectregex.regex=^http://old.example.com/
        - traefik.http.middlewares.moved.redirectregex.replacement=http://new.example.com/
        - traefik.http.services.old.loadbalancer.server.port=80
