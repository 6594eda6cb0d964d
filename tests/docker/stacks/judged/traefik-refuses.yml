# RIGHT: Traefik 3.7.1 answers 200 for good and 404 for the seven others, so each of those has `no-answer`. Its log, in
#   their order: "both Docker and Swarm labels are defined"; "field not found, node: networks"; "strconv.ParseBool";
#   "strconv.ParseInt"; "defining scheme or port is not allowed when URL is defined"; "HTTP service defined multiple
#   times with different configurations".
# WITH: --cluster "3 managers"
x-site: &site
  image: nginx:1.27
  networks: [edge]
  healthcheck: {test: curl -f localhost, interval: 5s}
x-rolling: &rolling
  replicas: 2
  update_config: {order: start-first}
services:
  proxy:
    image: traefik:v3.7
    command: [--providers.swarm, "--entrypoints.web.address=:80", --ping]
    networks: [edge]
    ports: ["80:80"]
    volumes: [/var/run/docker.sock:/var/run/docker.sock:ro]
    healthcheck: {test: traefik healthcheck --ping, interval: 5s}
    deploy:
      <<: *rolling
      placement: {constraints: [node.role == manager]}
  good:
    <<: *site
    deploy:
      <<: *rolling
      labels:
        - traefik.enable=true
        - traefik.swarm.lbswarm=true
        - traefik.http.routers.good.rule=Host(`good.example.com`)
        - traefik.http.services.good.loadbalancer.server.port=80
  mixed:
    <<: *site
    deploy:
      <<: *rolling
      labels:
        - traefik.enable=true
        - traefik.swarm.lbswarm=true
        - traefik.http.routers.mixed.rule=Host(`mixed.example.com`)
        - traefik.http.services.mixed.loadbalancer.server.port=80
        - traefik.docker.network=edge
  typo:
    <<: *site
    deploy:
      <<: *rolling
      labels:
        - traefik.enable=true
        - traefik.swarm.lbswarm=true
        - traefik.http.routers.typo.rule=Host(`typo.example.com`)
        - traefik.http.services.typo.loadbalancer.server.port=80
        - traefik.swarm.networks=edge
  not-a-switch:
    <<: *site
    deploy:
      <<: *rolling
      labels:
        - traefik.enable=yes
        - traefik.swarm.lbswarm=true
        - traefik.http.routers.not-a-switch.rule=Host(`not-a-switch.example.com`)
        - traefik.http.services.not-a-switch.loadbalancer.server.port=80
  not-a-number:
    <<: *site
    deploy:
      <<: *rolling
      labels:
        - traefik.enable=true
        - traefik.swarm.lbswarm=true
        - traefik.http.routers.not-a-number.rule=Host(`not-a-number.example.com`)
        - traefik.http.services.not-a-number.loadbalancer.server.port=80
        - traefik.http.routers.not-a-number.priority=high
  url-and-port:
    <<: *site
    deploy:
      <<: *rolling
      labels:
        - traefik.enable=true
        - traefik.swarm.lbswarm=true
        - traefik.http.routers.url-and-port.rule=Host(`url-and-port.example.com`)
        - traefik.http.services.url-and-port.loadbalancer.server.port=80
        - traefik.http.services.url-and-port.loadbalancer.server.url=http://good:80
  twin-a:
    <<: *site
    deploy:
      <<: *rolling
      labels:
        - traefik.enable=true
        - traefik.swarm.lbswarm=true
        - traefik.http.routers.twin-a.rule=Host(`twin-a.example.com`)
        - traefik.http.services.twin.loadbalancer.server.port=80
  twin-b:
    <<: *site
    deploy:
      <<: *rolling
      labels:
        - traefik.enable=true
        - traefik.swarm.lbswarm=true
        - traefik.http.routers.twin-b.rule=Host(`twin-b.example.com`)
        - traefik.http.services.twin.loadbalancer.server.port=80
        - traefik.http.services.twin.loadbalancer.passhostheader=false
networks:
  edge: {name: edge}
