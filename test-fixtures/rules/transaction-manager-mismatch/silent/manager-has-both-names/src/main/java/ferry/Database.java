package ferry;

import jakarta.persistence.EntityManagerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.orm.jpa.JpaTransactionManager;

@Configuration
class Database {

  @Bean({"jpaTransactionManager", "transactionManager"})
  JpaTransactionManager jpaTransactionManager(EntityManagerFactory factory) {
    return new JpaTransactionManager(factory);
  }
}
