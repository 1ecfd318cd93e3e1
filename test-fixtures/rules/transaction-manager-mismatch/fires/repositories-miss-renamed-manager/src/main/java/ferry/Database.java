package ferry;

import jakarta.persistence.EntityManagerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.orm.jpa.JpaTransactionManager;

@Configuration
class Database {

  @Bean
  JpaTransactionManager jpaTransactionManager(EntityManagerFactory factory) { // expect: transaction-manager-mismatch
    return new JpaTransactionManager(factory);
  }
}
