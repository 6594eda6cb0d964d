# RIGHT: Traefik reads the swarm from the socket, so it needs a manager: keep the constraint. Exit 0. Without the
#   constraint, proxy gets a serious finding.
services:
  proxy:
    image: traefik:v3.7
    command: [--providers.swarm.exposedbydefault=false, "--entrypoints.web.address=:80", --ping]
    ports: ["80:80"]
    volumes: [/var/run/docker.sock:/var/run/docker.sock:ro]
    healthcheck: {test: traefik healthcheck --ping, interval: 5s}
    deploy:
      placement: {constraints: [node.role == manager]}
      update_config: {order: start-first}
  site:
    image: nginx:1.27
    healthcheck: {test: curl -f localhost, interval: 5s}
    deploy:
      replicas: 2
      update_config: {order: start-first}
      labels:
        - traefik.enable=true
        - traefik.swarm.lbswarm=true
        - traefik.http.routers.site.rule=Host(`example.com`)
        - traefik.http.services.site.loadbalancer.server.port=80
