package dev.eoslint.stores;

import java.util.List;

/** How each store is started on the loopback address. Commands run in a folder of their own. */
enum Server {
  POSTGRESQL(
      "spring.datasource.url",
      "jdbc:postgresql://127.0.0.1:PORT/postgres?user=proof",
      "initdb --pgdata=DATA --username=proof --auth=trust --no-sync --no-locale",
      "postgres -D DATA -h 127.0.0.1 -p PORT -F -B 16MB -N 20 --unix_socket_directories="),
  MYSQL(
      "spring.datasource.url",
      "jdbc:mysql://127.0.0.1:PORT/proof?user=root&createDatabaseIfNotExist=true&sslMode=DISABLED",
      "mysqld --no-defaults --initialize-insecure --datadir=DATA",
      "mysqld --no-defaults --datadir=DATA --bind-address=127.0.0.1 --port=PORT"
          + " --socket=mysql.sock --mysqlx=OFF --skip-log-bin --performance-schema=OFF"
          + " --innodb-buffer-pool-size=32M --innodb-log-buffer-size=4M"),
  /** Only a replica set has transactions. */
  MONGODB(
      "spring.data.mongodb.uri",
      "mongodb://127.0.0.1:PORT/proof?directConnection=true",
      "",
      "mongod --dbpath . --bind_ip 127.0.0.1 --port PORT --nounixsocket --replSet proof"
          + " --wiredTigerCacheSizeGB 0.25 --oplogSize 16"),
  REDIS(
      "spring.data.redis.url",
      "redis://127.0.0.1:PORT",
      "",
      "redis-server --bind 127.0.0.1 --port PORT --maxmemory 32mb");

  private final String key;
  private final String url;
  private final String setup;
  private final String start;

  Server(String key, String url, String setup, String start) {
    this.key = key;
    this.url = url;
    this.setup = setup;
    this.start = start;
  }

  /** Returns the line of {@code application.properties} that leads to it in a Boot version. */
  String setting(String boot) {
    String name =
        boot.startsWith("2.")
            ? key.replace("data.redis", "redis")
            : boot.startsWith("4.") ? key.replace("data.mongodb", "mongodb") : key;
    return name + "=" + url.replace("PORT", "${store.port}");
  }

  String url(int port) {
    return url.replace("PORT", Integer.toString(port));
  }

  /** Returns the commands that must end before it starts. */
  List<String> setup() {
    return setup.isEmpty() ? List.of() : List.of(setup);
  }

  String start() {
    return start;
  }
}
