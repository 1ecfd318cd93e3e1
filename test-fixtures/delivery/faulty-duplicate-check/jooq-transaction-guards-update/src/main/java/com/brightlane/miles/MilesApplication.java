package com.brightlane.miles;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
public class MilesApplication {
    public static void main(String[] args) {
        SpringApplication.run(MilesApplication.class, args);
    }
}
