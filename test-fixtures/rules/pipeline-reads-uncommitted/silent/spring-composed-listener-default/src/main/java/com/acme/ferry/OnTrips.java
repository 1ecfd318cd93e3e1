package com.acme.ferry;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.springframework.core.annotation.AliasFor;
import org.springframework.kafka.annotation.KafkaListener;

@Retention(RetentionPolicy.RUNTIME)
@KafkaListener(topics = "trips")
@interface OnTrips {
  @AliasFor(annotation = KafkaListener.class, attribute = "properties")
  String[] settings() default "isolation.level=read_committed";
}
