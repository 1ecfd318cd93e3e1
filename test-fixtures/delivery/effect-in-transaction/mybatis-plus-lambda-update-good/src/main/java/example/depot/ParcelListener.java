package example.depot;

import com.baomidou.mybatisplus.core.toolkit.Wrappers;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
public class ParcelListener {
  private final ParcelMapper parcels;
  private final KafkaTemplate<String, String> kafka;

  public ParcelListener(ParcelMapper parcels, KafkaTemplate<String, String> kafka) {
    this.parcels = parcels;
    this.kafka = kafka;
  }

  @KafkaListener(topics = "parcels")
  public void onParcel(String parcel) {
    parcels.update(
        null, Wrappers.<Parcel>lambdaUpdate().set(Parcel::getUnits, 1).eq(Parcel::getId, parcel));
    kafka.send("labels", parcel).join();
  }
}
