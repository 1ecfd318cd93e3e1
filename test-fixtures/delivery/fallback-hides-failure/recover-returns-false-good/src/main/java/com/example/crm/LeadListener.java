package com.example.crm;

import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Slf4j
@Component
@RequiredArgsConstructor
public class LeadListener {
  private final CrmGateway crm;

  @KafkaListener(topics = "leads")
  public void onLead(Lead lead) {
    boolean synced = crm.push(lead);
    if (!synced) {
      throw new IllegalStateException("Lead " + lead.leadId() + " is not in the CRM");
    }
  }
}
