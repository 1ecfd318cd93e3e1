package com.example.ferry;

import javax.sql.DataSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;

@Configuration
class Managers {
  @Bean
  DataSourceTransactionManager database(DataSource source) {
    return new DataSourceTransactionManager(source);
  }
}
