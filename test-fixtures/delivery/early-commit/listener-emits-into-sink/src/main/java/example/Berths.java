package example;

import com.harbor.registry.BerthRegistry;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

@Component
class Berths {
  private final Sinks.Many<String> arrivals;

  Berths(BerthRegistry registry) {
    arrivals = Sinks.many().unicast().onBackpressureBuffer();
    arrivals.asFlux().publishOn(Schedulers.boundedElastic()).subscribe(registry::assign);
  }

  @KafkaListener(topics = "arrivals", groupId = "berths")
  void onArrival(String ship) {
    arrivals.tryEmitNext(ship);
  }
}
