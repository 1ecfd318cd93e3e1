package com.acme.app;

import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.streaming.api.functions.async.ResultFuture;
import org.apache.flink.streaming.api.functions.async.RichAsyncFunction;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPool;

class VesselLookup extends RichAsyncFunction<String, String> {
  private transient ExecutorService pool;
  private transient JedisPool redis;

  @Override
  public void open(OpenContext context) {
    pool = Executors.newFixedThreadPool(8);
    redis = new JedisPool("redis", 6379);
  }

  @Override
  public void asyncInvoke(String vessel, ResultFuture<String> result) {
    result.complete(List.of(vessel));
    pool.submit(() -> { // expect: auto-commit-with-async-processing
      try (Jedis jedis = redis.getResource()) {
        jedis.setex("last-seen:" + vessel, 3600, "1");
      }
    });
  }
}
