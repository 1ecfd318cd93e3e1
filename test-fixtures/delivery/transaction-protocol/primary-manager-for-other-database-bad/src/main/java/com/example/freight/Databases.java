package com.example.freight;

import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;

@Configuration
class Databases {
  @Bean
  @Primary
  @ConfigurationProperties("app.orders")
  DataSource ordersDataSource() {
    return DataSourceBuilder.create().build();
  }

  @Bean
  @ConfigurationProperties("app.billing")
  DataSource billingDataSource() {
    return DataSourceBuilder.create().build();
  }

  @Bean
  @Primary
  JdbcTemplate ordersJdbc(@Qualifier("ordersDataSource") DataSource source) {
    return new JdbcTemplate(source);
  }

  @Bean
  JdbcTemplate billingJdbc(@Qualifier("billingDataSource") DataSource source) {
    return new JdbcTemplate(source);
  }

  @Bean
  @Primary
  PlatformTransactionManager ordersTransactionManager(@Qualifier("ordersDataSource") DataSource source) {
    return new DataSourceTransactionManager(source);
  }

  @Bean
  PlatformTransactionManager billingTransactionManager(@Qualifier("billingDataSource") DataSource source) {
    return new DataSourceTransactionManager(source);
  }
}
