# exit: 0
# finds: split-data
# RIGHT: at least a question of the code split-data.
# A key that is set or deleted in one Redis is unchanged in the other. Source: AdrienClement38/dockerswarm has this shape.
services:
  sessoes:
    image: redis:7-alpine
    deploy:
      replicas: 2
