package ferry;

import lombok.RequiredArgsConstructor;
import org.springframework.data.mongodb.core.MongoTemplate;
import org.springframework.data.mongodb.core.query.Criteria;
import org.springframework.data.mongodb.core.query.Query;
import org.springframework.data.mongodb.core.query.Update;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
@RequiredArgsConstructor
class Trips {

  record Trip(String id, String rider) {}

  private final MongoTemplate mongo;
  private final KafkaTemplate<String, String> kafka;

  @KafkaListener(topics = "trips", groupId = "ferry")
  public void on(Trip trip) {
    mongo.upsert(Query.query(Criteria.where("name").is(trip.rider())), new Update().setOnInsert("count", 0), "riders");
    Query unseen = Query.query(Criteria.where("name").is(trip.rider()).and("trips").ne(trip.id()));
    mongo.updateFirst(unseen, new Update().inc("count", 1).push("trips", trip.id()), "riders");
    kafka.send("tickets", trip.rider());
  }
}
