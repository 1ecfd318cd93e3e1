package example.depot;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import software.amazon.awssdk.core.async.AsyncRequestBody;
import software.amazon.awssdk.services.s3.S3AsyncClient;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;

@Component
public class ParcelListener {
  private final S3AsyncClient s3;

  public ParcelListener(S3AsyncClient s3) {
    this.s3 = s3;
  }

  @KafkaListener(topics = "parcels")
  public void onParcel(String parcel) {
    s3.putObject(
        PutObjectRequest.builder().bucket("parcels").key(parcel).build(),
        AsyncRequestBody.fromString(parcel)).join();
  }
}
