- name: uses one factory for both
  fixture: manager-of-another-factory
  advice: from the same producer factory
  edits:
    - {file: Setup.java, old: 'KafkaTemplate<>(lending())', new: 'KafkaTemplate<>(billing())'}

- name: declares a primary database manager
  fixture: jta-annotation
  advice: mark it @Primary
  edits:
    - file: src/main/java/example/library/Managers.java
      new: |
        package example.library;

        import javax.sql.DataSource;
        import org.springframework.context.annotation.Bean;
        import org.springframework.context.annotation.Configuration;
        import org.springframework.context.annotation.Primary;
        import org.springframework.jdbc.support.JdbcTransactionManager;

        @Configuration
        class Managers {
          @Bean
          @Primary
          JdbcTransactionManager database(DataSource source) {
            return new JdbcTransactionManager(source);
          }
        }

- name: names the manager of Boot
  fixture: jpa-and-kafka
  advice: Declare a JpaTransactionManager
  edits:
    - {file: Returns.java, old: '@Transactional', new: '@Transactional("transactionManager")'}

- name: makes the declared manager primary
  fixture: two-declared-managers
  advice: Add @Primary
  edits:
    - {file: Managers.java, old: 'JpaTransactionManager transactionManager', new: '@org.springframework.context.annotation.Primary JpaTransactionManager transactionManager'}

- name: gives the manager both names
  fixture: repositories-miss-renamed-manager
  advice: Give the bean both names
  edits:
    - {file: Database.java, old: '@Bean', new: '@Bean({"jpaTransactionManager", "transactionManager"})'}

- name: declares the manager that Kafka's has removed
  fixture: kafka-manager-removes-that-of-jpa
  advice: Declare a JpaTransactionManager bean named transactionManager
  edits:
    - file: Managers.java
      old: 'class Managers {'
      new: |
        class Managers {
          @Bean
          @org.springframework.context.annotation.Primary
          org.springframework.orm.jpa.JpaTransactionManager transactionManager(jakarta.persistence.EntityManagerFactory factory) {
            return new org.springframework.orm.jpa.JpaTransactionManager(factory);
          }

- name: frees the name for the manager of the database
  fixture: repositories-get-kafka-manager
  advice: Give the manager 'transactionManager' another name
  edits:
    - {file: Managers.java, old: '?> transactionManager(', new: '?> kafkaTransactionManager('}
    - file: Managers.java
      old: 'class Managers {'
      new: |
        class Managers {
          @Bean
          @org.springframework.context.annotation.Primary
          org.springframework.orm.jpa.JpaTransactionManager transactionManager(jakarta.persistence.EntityManagerFactory factory) {
            return new org.springframework.orm.jpa.JpaTransactionManager(factory);
          }

- name: declares the manager of one data source
  fixture: two-data-sources
  advice: on the DataSource that is written to
  edits:
    - file: Databases.java
      old: 'class Databases {'
      new: |
        class Databases {
          @Bean
          @Primary
          org.springframework.jdbc.datasource.DataSourceTransactionManager transactionManager() {
            return new org.springframework.jdbc.datasource.DataSourceTransactionManager(loans());
          }
