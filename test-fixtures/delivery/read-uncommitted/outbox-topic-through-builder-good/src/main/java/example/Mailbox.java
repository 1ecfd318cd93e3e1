package example;

import org.springframework.stereotype.Service;

@Service
public class Mailbox {
  private final Letters letters;

  public Mailbox(Letters letters) {
    this.letters = letters;
  }

  public void post(String topic, String body) {
    letters.save(Letter.builder().topic(topic).body(body).build());
  }
}
