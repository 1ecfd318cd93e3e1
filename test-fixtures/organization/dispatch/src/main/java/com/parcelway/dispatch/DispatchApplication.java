package com.parcelway.dispatch;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
public class DispatchApplication {
  public static void main(String[] arguments) {
    SpringApplication.run(DispatchApplication.class, arguments);
  }
}
