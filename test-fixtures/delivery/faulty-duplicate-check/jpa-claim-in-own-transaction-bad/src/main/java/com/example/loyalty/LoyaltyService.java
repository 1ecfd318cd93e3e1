package com.example.loyalty;

import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Slf4j
@Service
@RequiredArgsConstructor
public class LoyaltyService {
  private final IdempotencyService idempotency;
  private final MemberRepository members;

  @Transactional
  public void award(Purchase purchase) {
    if (idempotency.claim(purchase.eventId())) {
      Member member = members.findById(purchase.memberId()).orElseGet(() -> new Member(purchase.memberId()));
      member.earn(purchase.points());
      members.save(member);
    } else {
      log.debug("Skipping {}", purchase.eventId());
    }
  }
}
