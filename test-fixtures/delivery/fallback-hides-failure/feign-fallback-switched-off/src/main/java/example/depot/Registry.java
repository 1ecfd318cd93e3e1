package example.depot;

import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;

@FeignClient(name = "registry", fallbackFactory = Fallbacks.class)
public interface Registry {
  @PutMapping("/parcels/{id}")
  void store(@PathVariable String id);
}
