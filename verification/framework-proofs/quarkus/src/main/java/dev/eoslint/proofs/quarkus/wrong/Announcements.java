package dev.eoslint.proofs.quarkus.wrong;

import dev.eoslint.proofs.quarkus.Stall;
import io.smallrye.reactive.messaging.MutinyEmitter;
import io.smallrye.reactive.messaging.annotations.Blocking;
import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** Announces what its channels report. They differ in their strategies. */
@ApplicationScoped
class Announcements {
  private final MutinyEmitter<String> announcements;

  Announcements(@Channel("wrong-announcements") MutinyEmitter<String> announcements) {
    this.announcements = announcements;
  }

  @Incoming("wrong-arrivals")
  @Blocking(ordered = false)
  void arrives(String ferry) {
    Stall.onSlow(ferry);
    announcements.sendAndAwait("arrives " + ferry);
  }

  @Incoming("wrong-departures")
  @Blocking
  void departs(String ferry) {
    Stall.onSlow(ferry);
    announcements.sendAndAwait("departs " + ferry);
  }

  @Incoming("wrong-delays")
  @Blocking
  void isDelayed(String minutes) {
    announcements.sendAndAwait("delay " + Integer.parseInt(minutes));
  }
}
