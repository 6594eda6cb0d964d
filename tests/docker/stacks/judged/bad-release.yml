# RIGHT: A release that crashes at its start is tried. Here it replaces all three workers at once and nothing rolls
#   back: a serious finding. Cure: `parallelism: 1`, `failure_action: rollback`.
services:
  worker:
    image: registry.example.com/shop/mailer:1.4
    deploy:
      replicas: 3
      update_config: {parallelism: 0, failure_action: continue}
