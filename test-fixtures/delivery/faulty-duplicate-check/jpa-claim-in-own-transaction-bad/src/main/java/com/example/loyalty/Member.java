package com.example.loyalty;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import lombok.NoArgsConstructor;

@Entity
@NoArgsConstructor
public class Member {
  @Id private String id;
  private long points;

  Member(String id) {
    this.id = id;
  }

  void earn(int earned) {
    points += earned;
  }
}
