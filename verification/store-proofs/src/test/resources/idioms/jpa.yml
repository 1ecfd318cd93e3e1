server: postgresql
starter: data-jpa
manager: transactionManager
schema: |
  CREATE TABLE wallets (id VARCHAR(64) PRIMARY KEY, total BIGINT, status VARCHAR(16));
  CREATE TABLE processed_events (id VARCHAR(64) PRIMARY KEY, outcome VARCHAR(64));
  CREATE TABLE parcels (id VARCHAR(64) PRIMARY KEY, amount BIGINT, version BIGINT);
  CREATE TABLE notes (id SERIAL PRIMARY KEY, account VARCHAR(64));
  CREATE TABLE receipts (id SERIAL PRIMARY KEY, event_id VARCHAR(64) UNIQUE);
given: |
  INSERT INTO wallets VALUES ('ann', 100, 'NEW')
imports: |
  jakarta.persistence.CascadeType
  jakarta.persistence.Column
  jakarta.persistence.Entity
  jakarta.persistence.EntityManager
  jakarta.persistence.EntityManagerFactory
  jakarta.persistence.GeneratedValue
  jakarta.persistence.GenerationType
  jakarta.persistence.Id
  jakarta.persistence.JoinColumn
  jakarta.persistence.LockModeType
  jakarta.persistence.OneToMany
  jakarta.persistence.PersistenceException
  jakarta.persistence.Table
  jakarta.persistence.Version
  java.util.Optional
  org.springframework.data.domain.Persistable
  org.springframework.data.jpa.repository.JpaRepository
  org.springframework.data.jpa.repository.Lock
  org.springframework.data.jpa.repository.Modifying
  org.springframework.data.jpa.repository.Query
  org.springframework.orm.jpa.JpaTransactionManager
  org.springframework.stereotype.Repository
  org.springframework.transaction.PlatformTransactionManager
  org.springframework.transaction.UnexpectedRollbackException
  org.springframework.transaction.interceptor.TransactionAspectSupport
  org.springframework.transaction.support.TransactionTemplate
fields:
  wallets: Wallets
  notes: Notes
  receipts: Receipts
  parcels: Parcels
  folders: Folders
  pallets: Pallets
  crates: Crates
  cartons: Cartons
  processedEvents: ProcessedEvents
  desk: Desk
  till: Till
  archive: Archive
  entities: EntityManager
  transactionManager: PlatformTransactionManager
types:
  Wallet: |
    @Entity
    @Table(name = "wallets")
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
    public interface Wallets extends JpaRepository<Wallet, String> {
      @Modifying @Query("UPDATE Wallet w SET w.total = w.total + :amount WHERE w.id = :id")
      int credit(String id, long amount);
      @Lock(LockModeType.PESSIMISTIC_WRITE)
      Wallet findLockedById(String id);
      @Modifying @Query("UPDATE Wallet w SET w.status = :status WHERE w.id = :id")
      int updateStatus(String id, String status);
      @Modifying @Query("UPDATE Wallet w SET w.status = 'PAID' WHERE w.id = :id AND w.status = 'NEW'")
      int pay(String id);
    }
  Note: |
    @Entity
    @Table(name = "notes")
    public class Note {
      @Id @GeneratedValue(strategy = GenerationType.IDENTITY) Long id;
      String account;
      protected Note() {}
      Note(String account) { this.account = account; }
    }
  Notes: |
    public interface Notes extends JpaRepository<Note, Long> {
      Optional<Note> findByAccount(String account);
      long countByAccount(String account);
      void deleteByAccount(String account);
    }
  Receipt: |
    @Entity
    @Table(name = "receipts")
    public class Receipt {
      @Id @GeneratedValue(strategy = GenerationType.IDENTITY) Long id;
      @Column(unique = true) String eventId;
      protected Receipt() {}
      Receipt(String eventId) { this.eventId = eventId; }
    }
  Receipts: |
    public interface Receipts extends JpaRepository<Receipt, Long> {
      boolean existsByEventId(String eventId);
    }
  Parcel: |
    @Entity
    @Table(name = "parcels")
    public class Parcel {
      @Id String id;
      long amount;
      protected Parcel() {}
      Parcel(String id, long amount) { this.id = id; this.amount = amount; }
    }
  Parcels: |
    public interface Parcels extends JpaRepository<Parcel, String> {}
  Folder: |
    @Entity
    @Table(name = "wallets")
    public class Folder {
      @Id String id;
      @OneToMany(cascade = CascadeType.ALL) @JoinColumn(name = "account", updatable = false) List<Note> entries;
      protected Folder() {}
      Folder(String id) { this.id = id; }
      public List<Note> getEntries() { return entries; }
    }
  Folders: |
    public interface Folders extends JpaRepository<Folder, String> {}
  Pallet: |
    @Entity
    @Table(name = "parcels")
    public class Pallet implements Persistable<String> {
      @Id String id;
      protected Pallet() {}
      Pallet(String id) { this.id = id; }
      public String getId() { return id; }
      public boolean isNew() { return true; }
    }
  Pallets: |
    public interface Pallets extends JpaRepository<Pallet, String> {}
  Crate: |
    @Entity
    @Table(name = "parcels")
    public class Crate {
      @Id String id;
      @Version Long version;
      protected Crate() {}
      Crate(String id) { this.id = id; }
    }
  Crates: |
    public interface Crates extends JpaRepository<Crate, String> {}
  Carton: |
    @Entity
    @Table(name = "parcels")
    public class Carton {
      @Id String id;
      @Version long version;
      protected Carton() {}
      Carton(String id) { this.id = id; }
    }
  Cartons: |
    public interface Cartons extends JpaRepository<Carton, String> {}
  ProcessedEvent: |
    @Entity
    @Table(name = "processed_events")
    public class ProcessedEvent {
      @Id String id;
      protected ProcessedEvent() {}
      ProcessedEvent(String id) { this.id = id; }
    }
  ProcessedEvents: |
    public interface ProcessedEvents extends JpaRepository<ProcessedEvent, String> {
      @Modifying @Query(value = "INSERT INTO processed_events (id) VALUES (:id) ON CONFLICT DO NOTHING", nativeQuery = true)
      int insertIfAbsent(String id);
      @Modifying @Query(value = "INSERT INTO processed_events (id) VALUES (:id)", nativeQuery = true)
      int insert(String id);
      @Modifying @Query(value = "INSERT INTO processed_events (id) VALUES (:id) ON CONFLICT (id) DO UPDATE SET outcome = NULL", nativeQuery = true)
      int upsert(String id);
    }
  Till: |
    @Component
    public class Till {
      @Autowired EntityManager entities;

      @Transactional("transactionManager")
      public void store(Event event) {
        entities.persist(new Receipt(event.eventId()));
        entities.flush();
      }
    }
  Archive: |
    @Repository
    public class Archive {
      @Autowired EntityManager entities;

      @Transactional("transactionManager")
      public void store(Event event) {
        entities.persist(new Receipt(event.eventId()));
        entities.flush();
      }
    }
  Desk: |
    @Component
    public class Desk {
      @Autowired Receipts receipts;

      @Transactional("transactionManager")
      public void store(Event event) {
        receipts.saveAndFlush(new Receipt(event.eventId()));
      }

      @Transactional(value = "transactionManager", propagation = Propagation.REQUIRES_NEW)
      public void storeApart(Event event) {
        receipts.saveAndFlush(new Receipt(event.eventId()));
      }

      @Transactional(value = "transactionManager", propagation = Propagation.REQUIRES_NEW)
      public void tryToStoreApart(Event event) {
        try {
          receipts.saveAndFlush(new Receipt(event.eventId()));
        } catch (DataIntegrityViolationException known) {
          System.out.println("Known.");
        }
      }

      @Transactional("transactionManager")
      public boolean isFirst(Event event) {
        try {
          receipts.saveAndFlush(new Receipt(event.eventId()));
          return true;
        } catch (DataIntegrityViolationException known) {
          return false;
        }
      }

      @Transactional("transactionManager")
      public void storeOrRefuse(Event event) {
        try {
          receipts.saveAndFlush(new Receipt(event.eventId()));
        } catch (DataIntegrityViolationException known) {
          throw new IllegalStateException(known);
        }
      }
    }

idioms:
  save-all-under-generated-ids:
    retry: repeats
    code: |
      notes.saveAll(List.of(new Note(event.account())));
  save-under-event-id:
    retry: harmless
    advised: docs/mistakes.md
    code: |
      parcels.save(new Parcel(event.eventId(), event.amount()));
  save-with-suffixes:
    retry: harmless
    advised: external-effect-in-transaction
    code: |
      for (String item : List.of("box", "lid")) {
        parcels.save(new Parcel(event.eventId() + "-" + item, event.amount()));
      }
  save-with-primitive-version:
    retry: harmless
    code: |
      cartons.save(new Carton(event.account()));
  persist-under-stable-id:
    retry: fails
    throws: DataIntegrityViolationException
    code: |
      entities.persist(new Parcel(event.account(), event.amount()));
  add-by-dirty-checking:
    retry: repeats
    code: |
      Wallet wallet = wallets.findById(event.account()).orElseThrow();
      wallet.setTotal(wallet.getTotal() + event.amount());
  query-that-sets:
    retry: harmless
    code: |
      wallets.updateStatus(event.account(), "PAID");
  find-or-create:
    retry: harmless
    code: |
      notes.save(notes.findByAccount(event.account()).orElseGet(() -> new Note(event.account())));
  find-or-else-new:
    retry: harmless
    code: |
      notes.save(notes.findByAccount(event.account()).orElse(new Note(event.account())));
  save-unless-present:
    retry: harmless
    code: |
      if (!notes.findByAccount(event.account()).isPresent()) {
        notes.save(new Note(event.account()));
      }
  if-present-or-else-save:
    retry: harmless
    code: |
      notes.findByAccount(event.account()).ifPresentOrElse(notes::save, () -> notes.save(new Note(event.account())));
  delete-by-column:
    retry: harmless
    given: |
      INSERT INTO notes (account) VALUES ('ann')
    code: |
      notes.deleteByAccount(event.account());
  delete-all:
    retry: harmless
    code: |
      wallets.deleteAll(wallets.findAllById(List.of(event.account())));
  delete-all-in-batch:
    retry: harmless
    code: |
      wallets.deleteAllInBatch(wallets.findAllById(List.of(event.account())));
  add-under-lock:
    retry: repeats
    code: |
      Wallet wallet = wallets.findLockedById(event.account());
      wallet.setTotal(wallet.getTotal() + event.amount());
  add-cascaded-child:
    retry: repeats
    code: |
      folders.findById(event.account()).orElseThrow().getEntries().add(new Note(event.account()));
  save-of-persistable:
    retry: fails
    throws: DataIntegrityViolationException
    code: |
      pallets.save(new Pallet(event.eventId()));
  save-of-persistable-without-transaction:
    retry: fails
    throws: DataIntegrityViolationException
    manager: ''
    code: |
      pallets.save(new Pallet(event.eventId()));
  exists-before-save:
    retry: harmless
    advised: external-effect-in-transaction
    code: |
      if (!receipts.existsByEventId(event.eventId())) {
        receipts.saveAndFlush(new Receipt(event.eventId()));
      }
  lookup-of-unrelated-row:
    retry: repeats
    code: |
      if (wallets.existsById(event.account())) {
        wallets.updateStatus(event.account(), "PAID");
        notes.save(new Note(event.account()));
      }
  table-of-processed-events:
    retry: harmless
    advised: docs/mistakes.md
    code: |
      if (!processedEvents.existsById(event.eventId())) {
        processedEvents.save(new ProcessedEvent(event.eventId()));
        wallets.credit(event.account(), event.amount());
      }
  manager-under-another-name:
    retry: never-works
    throws: NoSuchBeanDefinitionException
    manager: jpaTransactionManager
    beans: |
      @Bean JpaTransactionManager jpaTransactionManager(EntityManagerFactory factory) { return new JpaTransactionManager(factory); }
    code: |
      if (!processedEvents.existsById(event.eventId())) {
        processedEvents.save(new ProcessedEvent(event.eventId()));
        wallets.credit(event.account(), event.amount());
      }
  manager-under-both-names:
    retry: harmless
    manager: jpaTransactionManager
    beans: |
      @Bean({"jpaTransactionManager", "transactionManager"}) JpaTransactionManager jpaTransactionManager(EntityManagerFactory factory) { return new JpaTransactionManager(factory); }
    advised: external-effect-in-transaction
    code: |
      if (!processedEvents.existsById(event.eventId())) {
        processedEvents.save(new ProcessedEvent(event.eventId()));
        wallets.credit(event.account(), event.amount());
      }
  count-of-native-upsert:
    retry: repeats
    code: |
      if (processedEvents.upsert(event.eventId()) > 0) {
        wallets.credit(event.account(), event.amount());
      }
  violation-caught-under-status:
    retry: harmless
    code: |
      Wallet wallet = wallets.findById(event.account()).orElseThrow();
      if (!"PAID".equals(wallet.getStatus())) {
        wallet.setStatus("PAID");
        try {
          receipts.saveAndFlush(new Receipt(event.eventId()));
        } catch (DataIntegrityViolationException known) {
          System.out.println("Known.");
        }
      }
  handler-around-merge:
    retry: repeats
    code: |
      try {
        processedEvents.save(new ProcessedEvent(event.eventId()));
        wallets.credit(event.account(), event.amount());
      } catch (DataIntegrityViolationException known) {
        System.out.println("Known.");
      }
  violation-caught-inside:
    retry: fails
    throws: UnexpectedRollbackException
    code: |
      try {
        receipts.saveAndFlush(new Receipt(event.eventId()));
      } catch (DataIntegrityViolationException known) {
        System.out.println("Known.");
      }
  mysql-violation-caught-inside:
    retry: fails
    throws: UnexpectedRollbackException
    server: mysql
    code: |
      try {
        receipts.saveAndFlush(new Receipt(event.eventId()));
        wallets.credit(event.account(), event.amount());
      } catch (DataIntegrityViolationException known) {
        System.out.println("Known.");
      }
  any-exception-caught-inside:
    retry: fails
    throws: UnexpectedRollbackException
    code: |
      try {
        receipts.saveAndFlush(new Receipt(event.eventId()));
      } catch (Exception known) {
        System.out.println("Known.");
      }
  exception-of-hibernate-caught-at-repository:
    retry: fails
    throws: DataIntegrityViolationException
    manager: ''
    code: |
      try {
        receipts.save(new Receipt(event.eventId()));
      } catch (org.hibernate.exception.ConstraintViolationException known) {
        System.out.println("Known.");
      }
  exception-of-jpa-caught-at-repository:
    retry: fails
    throws: DataIntegrityViolationException
    manager: ''
    code: |
      try {
        receipts.save(new Receipt(event.eventId()));
      } catch (PersistenceException known) {
        System.out.println("Known.");
      }
  exception-of-hibernate-caught-at-entity-manager:
    retry: harmless
    manager: ''
    code: |
      try {
        till.store(event);
      } catch (org.hibernate.exception.ConstraintViolationException known) {
        System.out.println("Known.");
      }
  exception-for-managed-entity-caught-at-entity-manager:
    retry: fails
    throws: ConstraintViolationException
    manager: ''
    code: |
      try {
        till.store(event);
      } catch (jakarta.persistence.EntityExistsException known) {
        System.out.println("Known.");
      }
  exception-of-spring-caught-at-entity-manager:
    retry: fails
    throws: ConstraintViolationException
    manager: ''
    code: |
      try {
        till.store(event);
      } catch (DataIntegrityViolationException known) {
        System.out.println("Known.");
      }
  translated-exception-caught:
    retry: harmless
    manager: ''
    code: |
      try {
        archive.store(event);
      } catch (DataIntegrityViolationException known) {
        System.out.println("Known.");
      }
  untranslated-exception-caught-outside-repository:
    retry: fails
    throws: DataIntegrityViolationException
    manager: ''
    code: |
      try {
        archive.store(event);
      } catch (org.hibernate.exception.ConstraintViolationException known) {
        System.out.println("Known.");
      }
  violation-of-persist-caught-inside:
    retry: fails
    throws: UnexpectedRollbackException
    code: |
      try {
        entities.persist(new Parcel(event.account(), event.amount()));
        entities.flush();
      } catch (PersistenceException known) {
        System.out.println("Known.");
      }
  violation-of-native-insert-caught-inside:
    retry: fails
    throws: UnexpectedRollbackException
    code: |
      try {
        processedEvents.insert(event.eventId());
        wallets.credit(event.account(), event.amount());
      } catch (DataIntegrityViolationException known) {
        System.out.println("Known.");
      }
  violation-caught-then-lookup:
    retry: fails
    throws: DataIntegrityViolationException
    server: mysql
    code: |
      try {
        pallets.saveAndFlush(new Pallet(event.eventId()));
      } catch (DataIntegrityViolationException known) {
        pallets.existsById(event.eventId());
      }
  violation-caught-inside-helper:
    retry: fails
    throws: UnexpectedRollbackException
    code: |
      if (desk.isFirst(event)) {
        wallets.credit(event.account(), event.amount());
      }
  violation-comes-at-commit:
    retry: fails
    throws: DataIntegrityViolationException
    code: |
      try {
        crates.save(new Crate(event.account()));
      } catch (DataIntegrityViolationException known) {
        System.out.println("Known.");
      }
  violation-caught-after-lookup:
    retry: harmless
    code: |
      if (!receipts.existsByEventId(event.eventId())) {
        try {
          receipts.saveAndFlush(new Receipt(event.eventId()));
        } catch (DataIntegrityViolationException known) {
          System.out.println("Known.");
        }
      }
  violation-caught-and-rolled-back:
    retry: harmless
    code: |
      try {
        receipts.saveAndFlush(new Receipt(event.eventId()));
      } catch (DataIntegrityViolationException known) {
        TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
      }
  violation-caught-without-transaction:
    retry: harmless
    manager: ''
    code: |
      try {
        receipts.saveAndFlush(new Receipt(event.eventId()));
      } catch (DataIntegrityViolationException known) {
        System.out.println("Known.");
      }
  duplicate-key-exception-caught:
    retry: fails
    throws: DataIntegrityViolationException
    manager: ''
    code: |
      try {
        receipts.saveAndFlush(new Receipt(event.eventId()));
      } catch (DuplicateKeyException known) {
        System.out.println("Known.");
      }
  violation-caught-outside:
    retry: harmless
    manager: ''
    advised: external-effect-in-transaction
    code: |
      try {
        desk.store(event);
      } catch (DataIntegrityViolationException known) {
        System.out.println("Known.");
      }
  violation-translated-and-caught-outside:
    retry: harmless
    manager: ''
    code: |
      try {
        desk.storeOrRefuse(event);
      } catch (IllegalStateException known) {
        System.out.println("Known.");
      }
  violation-caught-around-joined-method:
    retry: fails
    throws: UnexpectedRollbackException
    code: |
      try {
        desk.store(event);
      } catch (DataIntegrityViolationException known) {
        System.out.println("Known.");
      }
  violation-caught-around-new-transaction:
    retry: harmless
    code: |
      try {
        desk.storeApart(event);
      } catch (DataIntegrityViolationException known) {
        System.out.println("Known.");
      }
  violation-caught-inside-new-transaction:
    retry: fails
    throws: UnexpectedRollbackException
    code: |
      desk.tryToStoreApart(event);
  unexpected-rollback-caught:
    retry: harmless
    manager: ''
    code: |
      try {
        desk.tryToStoreApart(event);
      } catch (UnexpectedRollbackException known) {
        System.out.println("Known.");
      }
  violation-caught-inside-template:
    retry: fails
    throws: UnexpectedRollbackException
    manager: ''
    code: |
      TransactionTemplate template = new TransactionTemplate(transactionManager);
      template.executeWithoutResult(status -> {
        try {
          receipts.saveAndFlush(new Receipt(event.eventId()));
        } catch (DataIntegrityViolationException known) {
          System.out.println("Known.");
        }
      });
  violation-caught-around-template:
    retry: harmless
    manager: ''
    code: |
      TransactionTemplate template = new TransactionTemplate(transactionManager);
      try {
        template.executeWithoutResult(status -> {
          receipts.saveAndFlush(new Receipt(event.eventId()));
        });
      } catch (DataIntegrityViolationException known) {
        System.out.println("Known.");
      }
  violation-caught-around-template-of-new-transaction:
    retry: harmless
    code: |
      TransactionTemplate template = new TransactionTemplate(transactionManager);
      template.setPropagationBehavior(TransactionTemplate.PROPAGATION_REQUIRES_NEW);
      try {
        template.executeWithoutResult(status -> {
          receipts.saveAndFlush(new Receipt(event.eventId()));
        });
      } catch (DataIntegrityViolationException known) {
        System.out.println("Known.");
      }
  unique-column-that-the-schema-lacks:
    retry: repeats
    manager: ''
    schema: CREATE TABLE receipts (id SERIAL PRIMARY KEY, event_id VARCHAR(64));
    given: |
      SELECT 1
    code: |
      try {
        receipts.saveAndFlush(new Receipt(event.eventId()));
      } catch (DataIntegrityViolationException known) {
        System.out.println("Known.");
      }
  pasted-check:
    retry: harmless
    manager: ''
    code: |
      notes.save(new Note(event.account()));
    pasted: FIX
    blanks:
      database writes: CODE
  pasted-outcome:
    retry: harmless
    code: |
      if (wallets.pay(event.account()) > 0) {
        kafka.send("out", "PAID");
      } else {
        kafka.send("out", "REFUSED");
      }
    pasted: FIX
    blanks:
      checks and database writes: ''
      the outcome: |-
        (wallets.pay(event.account()) > 0 ? "PAID" : "REFUSED")
      send the outcome: kafka.send("out", outcome);
  pasted-check-on-mysql:
    retry: harmless
    server: mysql
    code: |
      notes.save(new Note(event.account()));
    pasted: FIX
    blanks:
      database writes: CODE
  pasted-check-around-validation:
    retry: harmless
    code: |
      Wallet wallet = wallets.findById(event.account()).orElseThrow();
      if (!wallet.getStatus().equals("NEW")) {
        throw new Refusal();
      }
      wallet.setStatus("PAID");
    pasted: FIX
    blanks:
      checks and database writes: CODE
      the outcome: '"PAID"'
      send the outcome: kafka.send("out", outcome);
  pasted-check-around-unique-key:
    retry: harmless
    code: |
      receipts.saveAndFlush(new Receipt(event.eventId()));
    pasted: FIX
    blanks:
      database writes: CODE
