package ferry;

import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

@ApplicationScoped
class Clock {
  @Inject Horn horn;

  @Scheduled(every = "1m")
  // expect: unchecked-send (info)
  void tick() {
    horn.sound();
  }
}
