package shop;

import org.springframework.http.ResponseEntity;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.web.bind.annotation.RestController;
import shop.generated.ClaimsApi;

@RestController
class Claims implements ClaimsApi {
  private final KafkaTemplate<String, String> kafka;

  Claims(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @Override
  public ResponseEntity<String> submitClaim(String claim) {
    kafka.send("claims", claim);
    return ResponseEntity.ok(claim);
  }
}
