# exit: 1
# blames: banco
# finds: data-left-behind
version: "3.8"
services:
  banco:
    image: escola/postgres-com-extensoes:1
    environment:
      POSTGRES_PASSWORD: exemplo
    volumes:
      - dados:/var/lib/postgresql/data
volumes:
  dados:
