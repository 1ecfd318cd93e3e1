package com.example.seats;

import io.micrometer.core.instrument.MeterRegistry;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.springframework.kafka.listener.KafkaListenerErrorHandler;
import org.springframework.kafka.listener.ListenerExecutionFailedException;
import org.springframework.messaging.Message;
import org.springframework.stereotype.Component;

@Slf4j
@Component
@RequiredArgsConstructor
public class AlertingErrorHandler implements KafkaListenerErrorHandler {
  private final MeterRegistry metrics;

  @Override
  public Object handleError(Message<?> message, ListenerExecutionFailedException failure) {
    metrics.counter("listener.failures", "group", String.valueOf(failure.getGroupId())).increment();
    log.error("Could not process {}", message.getPayload(), failure);
    throw failure;
  }
}
