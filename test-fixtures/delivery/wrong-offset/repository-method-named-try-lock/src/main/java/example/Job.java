package example;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
public class Job {
  @Id String id;
  boolean taken;
}
