server: mongodb
starter: data-mongodb
given: |
  {insert: 'wallets', documents: [{_id: 'ann', account: 'ann', total: 100, status: 'NEW', revision: 1}]}
imports: |
  org.springframework.beans.factory.InitializingBean
  org.springframework.data.annotation.Id
  org.springframework.data.annotation.Version
  org.springframework.data.domain.Sort
  org.springframework.data.mongodb.MongoDatabaseFactory
  org.springframework.data.mongodb.MongoTransactionManager
  org.springframework.data.mongodb.core.FindAndModifyOptions
  org.springframework.data.mongodb.core.MongoTemplate
  org.springframework.data.mongodb.core.index.Index
  org.springframework.data.mongodb.core.index.Indexed
  org.springframework.data.mongodb.core.mapping.Document
  org.springframework.data.mongodb.core.query.Criteria
  org.springframework.data.mongodb.core.query.Query
  org.springframework.data.mongodb.core.query.Update
  org.springframework.data.mongodb.repository.MongoRepository
fields:
  wallets: Wallets
  notes: Notes
  parcels: Parcels
  cartons: Cartons
  receipts: Receipts
  mongo: MongoTemplate
types:
  Wallet: |
    @Document("wallets")
    public class Wallet {
      @Id String id;
      long total;
      String status;
      protected Wallet() {}
      Wallet(String id) { this.id = id; }
      public long getTotal() { return total; }
      public void setTotal(long total) { this.total = total; }
      public String getStatus() { return status; }
      public void setStatus(String status) { this.status = status; }
    }
  Wallets: |
    public interface Wallets extends MongoRepository<Wallet, String> {}
  Note: |
    @Document("notes")
    public class Note {
      @Id String id;
      String account;
      protected Note() {}
      Note(String account) { this.account = account; }
    }
  Notes: |
    public interface Notes extends MongoRepository<Note, String> {
      boolean existsByAccount(String account);
    }
  Parcel: |
    @Document("parcels")
    public record Parcel(@Id String id, long amount) {}
  Parcels: |
    public interface Parcels extends MongoRepository<Parcel, String> {}
  Carton: |
    @Document("cartons")
    public class Carton {
      @Id String id;
      @Version long version;
      protected Carton() {}
      Carton(String id) { this.id = id; }
    }
  Cartons: |
    public interface Cartons extends MongoRepository<Carton, String> {}
  Receipt: |
    @Document("receipts")
    public class Receipt {
      @Id String id;
      @Indexed(unique = true) String eventId;
      protected Receipt() {}
      Receipt(String eventId) { this.eventId = eventId; }
    }
  Receipts: |
    public interface Receipts extends MongoRepository<Receipt, String> {}
  Visit: |
    public record Visit(String eventId, long time) {}

idioms:
  save-under-event-id:
    retry: harmless
    advised: external-effect-in-transaction
    code: |
      parcels.save(new Parcel(event.eventId(), event.amount()));
  load-and-add:
    retry: repeats
    code: |
      Wallet wallet = wallets.findById(event.account()).orElseThrow();
      wallet.setTotal(wallet.getTotal() + event.amount());
      wallets.save(wallet);
  exists-before-save:
    retry: harmless
    code: |
      if (!notes.existsByAccount(event.account())) {
        notes.save(new Note(event.account()));
      }
  save-with-primitive-version:
    retry: fails
    throws: DuplicateKeyException
    code: |
      cartons.save(new Carton(event.account()));
  insert-of-list:
    retry: fails
    throws: DuplicateKeyException
    code: |
      parcels.insert(List.of(new Parcel(event.eventId(), event.amount())));
  insert-by-template:
    retry: fails
    throws: DuplicateKeyException
    code: |
      mongo.insert(new Parcel(event.eventId(), event.amount()));
  insert-if-missing:
    retry: harmless
    advised: external-effect-in-transaction
    code: |
      if (!parcels.existsById(event.eventId())) {
        parcels.insert(new Parcel(event.eventId(), event.amount()));
      }
  send-for-each-removed-document:
    retry: loses-send
    code: |
      for (Wallet wallet : mongo.findAllAndRemove(Query.query(Criteria.where("account").is(event.account())), Wallet.class)) {
        kafka.send("out", event.account());
      }
  removed-documents-dropped:
    retry: harmless
    code: |
      mongo.findAllAndRemove(Query.query(Criteria.where("account").is(event.account())), Wallet.class);
  removed-document-used:
    retry: fails
    throws: NullPointerException
    code: |
      Wallet wallet = mongo.findAndRemove(Query.query(Criteria.where("_id").is(event.account())), Wallet.class);
      kafka.send("out", wallet.status);
  violation-caught:
    retry: harmless
    code: |
      try {
        parcels.insert(new Parcel(event.eventId(), event.amount()));
      } catch (DuplicateKeyException known) {
        System.out.println("Known.");
      }
  namesake-in-driver-caught:
    retry: fails
    throws: DuplicateKeyException
    code: |
      try {
        parcels.insert(new Parcel(event.eventId(), event.amount()));
      } catch (com.mongodb.DuplicateKeyException known) {
        System.out.println("Known.");
      }
  exception-of-driver-caught:
    retry: fails
    throws: DuplicateKeyException
    code: |
      try {
        parcels.insert(new Parcel(event.eventId(), event.amount()));
      } catch (com.mongodb.MongoException known) {
        System.out.println("Known.");
      }
  violation-caught-inside-transaction:
    retry: fails
    throws: TransactionSystemException
    manager: transactionManager
    beans: |
      @Bean MongoTransactionManager transactionManager(MongoDatabaseFactory factory) { return new MongoTransactionManager(factory); }
    code: |
      try {
        parcels.insert(new Parcel(event.eventId(), event.amount()));
      } catch (DuplicateKeyException known) {
        System.out.println("Known.");
      }
  index-that-nothing-creates:
    retry: repeats
    code: |
      try {
        receipts.save(new Receipt(event.eventId()));
      } catch (DuplicateKeyException known) {
        System.out.println("Known.");
      }
  index-created-by-setting:
    retry: harmless
    properties: spring.data.mongodb.auto-index-creation=true
    advised: external-effect-in-transaction
    code: |
      try {
        receipts.save(new Receipt(event.eventId()));
      } catch (DuplicateKeyException known) {
        System.out.println("Known.");
      }
  index-created-by-code:
    retry: harmless
    beans: |
      @Bean InitializingBean indexes(MongoTemplate mongo) {
        return () -> mongo.indexOps(Receipt.class).createIndex(new Index("eventId", Sort.Direction.ASC).unique());
      }
    code: |
      try {
        receipts.save(new Receipt(event.eventId()));
      } catch (DuplicateKeyException known) {
        System.out.println("Known.");
      }
  guarded-update:
    retry: harmless
    advised: external-effect-in-transaction
    code: |
      mongo.updateFirst(
          Query.query(Criteria.where("_id").is(event.account()).and("seen").ne(event.eventId())),
          new Update().inc("total", event.amount()).push("seen").slice(-1000).each(event.eventId()), "wallets");
  create-then-guarded-update:
    retry: harmless
    advised: external-effect-in-transaction
    given: |
      {ping: 1}
    code: |
      mongo.upsert(
          Query.query(Criteria.where("_id").is(event.account())),
          new Update().setOnInsert("total", 0), "wallets");
      mongo.updateFirst(
          Query.query(Criteria.where("_id").is(event.account()).and("seen").ne(event.eventId())),
          new Update().inc("total", event.amount()).push("seen").slice(-1000).each(event.eventId()), "wallets");
  upsert:
    retry: harmless
    advised: docs/mistakes.md
    code: |
      mongo.upsert(
          Query.query(Criteria.where("_id").is(event.account())),
          new Update().set("revision", event.amount()), "wallets");
  upsert-that-sets-its-key:
    retry: harmless
    code: |
      mongo.upsert(
          Query.query(Criteria.where("eventId").is(event.eventId())),
          new Update().set("eventId", event.eventId()), "wallets");
  guarded-upsert:
    retry: repeats
    code: |
      mongo.upsert(
          Query.query(Criteria.where("account").is(event.account()).and("seen").ne(event.eventId())),
          new Update().inc("total", event.amount()).push("seen", event.eventId()), "wallets");
  guarded-upsert-by-id:
    retry: fails
    throws: DuplicateKeyException
    code: |
      mongo.upsert(
          Query.query(Criteria.where("_id").is(event.account()).and("seen").ne(event.eventId())),
          new Update().inc("total", event.amount()).push("seen", event.eventId()), "wallets");
  guarded-upsert-by-id-caught:
    retry: harmless
    code: |
      try {
        mongo.upsert(
            Query.query(Criteria.where("_id").is(event.account()).and("seen").ne(event.eventId())),
            new Update().inc("total", event.amount()).push("seen", event.eventId()), "wallets");
      } catch (DuplicateKeyException known) {
        System.out.println("Known.");
      }
  guarded-find-and-modify:
    retry: repeats
    code: |
      mongo.findAndModify(
          Query.query(Criteria.where("account").is(event.account()).and("seen").ne(event.eventId())),
          new Update().inc("total", event.amount()).push("seen", event.eventId()), FindAndModifyOptions.options().upsert(true), Wallet.class);
  upsert-of-newer-revision:
    retry: fails
    throws: DuplicateKeyException
    code: |
      mongo.upsert(
          Query.query(Criteria.where("_id").is(event.account()).and("revision").lt(event.amount())),
          new Update().set("revision", event.amount()), "wallets");
  upsert-of-newer-or-same-revision:
    retry: harmless
    code: |
      mongo.upsert(
          Query.query(Criteria.where("_id").is(event.account()).and("revision").lte(event.amount())),
          new Update().set("revision", event.amount()), "wallets");
  increment-for-newer-or-same-revision:
    retry: repeats
    code: |
      mongo.updateFirst(
          Query.query(Criteria.where("_id").is(event.account()).and("revision").lte(event.amount())),
          new Update().set("revision", event.amount()).inc("total", event.amount()), "wallets");
  upsert-that-changes-status:
    retry: repeats
    code: |
      mongo.upsert(
          Query.query(Criteria.where("account").is(event.account()).and("status").is("NEW")),
          new Update().set("status", "PAID"), "wallets");
  increment-unless-closed:
    retry: repeats
    code: |
      mongo.updateFirst(
          Query.query(Criteria.where("_id").is(event.account()).and("status").ne("CLOSED")),
          new Update().inc("total", event.amount()).set("status", "PAID"), "wallets");
  matched-count-of-update:
    retry: repeats
    code: |
      if (mongo.updateFirst(
          Query.query(Criteria.where("_id").is(event.account())),
          new Update().set("revision", event.amount()), "wallets").getMatchedCount() > 0) {
        notes.save(new Note(event.account()));
      }
  guarded-fluent-upsert:
    retry: repeats
    code: |
      mongo.update(Wallet.class)
          .matching(Criteria.where("account").is(event.account()).and("seen").ne(event.eventId()))
          .apply(new Update().inc("total", event.amount()).push("seen", event.eventId())).upsert();
  handler-around-increment:
    retry: repeats
    code: |
      try {
        mongo.upsert(
            Query.query(Criteria.where("_id").is(event.account())),
            new Update().inc("total", event.amount()), "wallets");
      } catch (DuplicateKeyException known) {
        System.out.println("Known.");
      }
  add-to-set:
    retry: harmless
    code: |
      mongo.updateFirst(
          Query.query(Criteria.where("_id").is(event.account())),
          new Update().addToSet("seen", event.eventId()), "wallets");
  add-random-value-to-set:
    retry: repeats
    code: |
      mongo.updateFirst(
          Query.query(Criteria.where("_id").is(event.account())),
          new Update().addToSet("seen", UUID.randomUUID().toString()), "wallets");
  add-stamped-object-to-set:
    retry: repeats
    code: |
      mongo.updateFirst(
          Query.query(Criteria.where("_id").is(event.account())),
          new Update().addToSet("visits", new Visit(event.eventId(), System.nanoTime())), "wallets");
  add-each-random-value-to-set:
    retry: repeats
    code: |
      mongo.updateFirst(
          Query.query(Criteria.where("_id").is(event.account())),
          new Update().addToSet("seen").each(event.eventId(), UUID.randomUUID().toString()), "wallets");
  pasted-id:
    retry: harmless
    code: |
      parcels.save(new Parcel(null, event.amount()));
    pasted: FIX
    blanks:
      the object with this id: new Parcel(deduplicationId, event.amount())
  pasted-condition:
    retry: harmless
    code: |
      Query query = Query.query(Criteria.where("_id").is(event.account()));
      Update update = new Update().inc("total", event.amount());
      mongo.updateFirst(query, update, "wallets");
    pasted: |
      Query query = Query.query(Criteria.where("_id").is(event.account()));
      Update update = new Update().inc("total", event.amount());
      FIX
      mongo.updateFirst(query, update, "wallets");
    blanks:
      update: update
