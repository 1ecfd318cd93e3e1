package example;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;

@Configuration
class Wiring {
  @Bean
  Beds beds(JdbcTemplate jdbc) {
    return new Beds(new Status(jdbc));
  }
}
