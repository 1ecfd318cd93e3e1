server: mongodb
starter: data-mongodb
given: |
  {insert: 'wallets', documents: [{_id: 'ann', account: 'ann', total: 100, status: 'NEW', revision: 1}]}
imports: |
  com.mongodb.MongoWriteException
  com.mongodb.client.MongoClient
  com.mongodb.client.model.Filters
  com.mongodb.client.model.FindOneAndUpdateOptions
  com.mongodb.client.model.ReplaceOptions
  com.mongodb.client.model.UpdateOptions
  com.mongodb.client.model.Updates
  org.bson.Document
fields:
  client: MongoClient

idioms:
  insert:
    retry: fails
    throws: MongoWriteException
    code: |
      client.getDatabase("proof").getCollection("wallets")
          .insertOne(new Document("_id", event.eventId()));
  violation-caught:
    retry: harmless
    code: |
      try {
        client.getDatabase("proof").getCollection("wallets")
            .insertOne(new Document("_id", event.eventId()));
      } catch (MongoWriteException known) {
        if (known.getCode() != 11000) {
          throw known;
        }
      }
  exception-of-spring-caught:
    retry: fails
    throws: MongoWriteException
    code: |
      try {
        client.getDatabase("proof").getCollection("wallets")
            .insertOne(new Document("_id", event.eventId()));
      } catch (DuplicateKeyException known) {
        System.out.println("Known.");
      }
  exception-of-old-driver-caught:
    retry: fails
    throws: MongoWriteException
    code: |
      try {
        client.getDatabase("proof").getCollection("wallets")
            .insertOne(new Document("_id", event.eventId()));
      } catch (com.mongodb.DuplicateKeyException known) {
        System.out.println("Known.");
      }
  exception-of-single-write-caught-at-command:
    retry: fails
    throws: MongoCommandException
    code: |
      try {
        client.getDatabase("proof").getCollection("wallets")
            .findOneAndUpdate(Filters.and(Filters.eq("_id", event.account()), Filters.ne("seen", event.eventId())),
                Updates.addToSet("seen", event.eventId()), new FindOneAndUpdateOptions().upsert(true));
      } catch (MongoWriteException known) {
        System.out.println("Known.");
      }
  guarded-upsert:
    retry: fails
    throws: MongoWriteException
    code: |
      client.getDatabase("proof").getCollection("wallets")
          .updateOne(Filters.and(Filters.eq("_id", event.account()), Filters.ne("seen", event.eventId())),
              Updates.combine(Updates.inc("total", event.amount()), Updates.addToSet("seen", event.eventId())), new UpdateOptions().upsert(true));
  replacement-of-older-revision:
    retry: fails
    throws: MongoWriteException
    code: |
      client.getDatabase("proof").getCollection("wallets")
          .replaceOne(Filters.and(Filters.eq("_id", event.account()), Filters.lt("revision", event.amount())),
              new Document("revision", event.amount()), new ReplaceOptions().upsert(true));
  add-random-value-to-set:
    retry: repeats
    code: |
      client.getDatabase("proof").getCollection("wallets")
          .updateOne(Filters.eq("_id", event.account()), Updates.addToSet("seen", UUID.randomUUID().toString()));
  add-random-value-by-operator:
    retry: repeats
    code: |
      client.getDatabase("proof").getCollection("wallets")
          .updateOne(Filters.eq("_id", event.account()), new Document("$addToSet", new Document("seen", UUID.randomUUID().toString())));
