package example.library;

import org.modelmapper.ModelMapper;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;

@Service
class Returns {
  @Autowired Loans loans;
  @Autowired ModelMapper mapper;

  @KafkaListener(topics = "returns", groupId = "library")
  void onReturn(Request request) {
    loans.save(mapper.map(request, Loan.class));
  }
}
