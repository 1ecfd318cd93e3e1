package example.depot;

import io.github.resilience4j.circuitbreaker.annotation.CircuitBreaker;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;

@FeignClient(name = "registry")
public interface Registry {
  @CircuitBreaker(name = "registry", fallbackMethod = "skip")
  @PutMapping("/parcels/{id}")
  void store(@PathVariable String id);

  default void skip(String id, Exception failure) {
    failure.printStackTrace();
  }
}
