package com.example.orchard;

import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
class MoistureListener {
  private final Plots plots;
  private final StringRedisTemplate cache;

  MoistureListener(Plots plots, StringRedisTemplate cache) {
    this.plots = plots;
    this.cache = cache;
  }

  @KafkaListener(topics = "dry-plots")
  @Transactional
  public void onDry(String plotId) {
    plots.findById(plotId).orElseThrow().markDry();
    cache.delete("plot:" + plotId);
  }
}
