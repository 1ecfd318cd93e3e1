server: postgresql
starter: data-jdbc
manager: transactionManager
beans: |
  @Bean JdbcTransactionManager transactionManager(DataSource source) { return new JdbcTransactionManager(source); }
schema: |
  CREATE TABLE wallets (id VARCHAR(64) PRIMARY KEY, total BIGINT, status VARCHAR(16));
  CREATE TABLE processed_events (id VARCHAR(64) PRIMARY KEY, outcome VARCHAR(64));
  CREATE TABLE parcels (id VARCHAR(64) PRIMARY KEY, amount BIGINT, version BIGINT);
  CREATE TABLE notes (id SERIAL PRIMARY KEY, account VARCHAR(64));
given: |
  INSERT INTO wallets VALUES ('ann', 100, 'NEW')
imports: |
  javax.sql.DataSource
  org.springframework.data.annotation.Id
  org.springframework.data.annotation.Version
  org.springframework.data.jdbc.core.JdbcAggregateTemplate
  org.springframework.data.relational.core.conversion.DbActionExecutionException
  org.springframework.data.relational.core.mapping.Table
  org.springframework.data.repository.CrudRepository
  org.springframework.jdbc.support.JdbcTransactionManager
fields:
  wallets: Wallets
  notes: Notes
  parcels: Parcels
  cartons: Cartons
  aggregates: JdbcAggregateTemplate
types:
  Wallet: |
    @Table("wallets")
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
    public interface Wallets extends CrudRepository<Wallet, String> {}
  Note: |
    @Table("notes")
    public class Note {
      @Id Long id;
      String account;
      protected Note() {}
      Note(String account) { this.account = account; }
    }
  Notes: |
    public interface Notes extends CrudRepository<Note, Long> {}
  Parcel: |
    @Table("parcels")
    public record Parcel(@Id String id, long amount) {}
  Parcels: |
    public interface Parcels extends CrudRepository<Parcel, String> {}
  Carton: |
    @Table("parcels")
    public class Carton {
      @Id String id;
      @Version long version;
      protected Carton() {}
      Carton(String id) { this.id = id; }
    }
  Cartons: |
    public interface Cartons extends CrudRepository<Carton, String> {}

idioms:
  save-without-id:
    retry: repeats
    code: |
      notes.save(new Note(event.account()));
  load-and-set:
    retry: harmless
    code: |
      Wallet wallet = wallets.findById(event.account()).orElseThrow();
      wallet.setStatus("PAID");
      wallets.save(wallet);
  save-under-assigned-id:
    retry: never-works
    throws: DbActionExecutionException
    unchecked: The same code is correct if something else has made the row.
    code: |
      parcels.save(new Parcel(event.eventId(), event.amount()));
  save-if-missing:
    retry: never-works
    throws: DbActionExecutionException
    code: |
      if (!parcels.existsById(event.eventId())) {
        parcels.save(new Parcel(event.eventId(), event.amount()));
      }
  save-if-present:
    retry: harmless
    code: |
      if (wallets.existsById(event.account())) {
        wallets.save(new Wallet(event.account()));
      }
  save-with-primitive-version:
    retry: fails
    throws: DbActionExecutionException
    code: |
      cartons.save(new Carton(event.account()));
  save-with-version-if-missing:
    retry: harmless
    code: |
      if (!cartons.existsById(event.account())) {
        cartons.save(new Carton(event.account()));
      }
  insert:
    retry: fails
    throws: DbActionExecutionException
    code: |
      aggregates.insert(new Parcel(event.eventId(), event.amount()));
  insert-if-missing:
    retry: harmless
    advised: external-effect-in-transaction
    code: |
      if (!parcels.existsById(event.eventId())) {
        aggregates.insert(new Parcel(event.eventId(), event.amount()));
      }
  duplicate-key-exception-caught:
    retry: fails
    throws: DbActionExecutionException
    manager: ''
    code: |
      try {
        cartons.save(new Carton(event.account()));
      } catch (DuplicateKeyException known) {
        System.out.println("Known.");
      }
  wrapper-caught:
    retry: harmless
    manager: ''
    code: |
      try {
        cartons.save(new Carton(event.account()));
      } catch (DbActionExecutionException known) {
        if (!(known.getCause() instanceof DuplicateKeyException)) {
          throw known;
        }
      }
  manager-under-another-name:
    retry: never-works
    throws: NoSuchBeanDefinitionException
    manager: jdbcTransactionManager
    beans: |
      @Bean JdbcTransactionManager jdbcTransactionManager(DataSource source) { return new JdbcTransactionManager(source); }
    code: |
      Wallet wallet = wallets.findById(event.account()).orElseThrow();
      wallet.setStatus("PAID");
      wallets.save(wallet);
