package ferry;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class Kiosk {
  @Autowired Post post;

  @PostMapping("/bookings")
  void book(String text) {
    post.mail(new Letter("bookings", text));
  }
}
