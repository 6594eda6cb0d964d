# RIGHT: A serious finding for each. clean-exit stays dead after `docker stop` or one unhealthy spell, since nginx then
#   exits with 0. three-lives stays dead after its fourth crash, however far apart: without `window` the count runs
#   until the next update. Cures: `condition: any`; no `max_attempts`, or a `window`.
services:
  clean-exit:
    image: nginx:1.27
    ports: ["8080:80"]
    healthcheck: {test: curl -f localhost, interval: 5s}
    deploy:
      replicas: 3
      update_config: {order: start-first}
      restart_policy: {condition: on-failure}
  three-lives:
    image: nginx:1.27
    ports: ["8081:80"]
    healthcheck: {test: curl -f localhost, interval: 5s}
    deploy:
      replicas: 2
      update_config: {order: start-first}
      restart_policy: {condition: any, max_attempts: 3}
