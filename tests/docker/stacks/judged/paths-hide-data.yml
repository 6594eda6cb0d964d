# RIGHT: All four leave their data behind when they move.
services:
  dotted:
    image: mariadb:11
    environment: {MARIADB_ROOT_PASSWORD: example}
    volumes: [/srv/shop.com:/var/lib/mysql]
  under-usr:
    image: postgres:17
    environment: {POSTGRES_PASSWORD: example}
    volumes: [/usr/local/pgdata:/var/lib/postgresql/data]
  chefs:
    image: postgres:17
    environment: {POSTGRES_PASSWORD: example}
    volumes: [/srv/chefs/db:/var/lib/postgresql/data]
  plain:
    image: postgres:17
    environment: {POSTGRES_PASSWORD: example}
    volumes: [/srv/cooks/db:/var/lib/postgresql/data]
