# RIGHT: A serious finding: three unrelated databases behind one name. Exit 1.
services:
  db:
    image: postgres:17
    environment: {POSTGRES_PASSWORD: example}
    volumes: [db:/var/lib/postgresql/data]
    deploy: {mode: global}
volumes:
  db:
