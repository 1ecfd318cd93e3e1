package shop;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

@Component
public class TxFilter extends org.springframework.web.filter.OncePerRequestFilter {
  @Autowired TransactionTemplate tx;

  protected void doFilterInternal(
      jakarta.servlet.http.HttpServletRequest q,
      jakarta.servlet.http.HttpServletResponse r,
      jakarta.servlet.FilterChain chain) {
    tx.executeWithoutResult(
        s -> {
          try {
            chain.doFilter(q, r);
          } catch (Exception e) {
            throw new IllegalStateException(e);
          }
        });
  }
}
