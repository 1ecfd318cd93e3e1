server: postgresql
starter: data-jpa
manager: transactionManager
beans: |
  @Bean @Primary JpaTransactionManager transactionManager(EntityManagerFactory factory) { return new JpaTransactionManager(factory); }
schema: |
  CREATE TABLE accounts (id VARCHAR(64) PRIMARY KEY, total BIGINT, status VARCHAR(16), notified BOOLEAN, label VARCHAR(64), last_event VARCHAR(64), last_debit VARCHAR(64));
  CREATE TABLE bans (id VARCHAR(64) PRIMARY KEY);
  CREATE TABLE holds (id VARCHAR(64) PRIMARY KEY, account VARCHAR(64));
  CREATE TABLE carts (id VARCHAR(64) PRIMARY KEY);
  CREATE TABLE receipts (id VARCHAR(64) PRIMARY KEY);
  CREATE TABLE postings (serial BIGSERIAL PRIMARY KEY, event_id VARCHAR(64) UNIQUE);
  CREATE TABLE tickets (serial BIGSERIAL PRIMARY KEY, code VARCHAR(64) UNIQUE);
  CREATE TABLE notes (serial BIGSERIAL PRIMARY KEY, account VARCHAR(64));
  CREATE TABLE parcels (id VARCHAR(64) PRIMARY KEY, amount BIGINT);
  CREATE TABLE cartons (id VARCHAR(64) PRIMARY KEY, version BIGINT);
  CREATE TABLE crates (id UUID PRIMARY KEY);
given: |
  INSERT INTO accounts VALUES ('ann', 100, 'PENDING', false, NULL, NULL, NULL); INSERT INTO holds VALUES ('ann', 'ann'); INSERT INTO carts VALUES ('ann')
imports: |
  jakarta.persistence.Column
  jakarta.persistence.Entity
  jakarta.persistence.EntityManagerFactory
  jakarta.persistence.EnumType
  jakarta.persistence.Enumerated
  jakarta.persistence.GeneratedValue
  jakarta.persistence.GenerationType
  jakarta.persistence.Id
  jakarta.persistence.Table
  jakarta.persistence.Version
  java.util.Optional
  org.springframework.context.annotation.Primary
  org.springframework.data.jpa.repository.JpaRepository
  org.springframework.data.jpa.repository.Modifying
  org.springframework.data.jpa.repository.Query
  org.springframework.orm.jpa.JpaTransactionManager
fields:
  accounts: Accounts
  holds: Holds
  carts: Carts
  bans: Bans
  receipts: Receipts
  postings: Postings
  tickets: Tickets
  notes: Notes
  parcels: Parcels
  cartons: Cartons
  crates: Crates
types:
  Status: |
    public enum Status { PENDING, APPROVED, CLOSED }
  Account: |
    @Entity
    @Table(name = "accounts")
    public class Account {
      @Id private String id;
      private long total;
      @Enumerated(EnumType.STRING) private Status status;
      private boolean notified;
      private String label;
      private String lastEvent;
      private String lastDebit;
      public long getTotal() { return total; }
      public void setTotal(long total) { this.total = total; }
      public Status getStatus() { return status; }
      public void setStatus(Status status) { this.status = status; }
      public boolean isNotified() { return notified; }
      public void setNotified(boolean notified) { this.notified = notified; }
      public void setLabel(String label) { this.label = label; }
      public String getLastEvent() { return lastEvent; }
      public void setLastEvent(String lastEvent) { this.lastEvent = lastEvent; }
      public boolean isPending() { return status == Status.PENDING; }
      public void approve() {
        if (status != Status.PENDING) {
          throw new Refusal();
        }
        status = Status.APPROVED;
      }
    }
  Accounts: |
    public interface Accounts extends JpaRepository<Account, String> {
      Optional<Account> findByIdAndStatus(String id, Status status);
      @Transactional @Modifying(flushAutomatically = true, clearAutomatically = true) @Query("UPDATE Account a SET a.status = :next WHERE a.id = :id AND a.status = :status")
      int move(String id, Status status, Status next);
      @Transactional @Modifying(flushAutomatically = true, clearAutomatically = true) @Query("UPDATE Account a SET a.total = a.total - :amount WHERE a.id = :id")
      int debit(String id, long amount);
      @Transactional @Modifying(flushAutomatically = true, clearAutomatically = true) @Query("UPDATE Account a SET a.status = :next WHERE a.id = :id AND a.status <> :status")
      int moveUnless(String id, Status status, Status next);
      @Transactional @Modifying(flushAutomatically = true, clearAutomatically = true) @Query("UPDATE Account a SET a.total = a.total - :amount, a.lastDebit = :stored WHERE a.id = :id AND (a.lastDebit IS NULL OR a.lastDebit <> :excluded)")
      int debitOnce(String id, long amount, String excluded, String stored);
    }
  Hold: |
    @Entity
    @Table(name = "holds")
    public class Hold {
      @Id private String id;
      private String account;
    }
  Holds: |
    public interface Holds extends JpaRepository<Hold, String> {
      @Transactional long deleteByAccount(String account);
    }
  Cart: |
    @Entity
    @Table(name = "carts")
    public class Cart {
      @Id private String id;
    }
  Carts: |
    public interface Carts extends JpaRepository<Cart, String> {}
  Ban: |
    @Entity
    @Table(name = "bans")
    public class Ban {
      @Id private String id;
    }
  Bans: |
    public interface Bans extends JpaRepository<Ban, String> {}
  Receipt: |
    @Entity
    @Table(name = "receipts")
    public class Receipt {
      @Id private String id;
      protected Receipt() {}
      Receipt(String id) { this.id = id; }
    }
  Receipts: |
    public interface Receipts extends JpaRepository<Receipt, String> {
      @Transactional @Modifying @Query(value = "INSERT INTO receipts (id) VALUES (:id) ON CONFLICT DO NOTHING", nativeQuery = true)
      int insertIfAbsent(String id);
    }
  Posting: |
    @Entity
    @Table(name = "postings")
    public class Posting {
      @Id @GeneratedValue(strategy = GenerationType.IDENTITY) private Long serial;
      @Column(unique = true) private String eventId;
      protected Posting() {}
      Posting(String eventId) { this.eventId = eventId; }
    }
  Postings: |
    public interface Postings extends JpaRepository<Posting, Long> {
      long countByEventId(String eventId);
      Posting findByEventId(String eventId);
    }
  Ticket: |
    @Entity
    @Table(name = "tickets")
    public class Ticket {
      @Id @GeneratedValue(strategy = GenerationType.IDENTITY) private Long serial;
      @Column(unique = true) private String code;
      protected Ticket() {}
      Ticket(String code) { this.code = code; }
    }
  Tickets: |
    public interface Tickets extends JpaRepository<Ticket, Long> {}
  Note: |
    @Entity
    @Table(name = "notes")
    public class Note {
      @Id @GeneratedValue(strategy = GenerationType.IDENTITY) private Long serial;
      private String account;
      protected Note() {}
      Note(String account) { this.account = account; }
    }
  Notes: |
    public interface Notes extends JpaRepository<Note, Long> {
      long countByAccount(String account);
    }
  Parcel: |
    @Entity
    @Table(name = "parcels")
    public class Parcel {
      @Id private String id;
      private long amount;
      protected Parcel() {}
      Parcel(String id, long amount) { this.id = id; this.amount = amount; }
    }
  Parcels: |
    public interface Parcels extends JpaRepository<Parcel, String> {}
  Carton: |
    @Entity
    @Table(name = "cartons")
    public class Carton {
      @Id private String id;
      @Version private Long version;
      protected Carton() {}
      Carton(String id) { this.id = id; }
    }
  Cartons: |
    public interface Cartons extends JpaRepository<Carton, String> {}
  Crate: |
    @Entity
    @Table(name = "crates")
    public class Crate {
      @Id @GeneratedValue private UUID id;
      protected Crate() {}
      Crate(UUID id) { this.id = id; }
    }
  Crates: |
    public interface Crates extends JpaRepository<Crate, UUID> {}

checks:
  receipt-exists:
    seen: receipts.existsById(id)
    fresh: '!receipts.existsById(id)'
    mark: receipts.save(new Receipt(id));
  receipt-present:
    seen: receipts.findById(id).isPresent()
    fresh: receipts.findById(id).isEmpty()
    mark: receipts.save(new Receipt(id));
  receipt-never-saved:
    seen: receipts.existsById(id)
    fresh: '!receipts.existsById(id)'
  receipt-inserted:
    seen: receipts.insertIfAbsent(id) == 0
    fresh: receipts.insertIfAbsent(id) == 1
  postings-counted:
    seen: postings.countByEventId(id) > 0
    fresh: postings.countByEventId(id) == 0
    mark: postings.save(new Posting(id));
  posting-or-null:
    before: Posting posting = postings.findByEventId(id);
    seen: posting != null
    fresh: posting == null
    mark: postings.save(new Posting(id));
  crate-with-generated-id:
    before: UUID key = UUID.nameUUIDFromBytes(id.getBytes());
    seen: crates.existsById(key)
    fresh: '!crates.existsById(key)'
    mark: crates.save(new Crate(key));
  status-pending:
    before: Account account = accounts.findById(event.account()).orElseThrow();
    seen: account.getStatus() != Status.PENDING
    fresh: account.isPending()
    mark: account.setStatus(Status.APPROVED); accounts.save(account);
  status-approved:
    before: Account account = accounts.findById(event.account()).orElseThrow();
    seen: Status.APPROVED.equals(account.getStatus())
    fresh: account.getStatus() != Status.APPROVED
    mark: account.approve(); accounts.save(account);
  status-closed:
    before: Account account = accounts.findById(event.account()).orElseThrow();
    seen: account.getStatus() == Status.CLOSED
    fresh: account.getStatus() != Status.CLOSED
    mark: account.setStatus(Status.APPROVED); accounts.save(account);
  transition:
    demand: Account account = accounts.findById(event.account()).orElseThrow(); account.approve();
    mark: accounts.save(account);
  flag:
    before: Account account = accounts.findById(event.account()).orElseThrow();
    seen: account.isNotified()
    fresh: '!account.isNotified()'
    mark: account.setNotified(true); accounts.save(account);
  last-event:
    before: Account account = accounts.findById(event.account()).orElseThrow();
    seen: id.equals(account.getLastEvent())
    fresh: '!id.equals(account.getLastEvent())'
    mark: account.setLastEvent(id); accounts.save(account);
  balance:
    before: Account account = accounts.findById(event.account()).orElseThrow();
    seen: account.getTotal() < event.amount()
    fresh: account.getTotal() >= event.amount()
  account-exists:
    seen: '!accounts.existsById(event.account())'
    fresh: accounts.existsById(event.account())
  found-by-status:
    before: Optional<Account> pending = accounts.findByIdAndStatus(event.account(), Status.PENDING);
    seen: pending.isEmpty()
    fresh: pending.isPresent()
    mark: Account account = accounts.findById(event.account()).orElseThrow(); account.setStatus(Status.APPROVED); accounts.save(account);
  status-moved:
    seen: accounts.move(event.account(), Status.PENDING, Status.APPROVED) == 0
    fresh: accounts.move(event.account(), Status.PENDING, Status.APPROVED) > 0
  hold-exists:
    seen: '!holds.existsById(event.account())'
    fresh: holds.existsById(event.account())
    mark: holds.deleteById(event.account());
  hold-demanded:
    demand: Hold hold = holds.findById(event.account()).orElseThrow(Refusal::new);
    mark: holds.delete(hold);
  holds-deleted:
    seen: holds.deleteByAccount(event.account()) == 0
    fresh: holds.deleteByAccount(event.account()) > 0
  # Decoys: conditions that are no checks, and checks with one part changed.
  unrelated-lookup:
    seen: bans.existsById(event.account())
    fresh: '!bans.existsById(event.account())'
  row-counted:
    seen: accounts.moveUnless(event.account(), Status.CLOSED, Status.APPROVED) == 0
    fresh: accounts.moveUnless(event.account(), Status.CLOSED, Status.APPROVED) > 0
  row-replaced:
    before: receipts.findById(id).ifPresent(receipts::delete); receipts.flush(); receipts.save(new Receipt(id));
    seen: event.amount() < 0
    fresh: event.amount() >= 0
  limit:
    seen: notes.countByAccount(event.account()) >= 50
    fresh: notes.countByAccount(event.account()) < 50
    mark: notes.save(new Note(event.account()));
  receipt-under-other-key:
    seen: receipts.existsById(id)
    fresh: '!receipts.existsById(id)'
    mark: receipts.save(new Receipt("done-" + id));
  last-event-stores-account:
    before: Account account = accounts.findById(event.account()).orElseThrow();
    seen: event.eventId().equals(account.getLastEvent())
    fresh: '!event.eventId().equals(account.getLastEvent())'
    mark: account.setLastEvent(event.account()); accounts.save(account);
  status-kept:
    seen: accounts.move(event.account(), Status.PENDING, Status.PENDING) == 0
    fresh: accounts.move(event.account(), Status.PENDING, Status.PENDING) > 0

writes:
  set: Account labelled = accounts.findById(event.account()).orElseThrow(); labelled.setLabel(event.eventId()); accounts.save(labelled);
  subtract: Account debited = accounts.findById(event.account()).orElseThrow(); debited.setTotal(debited.getTotal() - event.amount()); accounts.save(debited);
  subtract-by-query: accounts.debit(event.account(), event.amount());
  save-under-id: parcels.save(new Parcel(id, event.amount()));
  save-under-generated-id: notes.save(new Note(event.account()));
  save-with-unique-column: tickets.save(new Ticket(id));
  save-with-null-version: cartons.save(new Carton(id));
  delete-by-id: carts.deleteById(event.account());
  delete-if-present: carts.findById(event.account()).ifPresent(carts::delete);
  subtract-once: accounts.debitOnce(event.account(), event.amount(), id, id);
  subtract-storing-other-id: accounts.debitOnce(event.account(), event.amount(), event.eventId(), event.account());

reads:
  status: accounts.findById(event.account()).orElseThrow().getStatus()
  total: accounts.findById(event.account()).orElseThrow().getTotal()
