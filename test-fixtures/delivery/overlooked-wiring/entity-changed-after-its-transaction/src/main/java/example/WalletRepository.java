package example;

import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.transaction.annotation.Transactional;

public interface WalletRepository extends JpaRepository<Wallet, String> {
  @Transactional
  @Modifying
  @Query("UPDATE Wallet w SET w.balance = w.balance + ?2 WHERE w.id = ?1")
  void add(String id, long amount);
}
