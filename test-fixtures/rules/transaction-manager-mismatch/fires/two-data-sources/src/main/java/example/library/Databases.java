package example.library;

import javax.sql.DataSource;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;

@Configuration
class Databases {
  @Bean
  @Primary
  DataSource loans() {
    return DataSourceBuilder.create().build();
  }

  @Bean
  DataSource archive() {
    return DataSourceBuilder.create().build();
  }
}
