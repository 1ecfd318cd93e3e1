package com.acme.billing;

import com.acme.model.Booking;
import com.acme.model.BookingRepository;
import com.acme.model.ProcessedEvent;
import com.acme.model.ProcessedEventRepository;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.stereotype.Component;

@Component
public class Listener {
  private final ProcessedEventRepository processedEventRepository;
  private final PaymentService paymentService;
  private final BookingRepository bookingRepository;

  public Listener(ProcessedEventRepository processedEventRepository, PaymentService paymentService, BookingRepository bookingRepository) {
    this.processedEventRepository = processedEventRepository;
    this.paymentService = paymentService;
    this.bookingRepository = bookingRepository;
  }

  @KafkaListener(topics = "payments")
  public void on(List<ConsumerRecord<String, String>> batch, Acknowledgment ack) {
    for (int i = 0; i < batch.size(); i++) {
      ConsumerRecord<String, String> record = batch.get(i);
      Runnable action = () -> {
        if (!processedEventRepository.existsById(record.topic() + "-" + record.partition() + "-" + record.offset())) {
          processedEventRepository.save(new ProcessedEvent(record.topic() + "-" + record.partition() + "-" + record.offset()));
          paymentService.handle(record);
          if (Long.parseLong(record.value()) >= 0) {
            bookingRepository.saveAndFlush(new Booking(record.key(), Long.parseLong(record.value())));
          }
        }
      };
      action.run();
      ack.acknowledge(i);
    }
  }
}
