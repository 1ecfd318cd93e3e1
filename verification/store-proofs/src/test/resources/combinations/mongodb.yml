server: mongodb
starter: data-mongodb
given: |
  {insert: 'account', documents: [{_id: 'ann', total: 100, status: 'PENDING', revision: 0}]}
  {insert: 'voucher', documents: [{_id: 'a', state: 'FREE'}, {_id: 'b', state: 'FREE'}, {_id: 'c', state: 'FREE'}]}
  {insert: 'hold', documents: [{_id: 'ann', account: 'ann'}]}
  {insert: 'cart', documents: [{_id: 'ann'}]}
imports: |
  com.mongodb.client.result.UpdateResult
  org.springframework.data.annotation.Id
  org.springframework.data.mongodb.core.MongoTemplate
  org.springframework.data.mongodb.core.mapping.Document
  org.springframework.data.mongodb.core.mapping.MongoId
  org.springframework.data.mongodb.core.query.Criteria
  org.springframework.data.mongodb.core.query.Query
  org.springframework.data.mongodb.core.query.Update
  org.springframework.data.mongodb.repository.MongoRepository
fields:
  accounts: Accounts
  holds: Holds
  carts: Carts
  receipts: Receipts
  notes: Notes
  parcels: Parcels
  cartons: Cartons
  mongo: MongoTemplate
types:
  Account: |
    @Document
    public class Account {
      @Id private String id;
      private long total;
      private String status;
      private String label;
      private long revision;
      private java.util.List<String> applied;
      public long getTotal() { return total; }
      public void setTotal(long total) { this.total = total; }
      public String getStatus() { return status; }
      public void setStatus(String status) { this.status = status; }
      public void setLabel(String label) { this.label = label; }
      public void approve() {
        if (!status.equals("PENDING")) {
          throw new Refusal();
        }
        status = "APPROVED";
      }
    }
  Accounts: |
    public interface Accounts extends MongoRepository<Account, String> {}
  Hold: |
    @Document
    public class Hold {
      @Id private String id;
      private String account;
    }
  Holds: |
    public interface Holds extends MongoRepository<Hold, String> {
      long deleteByAccount(String account);
    }
  Cart: |
    @Document
    public class Cart {
      @Id private String id;
    }
  Carts: |
    public interface Carts extends MongoRepository<Cart, String> {}
  Receipt: |
    @Document
    public class Receipt {
      @Id private String id;
      Receipt(String id) { this.id = id; }
    }
  Receipts: |
    public interface Receipts extends MongoRepository<Receipt, String> {}
  Note: |
    public class Note {
      @Id private String id;
      private String account;
      Note(String account) { this.account = account; }
    }
  Notes: |
    public interface Notes extends MongoRepository<Note, String> {}
  Parcel: |
    @Document
    public class Parcel {
      @MongoId private String code;
      private long amount;
      Parcel(String code, long amount) { this.code = code; this.amount = amount; }
    }
  Parcels: |
    public interface Parcels extends MongoRepository<Parcel, String> {}
  Carton: |
    public class Carton {
      @Id private String id;
      Carton(String id) { this.id = id; }
    }
  Cartons: |
    public interface Cartons extends MongoRepository<Carton, String> {}

checks:
  receipt-exists:
    seen: receipts.existsById(id)
    fresh: '!receipts.existsById(id)'
    mark: receipts.save(new Receipt(id));
  receipt-upserted:
    before: UpdateResult upserted = mongo.upsert(Query.query(Criteria.where("_id").is(id)), new Update().setOnInsert("account", event.account()), "receipt");
    seen: upserted.getUpsertedId() == null
    fresh: upserted.getUpsertedId() != null
  status-pending:
    before: Account account = accounts.findById(event.account()).orElseThrow();
    seen: '!"PENDING".equals(account.getStatus())'
    fresh: account.getStatus().equals("PENDING")
    mark: account.setStatus("APPROVED"); accounts.save(account);
  transition:
    demand: Account account = accounts.findById(event.account()).orElseThrow(); account.approve();
    mark: accounts.save(account);
  balance:
    before: Account account = accounts.findById(event.account()).orElseThrow();
    seen: account.getTotal() < event.amount()
    fresh: account.getTotal() >= event.amount()
  status-moved:
    before: UpdateResult moved = mongo.updateFirst(Query.query(Criteria.where("_id").is(event.account()).and("status").is("PENDING")), new Update().set("status", "APPROVED"), Account.class);
    seen: moved.getMatchedCount() == 0
    fresh: moved.getModifiedCount() == 1
  status-modified:
    before: UpdateResult modified = mongo.updateFirst(Query.query(Criteria.where("_id").is(event.account())), new Update().set("status", "APPROVED"), Account.class);
    seen: modified.getModifiedCount() == 0
    fresh: modified.getModifiedCount() > 0
  status-matched:
    before: UpdateResult matched = mongo.updateFirst(Query.query(Criteria.where("_id").is(event.account())), new Update().set("status", "APPROVED"), Account.class);
    seen: matched.getMatchedCount() == 0
    fresh: matched.getMatchedCount() > 0
  found-and-modified:
    before: Account earlier = mongo.findAndModify(Query.query(Criteria.where("_id").is(event.account()).and("status").is("PENDING")), new Update().set("status", "APPROVED"), Account.class);
    seen: earlier == null
    fresh: earlier != null
  hold-removed:
    before: long removed = mongo.remove(Query.query(Criteria.where("_id").is(event.account())), Hold.class).getDeletedCount();
    seen: removed == 0
    fresh: removed > 0
  holds-deleted:
    seen: holds.deleteByAccount(event.account()) == 0
    fresh: holds.deleteByAccount(event.account()) > 0
  hold-demanded:
    demand: Hold hold = holds.findById(event.account()).orElseThrow(Refusal::new);
    mark: holds.delete(hold);
  hold-in-collection:
    seen: '!mongo.exists(Query.query(Criteria.where("_id").is(event.account())), "hold")'
    fresh: mongo.exists(Query.query(Criteria.where("_id").is(event.account())), Hold.class)
    mark: holds.deleteById(event.account());
  # Decoys: conditions that are no checks, and checks with one part changed.
  unrelated-lookup:
    seen: mongo.exists(Query.query(Criteria.where("_id").is(event.account())), "blocklist")
    fresh: '!mongo.exists(Query.query(Criteria.where("_id").is(event.account())), "blocklist")'
  row-counted:
    before: UpdateResult matched = mongo.updateFirst(Query.query(Criteria.where("_id").is(event.account()).and("status").ne("CLOSED")), new Update().set("status", "APPROVED"), Account.class);
    seen: matched.getMatchedCount() == 0
    fresh: matched.getMatchedCount() > 0
  row-replaced:
    before: receipts.findById(id).ifPresent(receipts::delete); receipts.save(new Receipt(id));
    seen: event.amount() < 0
    fresh: event.amount() >= 0
  receipt-under-other-key:
    seen: receipts.existsById(id)
    fresh: '!receipts.existsById(id)'
    mark: receipts.save(new Receipt("done-" + id));
  version-below:
    before: UpdateResult raised = mongo.updateFirst(Query.query(Criteria.where("_id").is(event.account()).and("revision").lt(event.amount())), new Update().set("revision", event.amount()), "account");
    seen: raised.getMatchedCount() == 0
    fresh: raised.getMatchedCount() > 0
  version-at-most:
    before: UpdateResult raised = mongo.updateFirst(Query.query(Criteria.where("_id").is(event.account()).and("revision").lte(event.amount())), new Update().set("revision", event.amount()), "account");
    seen: raised.getMatchedCount() == 0
    fresh: raised.getMatchedCount() > 0

writes:
  set: mongo.updateFirst(Query.query(Criteria.where("_id").is(event.account())), new Update().set("label", event.eventId()), Account.class);
  load-and-set: Account labelled = accounts.findById(event.account()).orElseThrow(); labelled.setLabel(event.eventId()); accounts.save(labelled);
  subtract: mongo.updateFirst(Query.query(Criteria.where("_id").is(event.account())), new Update().inc("total", -event.amount()), Account.class);
  save-under-id: parcels.save(new Parcel(id, event.amount()));
  save-without-id: notes.save(new Note(event.account()));
  insert-under-id: cartons.insert(new Carton(id));
  delete-by-id: carts.deleteById(event.account());
  subtract-once: mongo.updateFirst(Query.query(Criteria.where("_id").is(event.account()).and("applied").ne(id)), new Update().inc("total", -event.amount()).push("applied", id), Account.class);
  subtract-storing-other-id: mongo.updateFirst(Query.query(Criteria.where("_id").is(event.account()).and("applied").ne(event.eventId())), new Update().inc("total", -event.amount()).push("applied", event.account()), Account.class);
  take-next-free: mongo.updateFirst(Query.query(Criteria.where("state").is("FREE")), new Update().set("state", "TAKEN").set("owner", event.account()), "voucher");

reads:
  status: accounts.findById(event.account()).orElseThrow().getStatus()
  total: accounts.findById(event.account()).orElseThrow().getTotal()
