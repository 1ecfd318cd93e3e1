package com.example.clearing;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import lombok.Getter;

@Entity
@Getter
public class Account {
  @Id private String iban;
  private long cents;
}
