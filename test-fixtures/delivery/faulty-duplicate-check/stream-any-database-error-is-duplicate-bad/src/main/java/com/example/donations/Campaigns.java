package com.example.donations;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class Campaigns {
  private final JdbcTemplate jdbc;

  Campaigns(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @Transactional
  public void count(Donation donation) {
    jdbc.update("INSERT INTO counted_donations (donation_id) VALUES (?)", donation.donationId());
    jdbc.update("UPDATE campaigns SET raised = raised + ? WHERE id = ?", donation.cents(), donation.campaignId());
  }
}
