# exit: 1
# blames: db
# never: program of blog failed here, perhaps because of the rehearsal|programa de blog falhou aqui
# cluster: 1 manager
# RIGHT: blog fails because db never starts, not because of a folder that the rehearsal lacks.
# Source: the same file with a sound mount; AdrianChicaiza/WordpressDocker has this slip.
services:
  db:
    image: mysql:8.4
    environment: {MYSQL_ROOT_PASSWORD: x, MYSQL_DATABASE: wordpress}
    volumes: ["dados:./mysql:/var/lib/mysql"]
  blog:
    image: wordpress
    environment: {WORDPRESS_DB_HOST: db, WORDPRESS_DB_USER: root, WORDPRESS_DB_PASSWORD: x}
    ports: ["80:80"]
    volumes: ["./temas:/var/www/html/wp-content/themes"]
volumes:
  dados: {}
