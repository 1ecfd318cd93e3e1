package example.library;

import com.baomidou.mybatisplus.extension.service.impl.ServiceImpl;
import org.springframework.stereotype.Service;

@Service
class LoanService extends ServiceImpl<LoanMapper, Loan> implements Loans {
  @Override
  public void open() {
    // expect: external-effect-without-idempotency-key
    save(new Loan());
  }
}
