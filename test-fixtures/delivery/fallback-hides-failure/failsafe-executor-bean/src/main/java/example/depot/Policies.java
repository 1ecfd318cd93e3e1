package example.depot;

import dev.failsafe.Failsafe;
import dev.failsafe.FailsafeExecutor;
import dev.failsafe.Fallback;
import dev.failsafe.RetryPolicy;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration
public class Policies {
  @Bean
  FailsafeExecutor<Object> failsafe() {
    return Failsafe.with(Fallback.of(() -> System.err.println("Giving up")))
        .compose(RetryPolicy.ofDefaults());
  }
}
