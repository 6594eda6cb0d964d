# RIGHT: Both lose requests in an update. For shop the cure keeps to one family of labels: `traefik.docker.lbswarm`, or
#   both labels as `traefik.swarm.*`. For chat, which has no virtual IP, it begins with `endpoint_mode: vip`.
x-site: &site
  image: nginx:1.27
  networks: [edge]
  healthcheck: {test: curl -f localhost, interval: 5s}
x-rolling: &rolling
  replicas: 2
  update_config: {order: start-first}
services:
  shop:
    <<: *site
    deploy:
      <<: *rolling
      labels:
        - traefik.enable=true
        - traefik.http.routers.shop.rule=Host(`shop.example.com`)
        - traefik.http.services.shop.loadbalancer.server.port=80
        - traefik.docker.network=edge
  chat:
    <<: *site
    deploy:
      <<: *rolling
      endpoint_mode: dnsrr
      labels:
        - traefik.enable=true
        - traefik.http.routers.chat.rule=Host(`chat.example.com`)
        - traefik.http.services.chat.loadbalancer.server.port=80
networks:
  edge: {external: true}
