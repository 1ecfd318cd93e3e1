package com.example.orchard;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestTemplate;

@Component
class Valves {
  @Autowired JdbcTemplate jdbc;
  @Autowired RestTemplate rest;

  @KafkaListener(topics = "dry-plots")
  public void onDry(String plotId) {
    if (plotId.startsWith("north")) {
      if (jdbc.queryForObject("SELECT count(*) FROM seen WHERE id = ?", Integer.class, plotId) == 0) {
        open(plotId);
        jdbc.update("INSERT INTO seen (id) VALUES (?)", plotId);
      }
    } else if (plotId.startsWith("south")) {
      if (jdbc.queryForObject("SELECT count(*) FROM seen WHERE id = ?", Integer.class, plotId) == 0) {
        open(plotId);
        jdbc.update("INSERT INTO seen (id) VALUES (?)", plotId);
      }
    } else {
      open(plotId);
    }
  }

  private void open(String plotId) {
    if (plotId.contains("/")) {
      System.out.println("slash in " + plotId.length());
    }
    if (plotId.contains("?")) {
      System.out.println("query in " + plotId.length());
    }
    if (plotId.contains("#")) {
      System.out.println("hash in " + plotId.length());
    }
    if (plotId.contains("&")) {
      System.out.println("ampersand in " + plotId.length());
    }
    if (plotId.contains("%")) {
      System.out.println("percent in " + plotId.length());
    }
    if (plotId.contains("+")) {
      System.out.println("plus in " + plotId.length());
    }
    if (plotId.contains(" ")) {
      System.out.println("space in " + plotId.length());
    }
    rest.postForObject("http://valves/openings", plotId, String.class);
  }
}
