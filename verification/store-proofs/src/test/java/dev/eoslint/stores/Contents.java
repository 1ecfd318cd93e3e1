package dev.eoslint.stores;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import java.net.URI;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.bson.Document;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import redis.clients.jedis.Jedis;

/** What a store has committed, as a connection beside the application sees it. */
interface Contents {

  static Contents of(Server server, int port) {
    String url = server.url(port);
    return switch (server) {
      case POSTGRESQL -> new Tables(url, "public");
      case MYSQL -> new Tables(url, "proof");
      case MONGODB -> new Documents(url);
      case REDIS -> new Keys(URI.create(url));
    };
  }

  /** Removes all data, tables and indexes. */
  void clear();

  /** Runs a command in the store's own language. */
  void execute(String command);

  /** Returns one line for each row, document or key, sorted. */
  List<String> read();

  record Tables(JdbcTemplate jdbc, String schema) implements Contents {

    Tables(String url, String schema) {
      this(new JdbcTemplate(new DriverManagerDataSource(url)), schema);
    }

    @Override
    public void clear() {
      List<String> names = names();
      if (!names.isEmpty()) {
        execute("DROP TABLE " + String.join(", ", names));
      }
    }

    @Override
    public void execute(String command) {
      jdbc.execute(command);
    }

    @Override
    public List<String> read() {
      return names().stream()
          .flatMap(name -> jdbc.queryForList("TABLE " + name).stream().map(row -> name + row))
          .sorted()
          .toList();
    }

    private List<String> names() {
      return jdbc.queryForList(
          "SELECT table_name FROM information_schema.tables WHERE table_schema = ?",
          String.class,
          schema);
    }
  }

  record Documents(String url) implements Contents {

    @Override
    public void clear() {
      try (MongoClient client = MongoClients.create(url)) {
        MongoDatabase admin = client.getDatabase("admin");
        if (!admin.runCommand(new Document("hello", 1)).containsKey("setName")) {
          admin.runCommand(new Document("replSetInitiate", new Document()));
        }
        client.getDatabase("proof").drop();
      }
    }

    @Override
    public void execute(String command) {
      try (MongoClient client = MongoClients.create(url)) {
        client.getDatabase("proof").runCommand(Document.parse(command));
      }
    }

    @Override
    public List<String> read() {
      List<String> all = new ArrayList<>();
      try (MongoClient client = MongoClients.create(url)) {
        MongoDatabase database = client.getDatabase("proof");
        for (String name : database.listCollectionNames()) {
          database.getCollection(name).find().map(each -> name + each.toJson()).into(all);
        }
      }
      return all.stream().sorted().toList();
    }
  }

  record Keys(URI url) implements Contents {

    @Override
    public void clear() {
      try (Jedis redis = new Jedis(url)) {
        redis.flushAll();
      }
    }

    @Override
    public void execute(String command) {
      try (Jedis redis = new Jedis(url)) {
        redis.eval(command);
      }
    }

    @Override
    public List<String> read() {
      try (Jedis redis = new Jedis(url)) {
        return redis.keys("*").stream()
            .map(key -> key + "=" + HexFormat.of().formatHex(redis.dump(key)))
            .sorted()
            .toList();
      }
    }
  }
}
