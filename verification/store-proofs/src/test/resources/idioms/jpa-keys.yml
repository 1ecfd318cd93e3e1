server: postgresql
starter: data-jpa
manager: transactionManager
schema: |
  CREATE TABLE wallets (id VARCHAR(64) PRIMARY KEY, total BIGINT, last_event VARCHAR(64));
  CREATE TABLE entries (id SERIAL PRIMARY KEY, account VARCHAR(64), reference VARCHAR(64), seq BIGINT, UNIQUE (account, reference));
  CREATE TABLE lines (id SERIAL PRIMARY KEY, account VARCHAR(64), status VARCHAR(16), amount BIGINT);
  CREATE TABLE processed_events (id VARCHAR(64) PRIMARY KEY, event_id VARCHAR(64), consumer VARCHAR(64));
given: |
  INSERT INTO wallets VALUES ('ann', 100, 'e0')
imports: |
  jakarta.persistence.Entity
  jakarta.persistence.GeneratedValue
  jakarta.persistence.GenerationType
  jakarta.persistence.Id
  jakarta.persistence.Table
  jakarta.persistence.UniqueConstraint
  org.springframework.data.jpa.repository.JpaRepository
fields:
  wallets: Wallets
  entries: Entries
  lines: Lines
  processedEvents: ProcessedEvents
types:
  Wallet: |
    @Entity
    @Table(name = "wallets")
    public class Wallet {
      @Id String id;
      long total;
      String lastEvent;
      public long getTotal() { return total; }
      public void setTotal(long total) { this.total = total; }
      public String getLastEvent() { return lastEvent; }
      public void setLastEvent(String lastEvent) { this.lastEvent = lastEvent; }
    }
  Wallets: |
    public interface Wallets extends JpaRepository<Wallet, String> {
      boolean existsByLastEvent(String eventId);
    }
  Entry: |
    @Entity
    @Table(name = "entries", uniqueConstraints = @UniqueConstraint(columnNames = {"account", "reference"}))
    public class Entry {
      @Id @GeneratedValue(strategy = GenerationType.IDENTITY) Long id;
      String account;
      String reference;
      protected Entry() {}
      Entry(String account, String reference) { this.account = account; this.reference = reference; }
    }
  Entries: |
    public interface Entries extends JpaRepository<Entry, Long> {
      long countByAccount(String account);
    }
  Line: |
    @Entity
    @Table(name = "lines")
    public class Line {
      @Id @GeneratedValue(strategy = GenerationType.IDENTITY) Long id;
      String account;
      String status;
      long amount;
      protected Line() {}
      Line(String account, String status, long amount) { this.account = account; this.status = status; this.amount = amount; }
      public long getAmount() { return amount; }
    }
  Lines: |
    public interface Lines extends JpaRepository<Line, Long> {
      List<Line> findByAccount(String account);
      void deleteByAccount(String account);
    }
  ProcessedEvent: |
    @Entity
    @Table(name = "processed_events")
    public class ProcessedEvent {
      @Id String id;
      String eventId;
      String consumer;
      protected ProcessedEvent() {}
      ProcessedEvent(String id, String eventId, String consumer) { this.id = id; this.eventId = eventId; this.consumer = consumer; }
    }
  ProcessedEvents: |
    public interface ProcessedEvents extends JpaRepository<ProcessedEvent, String> {
      boolean existsByEventId(String eventId);
      boolean existsByEventIdAndConsumer(String eventId, String consumer);
    }
retry: repeats
failOnUnchecked: true

idioms:
  null-in-key:
    manager: ''
    code: |
      try {
        entries.saveAndFlush(new Entry(event.account(), null));
      } catch (DataIntegrityViolationException known) {
        System.out.println("Known.");
      }
  next-number-in-key:
    manager: ''
    code: |
      try {
        entries.saveAndFlush(new Entry(event.account(), "INV-" + (entries.countByAccount(event.account()) + 1)));
      } catch (DataIntegrityViolationException known) {
        System.out.println("Known.");
      }
  check-of-the-random-id:
    code: |
      if (!processedEvents.existsById(event.eventId())) {
        processedEvents.save(new ProcessedEvent(UUID.randomUUID().toString(), event.eventId(), "intake"));
        Wallet wallet = wallets.findById(event.account()).orElseThrow();
        wallet.setTotal(wallet.getTotal() + event.amount());
        wallets.save(wallet);
      }
  mark-of-another-field:
    code: |
      if (!processedEvents.existsById(event.eventId())) {
        processedEvents.save(new ProcessedEvent(event.account(), null, "intake"));
        Wallet wallet = wallets.findById(event.account()).orElseThrow();
        wallet.setTotal(wallet.getTotal() + event.amount());
        wallets.save(wallet);
      }
  mark-without-the-tested-field:
    code: |
      if (!processedEvents.existsByEventId(event.eventId())) {
        processedEvents.save(new ProcessedEvent(event.eventId(), null, "intake"));
        Wallet wallet = wallets.findById(event.account()).orElseThrow();
        wallet.setTotal(wallet.getTotal() + event.amount());
        wallets.save(wallet);
      }
  mark-of-another-consumer:
    code: |
      if (!processedEvents.existsByEventIdAndConsumer(event.eventId(), "billing")) {
        processedEvents.save(new ProcessedEvent(event.eventId(), event.eventId(), "intake"));
        Wallet wallet = wallets.findById(event.account()).orElseThrow();
        wallet.setTotal(wallet.getTotal() + event.amount());
        wallets.save(wallet);
      }
  check-with-swapped-values:
    code: |
      if (!processedEvents.existsByEventIdAndConsumer("intake", event.eventId())) {
        processedEvents.save(new ProcessedEvent(event.eventId(), event.eventId(), "intake"));
        Wallet wallet = wallets.findById(event.account()).orElseThrow();
        wallet.setTotal(wallet.getTotal() + event.amount());
        wallets.save(wallet);
      }
  last-id-in-batch:
    batch: true
    code: |
      for (Event event : events) {
        Wallet wallet = wallets.findById(event.account()).orElseThrow();
        if (!event.eventId().equals(wallet.getLastEvent())) {
          wallet.setTotal(wallet.getTotal() + event.amount());
          wallet.setLastEvent(event.eventId());
          wallets.save(wallet);
        }
        kafka.send("out", event.account());
      }
  delete-of-filtered-rows:
    code: |
      lines.deleteAll(lines.findByAccount(event.account()).stream().filter(line -> line.getAmount() == 0).toList());
      lines.save(new Line(event.account(), "NEW", event.amount()));
  delete-of-some-found-rows:
    code: |
      for (Line line : lines.findByAccount(event.account())) {
        if (line.getAmount() == 0) {
          lines.delete(line);
        }
      }
      lines.save(new Line(event.account(), "NEW", event.amount()));
  delete-by-key-in-upper-case:
    code: |
      lines.deleteByAccount(event.account().toUpperCase());
      lines.save(new Line(event.account(), "NEW", event.amount()));
  delete-of-rows-found-by-another-field:
    code: |
      lines.deleteAll(lines.findByAccount(event.eventId()));
      lines.save(new Line(event.account(), "NEW", event.amount()));
  lookup-of-last-id-in-batch:
    batch: true
    code: |
      for (Event event : events) {
        if (!wallets.existsByLastEvent(event.eventId())) {
          Wallet wallet = wallets.findById(event.account()).orElseThrow();
          wallet.setTotal(wallet.getTotal() + event.amount());
          wallet.setLastEvent(event.eventId());
          wallets.save(wallet);
        }
        kafka.send("out", event.account());
      }
