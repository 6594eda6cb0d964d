# RIGHT: One PostgreSQL on an export is sound: exit 0, and no word of more replicas. With `replicas: 2` it is a serious
#   finding, two servers on the same files.
services:
  db:
    image: postgres:17
    environment: {POSTGRES_PASSWORD: example}
    volumes: [db:/var/lib/postgresql/data]
volumes:
  db:
    driver_opts: {type: nfs, o: "addr=192.0.2.10,rw", device: ":/export/db"}
