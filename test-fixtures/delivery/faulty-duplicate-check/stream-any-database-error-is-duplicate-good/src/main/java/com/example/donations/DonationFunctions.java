package com.example.donations;

import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.messaging.Message;

@Configuration
public class DonationFunctions {
  private static final Logger LOG = LoggerFactory.getLogger(DonationFunctions.class);

  @Bean
  public Consumer<Message<Donation>> donations(Campaigns campaigns) {
    return message -> {
      Donation donation = message.getPayload();
      try {
        campaigns.count(donation);
      } catch (DuplicateKeyException e) {
        LOG.info("Donation {} was already counted", donation.donationId());
      }
    };
  }
}
