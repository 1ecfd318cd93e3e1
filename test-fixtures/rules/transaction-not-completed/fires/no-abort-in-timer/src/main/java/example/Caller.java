package example;

import java.util.List;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
class Caller {
  private final Manifests manifests;

  Caller(Manifests manifests) {
    this.manifests = manifests;
  }

  @org.springframework.scheduling.annotation.Scheduled(fixedDelay = 60_000)
  void upload() {
    manifests.publish(List.of("heartbeat"));
  }
}
