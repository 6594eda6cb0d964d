# RIGHT: Two unrelated databases behind one name. The cure is `replicas: 1` and a constraint.
services:
  db:
    image: postgres:17
    environment: {POSTGRES_PASSWORD: example}
    volumes: [db:/var/lib/postgresql/data]
    deploy:
      replicas: 2
volumes:
  db:
