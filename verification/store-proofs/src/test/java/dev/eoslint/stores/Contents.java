package dev.eoslint.stores;

import static java.util.stream.Collectors.joining;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.bson.Document;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import redis.clients.jedis.JedisPooled;

/** What a store has committed, as a connection beside the application sees it. */
interface Contents {

  static Contents of(Server server, int port) {
    String url = server.url(port);
    return switch (server) {
      case POSTGRESQL -> new Tables(new SingleConnectionDataSource(url, true), "public");
      case MYSQL -> new Tables(new SingleConnectionDataSource(url, true), "proof");
      case MONGODB -> new Documents(MongoClients.create(url));
      case REDIS -> new Keys(new JedisPooled(URI.create(url)));
    };
  }

  /** Removes all data, tables and indexes. */
  void clear();

  /** Removes all data, and keeps tables and indexes. */
  void empty();

  /** Runs a command in the store's own language. */
  void execute(String command);

  /** Returns one line for each row, document or key, sorted. */
  List<String> read();

  void close();

  record Tables(SingleConnectionDataSource source, String schema) implements Contents {

    @Override
    public void clear() {
      List<String> names = names();
      if (!names.isEmpty()) {
        execute("DROP TABLE " + String.join(", ", names));
      }
    }

    @Override
    public void empty() {
      execute(names().stream().map("DELETE FROM %s;"::formatted).collect(joining()));
    }

    @Override
    public void execute(String command) {
      jdbc().execute(command);
    }

    @Override
    public List<String> read() {
      return names().stream()
          .flatMap(name -> jdbc().queryForList("TABLE " + name).stream().map(row -> name + row))
          .sorted()
          .toList();
    }

    @Override
    public void close() {
      source.destroy();
    }

    List<String> names() {
      return jdbc()
          .queryForList(
              "SELECT table_name FROM information_schema.tables WHERE table_schema = ?",
              String.class,
              schema);
    }

    JdbcTemplate jdbc() {
      return new JdbcTemplate(source);
    }
  }

  record Documents(MongoClient client) implements Contents {

    @Override
    public void clear() {
      MongoDatabase admin = client.getDatabase("admin");
      if (!admin.runCommand(new Document("hello", 1)).containsKey("setName")) {
        admin.runCommand(new Document("replSetInitiate", new Document()));
      }
      database().drop();
    }

    @Override
    public void empty() {
      for (String name : database().listCollectionNames()) {
        database().getCollection(name).deleteMany(new Document());
      }
    }

    @Override
    public void execute(String command) {
      database().runCommand(Document.parse(command));
    }

    @Override
    public List<String> read() {
      List<String> all = new ArrayList<>();
      for (String name : database().listCollectionNames()) {
        database().getCollection(name).find().map(each -> name + new TreeMap<>(each)).into(all);
      }
      return all.stream().sorted().toList();
    }

    @Override
    public void close() {
      client.close();
    }

    private MongoDatabase database() {
      return client.getDatabase("proof");
    }
  }

  record Keys(JedisPooled redis) implements Contents {

    @Override
    public void clear() {
      redis.flushAll();
    }

    @Override
    public void empty() {
      clear();
    }

    @Override
    public void execute(String command) {
      redis.eval(command);
    }

    @Override
    public List<String> read() {
      return redis.keys("*").stream().map(key -> key + "=" + valueOf(key)).sorted().toList();
    }

    @Override
    public void close() {
      redis.close();
    }

    private Object valueOf(String key) {
      return switch (redis.type(key)) {
        case "list" -> redis.lrange(key, 0, -1);
        case "set" -> new TreeSet<>(redis.smembers(key));
        case "zset" -> redis.zrangeWithScores(key, 0, -1);
        case "hash" -> new TreeMap<>(redis.hgetAll(key));
        default -> redis.get(key);
      };
    }
  }
}
