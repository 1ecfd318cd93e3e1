package example.depot;

import org.springframework.retry.annotation.*;

public interface ParcelStore {
  @Retryable
  void store(String parcel);

  @Recover
  void giveUp(Exception failure, String parcel);
}
