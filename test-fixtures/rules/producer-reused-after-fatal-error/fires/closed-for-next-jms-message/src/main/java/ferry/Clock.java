package ferry;

import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

@MessageDriven
class Clock implements MessageListener {
  @Inject Horn horn;

  // expect: unchecked-send (info)
  public void onMessage(Message m) {
    horn.sound();
  }
}
