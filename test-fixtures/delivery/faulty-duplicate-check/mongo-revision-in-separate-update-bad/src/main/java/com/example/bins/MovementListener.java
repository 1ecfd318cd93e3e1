package com.example.bins;

import org.springframework.data.mongodb.core.MongoTemplate;
import org.springframework.data.mongodb.core.query.Criteria;
import org.springframework.data.mongodb.core.query.Query;
import org.springframework.data.mongodb.core.query.Update;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
class MovementListener {
  private final MongoTemplate mongo;

  MovementListener(MongoTemplate mongo) {
    this.mongo = mongo;
  }

  @KafkaListener(topics = "bin-movements")
  void onMovement(Movement movement) {
    Bin current = mongo.findById(movement.binId(), Bin.class);
    boolean stale = current != null && current.revision() >= movement.revision();
    if (stale) {
      return;
    }
    Query bin = Query.query(Criteria.where("_id").is(movement.binId()));
    mongo.upsert(bin, Update.update("revision", movement.revision()), Bin.class);
    mongo.updateFirst(bin, new Update().inc("quantity", movement.delta()), Bin.class);
  }
}
