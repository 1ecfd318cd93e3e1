# For each client: its `field`, the expression for the `credit`, and the writes `debit`, `insert` and `audit`.
# `overwrite` stores a credit that was read before, and `lock` locks the account and counts its payments.
# `ledger` holds its beans for a second database, and `ledgerField` the field that gets one.
imports: |
  jakarta.persistence.Entity jakarta.persistence.EntityManager jakarta.persistence.EntityManagerFactory
  jakarta.persistence.GeneratedValue jakarta.persistence.GenerationType jakarta.persistence.Id
  jakarta.persistence.JoinColumn jakarta.persistence.LockModeType jakarta.persistence.ManyToOne
  jakarta.persistence.PersistenceContext jakarta.persistence.Table
  java.io.IOException java.io.UncheckedIOException java.nio.charset.StandardCharsets java.nio.file.Files java.nio.file.Path
  java.util.Map java.util.concurrent.CompletableFuture java.util.concurrent.locks.ReentrantLock javax.sql.DataSource
  org.apache.ibatis.annotations.Insert org.apache.ibatis.annotations.Mapper org.apache.ibatis.annotations.Select
  org.apache.ibatis.annotations.Update org.apache.ibatis.session.SqlSessionFactory
  org.apache.kafka.clients.consumer.OffsetAndMetadata
  org.apache.kafka.common.TopicPartition org.apache.kafka.common.serialization.Deserializer
  org.jooq.DSLContext org.jooq.SQLDialect org.jooq.impl.DSL
  org.mybatis.spring.SqlSessionFactoryBean org.mybatis.spring.annotation.MapperScan
  org.springframework.beans.factory.annotation.Qualifier org.springframework.beans.factory.annotation.Value
  org.springframework.boot.context.properties.ConfigurationProperties
  org.springframework.boot.jdbc.DataSourceBuilder
  org.springframework.context.annotation.Primary
  org.springframework.core.io.ClassPathResource
  org.springframework.data.jdbc.repository.config.EnableJdbcRepositories
  org.springframework.data.jpa.repository.JpaRepository org.springframework.data.jpa.repository.Lock
  org.springframework.data.jpa.repository.config.EnableJpaRepositories
  org.springframework.data.repository.CrudRepository
  org.springframework.jdbc.core.JdbcTemplate
  org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate
  org.springframework.jdbc.core.simple.JdbcClient
  org.springframework.jdbc.datasource.DataSourceTransactionManager
  org.springframework.jdbc.datasource.DriverManagerDataSource
  org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy
  org.springframework.jdbc.datasource.init.DataSourceInitializer
  org.springframework.jdbc.datasource.init.ResourceDatabasePopulator
  org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource
  org.springframework.jdbc.support.JdbcTransactionManager
  org.springframework.kafka.config.ContainerCustomizer
  org.springframework.kafka.core.KafkaOperations
  org.springframework.kafka.core.ProducerFactory
  org.springframework.kafka.listener.AfterRollbackProcessor
  org.springframework.kafka.listener.BatchListenerFailedException
  org.springframework.kafka.listener.ConcurrentMessageListenerContainer
  org.springframework.kafka.listener.ConsumerAwareRecordRecoverer
  org.springframework.kafka.listener.ConsumerRecordRecoverer
  org.springframework.kafka.listener.DeadLetterPublishingRecoverer
  org.springframework.kafka.listener.DefaultAfterRollbackProcessor
  org.springframework.kafka.listener.DefaultErrorHandler
  org.springframework.kafka.support.KafkaHeaders
  org.springframework.kafka.transaction.KafkaTransactionManager
  org.springframework.messaging.handler.annotation.Header
  org.springframework.orm.jpa.JpaTransactionManager
  org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean
  org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter
  org.springframework.transaction.PlatformTransactionManager
  org.springframework.transaction.annotation.Isolation
  org.springframework.transaction.support.TransactionTemplate
  org.springframework.util.backoff.ExponentialBackOff org.springframework.util.backoff.FixedBackOff
schema: |
  CREATE TABLE IF NOT EXISTS accounts (id VARCHAR(64) PRIMARY KEY, credit BIGINT);
  CREATE TABLE IF NOT EXISTS customers (id VARCHAR(64) PRIMARY KEY);
  CREATE TABLE IF NOT EXISTS payments (serial SERIAL PRIMARY KEY, account VARCHAR(64), amount BIGINT, terms VARCHAR(64), FOREIGN KEY (account) REFERENCES customers (id));
  CREATE TABLE IF NOT EXISTS audits (serial SERIAL PRIMARY KEY, account VARCHAR(64), note VARCHAR(64));
# The member of Payment from which Hibernate generates the same foreign key.
foreignKey: '@ManyToOne @JoinColumn(name = "account", insertable = false, updatable = false) private Customer customer;'
tenants: |
  public class Tenants extends AbstractRoutingDataSource {
    static final ThreadLocal<String> CURRENT = new ThreadLocal<>();

    @Override
    protected Object determineCurrentLookupKey() {
      return CURRENT.get();
    }
  }
routing: |
  @Bean DataSource dataSource(@Value("${north.url}") String northUrl, @Value("${south.url}") String southUrl) {
    DataSource north = new DriverManagerDataSource(northUrl);
    DataSource south = new DriverManagerDataSource(southUrl);
    var schema = new ResourceDatabasePopulator(new ClassPathResource("schema.sql"));
    schema.execute(north);
    schema.execute(south);
    Tenants tenants = new Tenants();
    tenants.setTargetDataSources(Map.of("north", north, "south", south));
    tenants.setDefaultTargetDataSource(north);
    return tenants;
  }
twoKindsOfManager: |
  @Bean @Primary JpaTransactionManager transactionManager(EntityManagerFactory source) {
    return new JpaTransactionManager(source);
  }
  @Bean JdbcTransactionManager plainSql(DataSource source) {
    return new JdbcTransactionManager(source);
  }

data-jpa:
  starter: data-jpa
  field: Accounts accounts, Payments payments
  credit: accounts.findById(order.account()).orElseThrow().getCredit()
  debit: |
    Account account = accounts.findById(order.account()).orElseThrow();
    account.setCredit(account.getCredit() - order.amount());
    accounts.save(account);
  insert: payments.save(new Payment(order.account(), order.amount(), TERMS));
  auditField: Audits audits
  audit: audits.save(new Audit(order.account(), NOTE));
  lock: |
    accounts.findLockedById(order.account());
    long earlier = payments.countByAccount(order.account());
  change: |
    Account account = accounts.findById(order.account()).orElseThrow();
    account.setCredit(account.getCredit() - order.amount());
  save: accounts.save(account);
  ledgerScan: '@EnableJpaRepositories(entityManagerFactoryRef = "ledgerEntities", transactionManagerRef = "ledgerTransactions")'
  ledger: &factories |
    @Bean @Primary LocalContainerEntityManagerFactoryBean shopEntities(@Qualifier("shopDb") DataSource db) {
      var factory = new LocalContainerEntityManagerFactoryBean();
      factory.setDataSource(db);
      factory.setPersistenceUnitName("shop");
      factory.setPackagesToScan("example.shop");
      factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
      return factory;
    }
    @Bean LocalContainerEntityManagerFactoryBean ledgerEntities(@Qualifier("ledgerDb") DataSource db) {
      var factory = new LocalContainerEntityManagerFactoryBean();
      factory.setDataSource(db);
      factory.setPersistenceUnitName("ledger");
      factory.setPackagesToScan("example");
      factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
      return factory;
    }
  types: &entities
    Accounts: |
      public interface Accounts extends JpaRepository<Account, String> {
        @Lock(LockModeType.PESSIMISTIC_WRITE)
        Account findLockedById(String id);
      }
    Payments: |
      public interface Payments extends JpaRepository<Payment, Long> {
        long countByAccount(String account);
      }
    Audits: |
      public interface Audits extends JpaRepository<Audit, Long> {}
    Audit: |
      @Entity
      @Table(name = "audits")
      public class Audit {
        @Id @GeneratedValue(strategy = GenerationType.IDENTITY) private Long serial;
        private String account;
        private String note;
        protected Audit() {}
        public Audit(String account, String note) {
          this.account = account;
          this.note = note;
        }
      }
    Customer: |
      @Entity
      @Table(name = "customers")
      public class Customer {
        @Id private String id;
      }
    Account: |
      @Entity
      @Table(name = "accounts")
      public class Account {
        @Id private String id;
        private long credit;
        public long getCredit() { return credit; }
        public void setCredit(long credit) { this.credit = credit; }
      }
    Payment: |
      @Entity
      @Table(name = "payments")
      public class Payment {
        @Id @GeneratedValue(strategy = GenerationType.IDENTITY) private Long serial;
        private String account;
        private long amount;
        private String terms;
        protected Payment() {}
        public Payment(String account, long amount, String terms) {
          this.account = account;
          this.amount = amount;
          this.terms = terms;
        }
      }

entity-manager:
  starter: data-jpa
  field: '@PersistenceContext EntityManager em'
  ledgerField: '@PersistenceContext(unitName = "ledger") EntityManager em'
  credit: em.find(Account.class, order.account()).getCredit()
  debit: |
    Account account = em.find(Account.class, order.account());
    account.setCredit(account.getCredit() - order.amount());
  insert: em.persist(new Payment(order.account(), order.amount(), TERMS));
  audit: em.persist(new Audit(order.account(), NOTE));
  lock: |
    em.find(Account.class, order.account(), LockModeType.PESSIMISTIC_WRITE);
    long earlier = em.createQuery("SELECT COUNT(p) FROM Payment p WHERE p.account = ?1", Long.class).setParameter(1, order.account()).getSingleResult();
  ledger: *factories
  ledgerProperties: spring.data.jpa.repositories.enabled=false
  types: *entities

jdbc-template:
  starter: jdbc
  field: JdbcTemplate jdbc
  ledgerField: '@Qualifier("ledgerJdbc") JdbcTemplate jdbc'
  credit: jdbc.queryForObject("SELECT credit FROM accounts WHERE id = ?", Long.class, order.account())
  debit: jdbc.update("UPDATE accounts SET credit = credit - ? WHERE id = ?", order.amount(), order.account());
  insert: jdbc.update("INSERT INTO payments (account, amount, terms) VALUES (?, ?, ?)", order.account(), order.amount(), TERMS);
  overwrite: jdbc.update("UPDATE accounts SET credit = ? WHERE id = ?", credit - order.amount(), order.account());
  audit: jdbc.update("INSERT INTO audits (account, note) VALUES (?, ?)", order.account(), NOTE);
  lock: |
    jdbc.queryForObject("SELECT credit FROM accounts WHERE id = ? FOR UPDATE", Long.class, order.account());
    long earlier = jdbc.queryForObject("SELECT COUNT(*) FROM payments WHERE account = ?", Long.class, order.account());
  ledger: |
    @Bean @Primary JdbcTemplate shopJdbc(@Qualifier("shopDb") DataSource db) { return new JdbcTemplate(db); }
    @Bean JdbcTemplate ledgerJdbc(@Qualifier("ledgerDb") DataSource db) { return new JdbcTemplate(db); }

jdbc-client:
  starter: jdbc
  field: JdbcClient db
  ledgerField: '@Qualifier("ledgerClient") JdbcClient db'
  credit: db.sql("SELECT credit FROM accounts WHERE id = ?").param(order.account()).query(Long.class).single()
  debit: db.sql("UPDATE accounts SET credit = credit - ? WHERE id = ?").params(order.amount(), order.account()).update();
  insert: db.sql("INSERT INTO payments (account, amount, terms) VALUES (?, ?, ?)").params(order.account(), order.amount(), TERMS).update();
  overwrite: db.sql("UPDATE accounts SET credit = ? WHERE id = ?").params(credit - order.amount(), order.account()).update();
  audit: db.sql("INSERT INTO audits (account, note) VALUES (?, ?)").params(order.account(), NOTE).update();
  lock: |
    db.sql("SELECT credit FROM accounts WHERE id = ? FOR UPDATE").param(order.account()).query(Long.class).single();
    long earlier = db.sql("SELECT COUNT(*) FROM payments WHERE account = ?").param(order.account()).query(Long.class).single();
  ledger: |
    @Bean JdbcClient ledgerClient(@Qualifier("ledgerDb") DataSource db) { return JdbcClient.create(db); }

jooq:
  starter: jooq
  # The version that Boot 4 manages needs Java 21.
  newDependencies: org.jooq:jooq:3.19.26
  field: DSLContext dsl
  ledgerField: '@Qualifier("ledgerDsl") DSLContext dsl'
  credit: dsl.select(DSL.field("credit", Long.class)).from(DSL.table("accounts")).where(DSL.field("id").eq(order.account())).fetchSingle().value1()
  debit: dsl.execute("UPDATE accounts SET credit = credit - ? WHERE id = ?", order.amount(), order.account());
  insert: dsl.insertInto(DSL.table("payments"), DSL.field("account"), DSL.field("amount"), DSL.field("terms")).values(order.account(), order.amount(), TERMS).execute();
  overwrite: dsl.execute("UPDATE accounts SET credit = ? WHERE id = ?", credit - order.amount(), order.account());
  audit: dsl.execute("INSERT INTO audits (account, note) VALUES (?, ?)", order.account(), NOTE);
  lock: |
    dsl.selectFrom(DSL.table("accounts")).where(DSL.field("id").eq(order.account())).forUpdate().fetch();
    long earlier = dsl.fetchCount(DSL.table("payments"), DSL.field("account").eq(order.account()));
  ledger: |
    @Bean DSLContext ledgerDsl(@Qualifier("ledgerDb") DataSource db) {
      return DSL.using(new TransactionAwareDataSourceProxy(db), SQLDialect.DIALECT);
    }

mybatis:
  starter: jdbc
  oldDependencies: org.mybatis.spring.boot:mybatis-spring-boot-starter:2.3.2
  newDependencies: org.mybatis.spring.boot:mybatis-spring-boot-starter:4.1.0
  imports: org.apache.ibatis.annotations.Param
  field: AccountMapper mapper
  credit: mapper.creditOf(order.account())
  debit: mapper.debit(order.account(), order.amount());
  insert: mapper.addPayment(order.account(), order.amount(), TERMS);
  overwrite: mapper.setCredit(order.account(), credit - order.amount());
  audit: mapper.addAudit(order.account(), NOTE);
  lock: |
    mapper.lockAccount(order.account());
    long earlier = mapper.countPayments(order.account());
  ledgerScan: '@MapperScan(basePackages = "example", annotationClass = Mapper.class, sqlSessionFactoryRef = "ledgerSessions")'
  ledger: |
    @Bean SqlSessionFactory ledgerSessions(@Qualifier("ledgerDb") DataSource db) throws Exception {
      var factory = new SqlSessionFactoryBean();
      factory.setDataSource(db);
      return factory.getObject();
    }
  types:
    AccountMapper: |
      @Mapper
      public interface AccountMapper {
        @Select("SELECT credit FROM accounts WHERE id = #{id}")
        long creditOf(@Param("id") String id);
        @Update("UPDATE accounts SET credit = credit - #{amount} WHERE id = #{id}")
        void debit(@Param("id") String id, @Param("amount") long amount);
        @Insert("INSERT INTO payments (account, amount, terms) VALUES (#{account}, #{amount}, #{terms})")
        void addPayment(@Param("account") String account, @Param("amount") long amount, @Param("terms") String terms);
        @Update("UPDATE accounts SET credit = #{credit} WHERE id = #{id}")
        void setCredit(@Param("id") String id, @Param("credit") long credit);
        @Insert("INSERT INTO audits (account, note) VALUES (#{account}, #{note})")
        void addAudit(@Param("account") String account, @Param("note") String note);
        @Select("SELECT credit FROM accounts WHERE id = #{id} FOR UPDATE")
        long lockAccount(@Param("id") String id);
        @Select("SELECT COUNT(*) FROM payments WHERE account = #{account}")
        long countPayments(@Param("account") String account);
      }

data-jdbc:
  starter: data-jdbc
  imports: org.springframework.data.annotation.Id org.springframework.data.relational.core.mapping.Table
  field: Accounts accounts, Payments payments
  credit: accounts.findById(order.account()).orElseThrow().credit()
  debit: |
    Account account = accounts.findById(order.account()).orElseThrow();
    accounts.save(new Account(account.id(), account.credit() - order.amount()));
  insert: payments.save(new Payment(null, order.account(), order.amount(), TERMS));
  auditField: Audits audits
  audit: audits.save(new Audit(null, order.account(), NOTE));
  ledgerScan: '@EnableJdbcRepositories(transactionManagerRef = "ledgerTransactions")'
  ledger: |
    @Bean NamedParameterJdbcTemplate ledgerJdbc(@Qualifier("ledgerDb") DataSource db) { return new NamedParameterJdbcTemplate(db); }
  types:
    Accounts: |
      public interface Accounts extends CrudRepository<Account, String> {}
    Payments: |
      public interface Payments extends CrudRepository<Payment, Long> {}
    Audits: |
      public interface Audits extends CrudRepository<Audit, Long> {}
    Audit: |
      @Table("audits")
      public record Audit(@Id Long serial, String account, String note) {}
    Account: |
      @Table("accounts")
      public record Account(@Id String id, long credit) {}
    Payment: |
      @Table("payments")
      public record Payment(@Id Long serial, String account, long amount, String terms) {}
