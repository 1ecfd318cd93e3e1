package com.example.clearing;

import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
@RequiredArgsConstructor
public class Clearing {
  private final AccountRepository accounts;
  private final BookedTransferRepository booked;

  @Transactional
  public void accept(Transfer transfer) {
    Optional.of(transfer).filter(t -> t.cents() > 0).ifPresent(this::book);
  }

  @Transactional
  public void book(Transfer transfer) {
    if (booked.existsById(transfer.transferId())) {
      return;
    }
    accounts.debit(transfer.payer(), transfer.cents());
    accounts.credit(transfer.payee(), transfer.cents());
    booked.save(new BookedTransfer(transfer.transferId()));
  }
}
