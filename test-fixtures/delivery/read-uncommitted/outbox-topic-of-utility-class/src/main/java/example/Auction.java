package example;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Service;

@Service
public class Auction {
  private final Mailbox mailbox;

  @Value("${auction.topic}")
  private String bids;

  public Auction(Mailbox mailbox) {
    this.mailbox = mailbox;
  }

  public void bid(String bid) {
    mailbox.post(bids, bid);
  }

  public void close(String lot) {
    mailbox.post(Topics.CLOSINGS, lot);
  }
}
