# RIGHT: The pause in an update is the price of one writer. `start-first` is not suggested, and a file that has it gets
#   a serious finding. Exit 0.
services:
  documents:
    image: couchdb:3
    environment: {COUCHDB_USER: admin, COUCHDB_PASSWORD: example}
    ports: ["5984:5984"]
    volumes: [documents:/opt/couchdb/data]
    healthcheck: {test: "curl -f localhost:5984", interval: 5s}
    deploy:
      placement: {constraints: [node.hostname == node2]}
volumes:
  documents:
