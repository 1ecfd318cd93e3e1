package com.example.clearing;

import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.transaction.annotation.Transactional;

public interface AccountRepository extends JpaRepository<Account, String> {
  @Transactional
  @Modifying
  @Query("update Account a set a.cents = a.cents - ?2 where a.iban = ?1")
  void debit(String iban, long cents);

  @Transactional
  @Modifying
  @Query("update Account a set a.cents = a.cents + ?2 where a.iban = ?1")
  void credit(String iban, long cents);
}
