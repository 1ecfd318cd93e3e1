package com.example.orchard;

import java.util.List;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class Plots {
  @Autowired JdbcTemplate jdbc;
  @Autowired KafkaTemplate<String, String> kafka;

  @PostMapping("/plots")
  public void add(String name) throws Exception {
    store(name);
    kafka.send("new-plots", name).get();
  }

  private void store(String name) {
    for (String first : List.of("/", "?", "#", "&", "%", "+")) {
      for (String second : List.of("/", "?", "#", "&", "%", "+")) {
        if (name.contains(first + second)) {
          System.out.println("Odd name " + name + " with " + first + second);
        }
      }
    }
    jdbc.update("INSERT INTO plots (name) VALUES (?)", name);
  }
}
