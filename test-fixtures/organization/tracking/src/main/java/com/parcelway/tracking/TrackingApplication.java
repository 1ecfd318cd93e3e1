package com.parcelway.tracking;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
public class TrackingApplication {
  public static void main(String[] arguments) {
    SpringApplication.run(TrackingApplication.class, arguments);
  }
}
